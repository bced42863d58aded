//! The states of the production deployment in which a coin fails.

use cosmwasm_std::{Addr, Coin as BankCoin, CosmosMsg};
use mars_testing::Actor::{Keeper, Minter, Owner, Trader};
use mars_testing::Token::{self, Btc, Usdc};
use mars_testing::{Contract, Mars, OnBench, Snapshot, USDM_USDC, XMS_USDC, attribute, event, message};
use mars_types::membership::{Class, Drop, Price};
use mars_types::treasury::Level;
use mars_types::{Asset, gateway, genesis, sale};
use serde_json::{Value, json};

use crate::guarantees::light::economy;
use crate::guarantees::world::{Scene, World};
use crate::guarantees::{deployment, feeders, launch, loans, stage};
use crate::simulation::DAY;
use crate::simulation::action::Dice;
use crate::{MILLION, ONE, THOUSAND};

pub const SALE: &str = "USDC fails during the sale";
pub const LAUNCHED: &str = "USDC fails in stage 1";

/// The account that has only the failed coin. It also owns the first shop, so a paid invoice is its gain.
pub fn holder() -> Addr {
    mars_sandbox::chain::address("holder of a failed coin")
}

pub fn address(mars: &Mars, contract: Contract) -> Addr {
    if contract == Contract::Lp { mars.swap_pool(XMS_USDC).lp_token } else { contract.address(mars).clone() }
}

#[derive(Clone)]
pub struct Coin {
    pub asset: Asset,
    pub has_fixed_price: bool,
    /// What the holder sends with a message: some thousands of dollars, at the old price.
    pub lot: u128,
}

pub struct Situation {
    pub name: &'static str,
    pub coin: Coin,
    state: (Snapshot, Scene),
}

impl Situation {
    /// The current state, in which the holder gets the coin. The world stays as it is.
    fn new(world: &mut World, name: &'static str, coin: Coin) -> Self {
        let state = world.fork(|world| {
            world.mars.give_asset(Owner, holder(), &coin.asset, 5_000 * coin.lot);
            (world.mars.snapshot(), world.scene.clone())
        });
        Self { name, coin, state }
    }

    fn of(world: &mut World, name: &'static str, token: Token) -> Self {
        let lot = if token == Btc { Btc.units(1) / 10 } else { 5 * THOUSAND };
        let coin = Coin { asset: world.mars.asset(token), has_fixed_price: !world.has_feeders(token), lot };
        Self::new(world, name, coin)
    }

    pub fn enter(&self, world: &mut World) {
        world.mars.restore(&self.state.0);
        world.scene = self.state.1.clone();
    }

    pub fn change(&mut self, world: &mut World, change: fn(&mut Mars)) {
        self.enter(world);
        change(&mut world.mars);
        self.state.0 = world.mars.snapshot();
    }
}

/// Takes a new world through its life. The sale and the genesis event each end within a day.
pub fn all(world: &mut World) -> Vec<Situation> {
    open_everything(world);
    let mut all = vec![world.fork(during_the_sale), world.fork(during_genesis)];

    assert!(launch::launch(world, &mut Dice::of(&[])).is_done());
    all.extend([Situation::of(world, LAUNCHED, Usdc), Situation::of(world, "BTC fails in stage 1", Btc)]);

    assert!(stage::enter_second(world, &mut Dice::of(&[])).is_done());
    let mars = &mut world.mars;
    let position = |pool, kind| {
        let position = json!({"swap": mars.swap, "pool": pool, "kind": kind, "cap": MILLION.to_string()});
        mars.call(&mars.treasury, &json!({"register_position": position}))
    };
    let calls = vec![position(USDM_USDC, "usdm"), position(XMS_USDC, "xms")];
    by_the_dao(mars, calls);
    assert!(loans::borrow(world, &mut Dice::of(&[])).is_done());
    all.push(Situation::of(world, "USDC fails in stage 2, with positions", Usdc));
    all.push(Situation::of(world, "BTC fails in stage 2", Btc));
    let token = list_a_token(&mut world.mars);
    all.push(Situation::new(world, "a cw20 stablecoin fails in stage 2", token));
    all
}

pub fn forget_the_sales_treasury(mars: &mut Mars) {
    let mut storage = mars.app.contract_storage_mut(&mars.sale);
    let mut config: Value = serde_json::from_slice(&storage.get(b"config").unwrap()).unwrap();
    config.as_object_mut().unwrap().remove("treasury").unwrap();
    storage.set(b"config", config.to_string().as_bytes());
}

/// Adds what the other searches do without: income, coins, routes to other chains, a shop and a drop.
fn open_everything(world: &mut World) {
    let mars = &mut world.mars;
    deployment::start_income(mars, &deployment::load());
    mars.give(Owner, mars.collector.clone(), Usdc, economy::FEES);
    let coins = BankCoin::new(MILLION * MILLION, "uusdm");
    mars.create_coins(Owner, coins.clone());
    let open = message(&mars.usdm, &json!({"open_coins": {"max_locked": "0"}}), vec![coins]);
    mars.transact(Owner, vec![open]).unwrap();
    economy::add_bridge(mars, world.sunset);
    mars.open_hyperlane();
    mars.connect_gateway();

    let shop = json!({"open_merchant": {"name": "Shop", "keys": [mars.till_key()]}});
    mars.transact(holder(), vec![mars.call(&mars.payments, &shop)]).unwrap();
    let drop = Drop { price: Some(Price::Usdm(ONE.into())), ..mars.free_drop(Class::BoardingPass) };
    let create = mars.call(&mars.membership, &json!({"create_drop": {"drop": drop}}));
    by_the_dao(mars, vec![create]);

    // An earlier order has created the holder's outbox.
    let route = vec![mars_testing::hop(USDM_USDC, &Asset::Cw20(mars.usdm.clone()))];
    let mut order = mars.order_and_return(holder(), gateway::Action::Buy { route, min_out: 1u8.into() });
    order.forward.as_mut().unwrap().channel = Some("channel-1".into());
    mars.place_order(Owner, vec![BankCoin::new(ONE, "uusdc")], order).unwrap();
    mars.outbox = mars.outbox_of(holder()).address;
}

fn during_the_sale(world: &mut World) -> Situation {
    let terms = world.mars.ask_sale::<sale::ConfigResponse>(&sale::QueryMsg::Config {}).terms;
    let (dao, sale) = (world.mars.governance.clone(), world.mars.sale.clone());
    world.mars.send_xms(&dao, &sale, terms.supply.u128(), &sale::Cw20HookMsg::Fund {}).unwrap();
    feeders::wait_until(world, terms.start);
    world.mars.buy(Trader, 50 * THOUSAND).unwrap();
    Situation::of(world, SALE, Usdc)
}

fn during_genesis(world: &mut World) -> Situation {
    let terms = world.mars.ask_genesis::<genesis::ConfigResponse>(&genesis::QueryMsg::Config {}).terms;
    feeders::wait_until(world, terms.start + terms.duration - DAY);
    world.mars.poke(Keeper).unwrap();
    world.mars.deposit_genesis(Minter, Usdc, 2 * terms.minimum.u128()).unwrap();
    Situation::of(world, "USDC fails during the genesis event", Usdc)
}

/// Production has only bank coins, but only a token reaches the hooks. This one backs USDM, secures loans, and has a
/// pool with USDM.
fn list_a_token(mars: &mut Mars) -> Coin {
    let asset = Asset::Cw20(mars.deploy_cw20(Owner, "TOKEN", 6, 100 * MILLION));
    mars.list_at_a_dollar(asset.clone().into(), Level::Stable);
    let list = json!({"list_collateral": {"asset": asset, "cap": MILLION.to_string()}});
    let list = mars.call(&mars.fixed_income, &list);
    by_the_dao(mars, vec![list]);
    let assets = [asset.clone(), Asset::Cw20(mars.usdm.clone())];
    let create = json!({"create_pool": {"pool": {"constant_product": {}}, "assets": assets}});
    let created = mars.transact(mars.governance.clone(), vec![mars.call(&mars.swap, &create)]).unwrap();
    let pool = attribute(event(&created, "mars_pool"), "pool").parse().unwrap();
    mars.provide(Minter, pool, &[100 * THOUSAND; 2]).unwrap();
    Coin { asset, has_fixed_price: true, lot: 5 * THOUSAND }
}

fn by_the_dao(mars: &mut Mars, calls: Vec<CosmosMsg>) {
    mars.transact(mars.governance.clone(), calls).unwrap();
}
