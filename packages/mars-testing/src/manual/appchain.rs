//! Coins, the gateway, an outbox and the bond: one of every message, and what they need.

use cosmwasm_std::{Addr, Coin, Uint128};
use mars_types::treasury::{ChainVote, Level};
use mars_types::{Asset, delegator, gateway, outbox, token};
use serde_json::{Value, json};

use super::income;
use super::samples::{Sample, Samples};
use super::world::Role;
use crate::actors::Actor::{Keeper, Owner};
use crate::contract::Contract;
use crate::deploy::Mars;
use crate::swap::{USDM_USDC, hop};
use crate::tokens::Token;

const ONE: u128 = 1_000_000;
const VALIDATOR: &str = "marsvaloper1first";

/// The messages that only tokens with a coin accept.
pub const COIN_MESSAGES: [&str; 5] = ["open_coins", "to_coins", "from_coins", "top_up", "burn_lost"];

pub fn prepare(mars: &mut Mars) {
    mars.open_coins();
    mars.open_gateway();
    mars.connect_gateway();
    mars.open_outbox(Keeper, ONE);
    mars.open_bond();
    let [gateway, outbox, bond] = [&mars.gateway, &mars.outbox, &mars.delegator].map(Addr::clone);
    mars.give(Owner, gateway, Token::Busd, ONE);
    mars.refund(outbox, Coin::new(ONE, "uusdm"));
    mars.give(Owner, &bond, Token::Xms, 2 * ONE);
    let stake = delegator::ExecuteMsg::Stake { amount: ONE.into(), validator: Some(VALIDATOR.into()) };
    mars.tell_delegator(Owner, &bond, &stake).unwrap();

    let anyone = mars.who(Role::Anyone);
    for (token, denom) in [(mars.usdm.clone(), "uusdm"), (mars.xms.clone(), "uxms")] {
        mars.pay_coins(&anyone, &anyone, &token, 2 * ONE).unwrap();
        mars.destroy_coins(&anyone, ONE, denom);
    }
}

/// Gives every role a coin and a token of class 4, to try `take_back` with.
pub fn fund_roles(mars: &mut Mars) {
    let token = Asset::Cw20(mars.deploy_cw20(Owner, "VOTE", 6, 100 * ONE));
    mars.list_at_a_dollar(token.clone().into(), Level::DeFi);
    for role in Role::ALL {
        mars.give(Owner, mars.who(role), Token::Defi, ONE);
        mars.give_asset(Owner.addr(), mars.who(role), &token, ONE);
    }
}

pub fn coins_are_only_named(mars: &mut Mars) {
    for (token, denom) in [(mars.usdm.clone(), "uusdm"), (mars.xms.clone(), "uxms")] {
        mars.app.contract_storage_mut(&token).remove(token::COIN_KEY.as_bytes());
        mars.name_coin(&token, denom).unwrap();
    }
}

/// The gateway has sold USDM, and is about to call itself.
pub fn order_is_under_way(mars: &mut Mars) {
    let delivery = json!({
        "asset": mars.asset(Token::Busd),
        "denom": "ubusd",
        "before": "0",
        "is_change": false,
        "owner": Keeper.addr(),
        "channel": "channel-1",
        "sequence": 2,
        "forward": { "receiver": "osmo1carol" },
    });
    mars.app.contract_storage_mut(&mars.gateway).set(b"delivery", delivery.to_string().as_bytes());
}

pub fn venue_is_another_dao(mars: &mut Mars) {
    let venue = mars.deploy_other_dao();
    configure_delegator(mars, [("venue", json!(venue)), ("asset", json!(mars.asset(Token::Defi)))]);
}

/// The delegator holds an asset of the treasury, which has a surplus without it.
pub fn delegator_serves_the_treasury(mars: &mut Mars) {
    mars.fund_surplus(Owner, Token::Usdc, 1_000 * ONE).unwrap();
    mars.give(Owner, mars.delegator.clone(), Token::Defi, Token::Defi.units(1));
    venue_is_another_dao(mars);
    configure_delegator(mars, [("home", json!(mars.treasury))]);
}

fn configure_delegator<const N: usize>(mars: &mut Mars, fields: [(&str, Value); N]) {
    let mut storage = mars.app.contract_storage_mut(&mars.delegator);
    let mut config: Value = serde_json::from_slice(&storage.get(b"config").unwrap()).unwrap();
    for (name, value) in fields {
        config[name] = value;
    }
    storage.set(b"config", config.to_string().as_bytes());
}

pub(super) fn coins(mars: &Mars, contract: Contract) -> Vec<Sample> {
    use token::ExecuteMsg as Msg;
    let samples = Samples::of(mars, contract)
        .add(&Msg::OpenCoins { max_locked: Uint128::MAX })
        .add(&Msg::ToCoins { amount: None, recipient: None });
    let samples = match contract {
        Contract::Usdm => samples.paying(Coin::new(ONE, "uusdm"), &Msg::FromCoins {}),
        Contract::Xms => samples.paying(Coin::new(ONE, "uxms"), &Msg::FromCoins {}),
        _ => samples.add(&Msg::FromCoins {}),
    };
    samples.add(&Msg::TopUp { account: Keeper.addr().into() }).add(&Msg::BurnLost {}).all
}

pub(super) fn gateway(mars: &Mars) -> Vec<Sample> {
    use mars_types::gateway::{Action, ExecuteMsg::Order};
    let (min_out, usdc, invoice) = (Uint128::one(), mars.asset(Token::Usdc), income::invoice(mars, "open"));
    let forwarded = |action| {
        let mut order = mars.order_and_return(Keeper, action);
        order.forward.as_mut().unwrap().channel = Some("channel-1".into());
        Order(order)
    };
    let (signature, route) =
        (mars.sign_invoice(&invoice), vec![hop(USDM_USDC, &Asset::Cw20(mars.usdm.clone()))]);
    let pay = Action::Pay { signature: signature.clone(), invoice: invoice.clone() };
    Samples::of(mars, Contract::Gateway)
        .paying(Coin::new(ONE, "uusdc"), &forwarded(Action::Mint { min_out }))
        .variant("mint")
        .paying(
            Coin::new(ONE, "uusdm"),
            &forwarded(Action::Sell { route: vec![hop(USDM_USDC, &usdc)], min_out }),
        )
        .variant("sell")
        .paying(Coin::new(ONE, "uusdm"), &forwarded(Action::Exit { asset: usdc.into(), min_out }))
        .variant("exit")
        .paying(Coin::new(ONE, "uusdm"), &Order(mars.order(Keeper, pay.clone())))
        .variant("pay")
        .paying(Coin::new(2 * ONE, "uusdc"), &Order(mars.order(Keeper, pay)))
        .variant("mint and pay")
        .paying(Coin::new(ONE, "uusdc"), &forwarded(Action::Buy { route: route.clone(), min_out }))
        .variant("buy")
        .paying(
            Coin::new(2 * ONE, "uusdc"),
            &Order(mars.order(Keeper, Action::BuyAndPay { route, invoice, signature })),
        )
        .variant("buy and pay")
        .add(&gateway::ExecuteMsg::SetPayments { contract: mars.payments.to_string() })
        .add(&gateway::ExecuteMsg::Deliver {})
        .add(&gateway::ExecuteMsg::Sweep { denom: "ubusd".into(), recipient: Keeper.addr().into() })
        .ownership()
        .all
}

pub(super) fn outbox(mars: &Mars) -> Vec<Sample> {
    let (coin, channel, receiver) = (Coin::new(ONE, "uusdm"), "channel-1".into(), "osmo1carol".into());
    Samples::of(mars, Contract::Outbox)
        .add(&outbox::ExecuteMsg::Send { coin, channel, receiver, timeout: 600, memo: None })
        .add(&outbox::ExecuteMsg::Withdraw { denom: "uusdm".into() })
        .all
}

pub(super) fn delegator(mars: &Mars) -> Vec<Sample> {
    use delegator::ExecuteMsg as Msg;
    let (amount, validator, text) = (Uint128::new(ONE), || Some(VALIDATOR.into()), || "Text".into());
    Samples::of(mars, Contract::Delegator)
        .add(&Msg::Stake { amount, validator: validator() })
        .add(&Msg::Redelegate { amount, from: VALIDATOR.into(), to: "marsvaloper1second".into() })
        .add(&Msg::Unstake { amount, validator: validator() })
        .add(&Msg::Decide { proposal: 1, option: ChainVote::Yes })
        .add(&Msg::Vote { proposal: 1 })
        .add(&Msg::Propose { title: text(), description: text(), messages: vec![] })
        .add(&Msg::ProposeChain {
            title: text(),
            description: text(),
            messages: vec![],
            deposit: amount,
            expedited: false,
        })
        .add(&Msg::Claim {})
        .add(&Msg::GiveBack { asset: None })
        .add(&Msg::Release { amount })
        .ownership()
        .all
}
