//! A deployment used for weeks, with an example of everything that can be stored.

use cosmwasm_std::{Coin, Uint128};
use cw_ownable::Action;
use cw20::{Cw20ExecuteMsg, Expiration};
use mars_testing::Actor::{Attacker, Guardian, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{Btc, Busd, Defi, Eth, Gold, Usdc, Xms};
use mars_testing::hyperlane::{Burn, ETHEREUM, VALIDATORS};
use mars_testing::{Bill, DropList, Mars, Redeem, Trade, USDM_USDC, XMS_USDC, decimal, hop, message};
use mars_types::governance::{Choice, Status};
use mars_types::incentives::Purpose;
use mars_types::oracle::{PoolRules, SourceUnchecked};
use mars_types::treasury::{LowerLimits, PositionKind, SwitchUnchecked};
use mars_types::vesting::{GrantorRole, Schedule};
use mars_types::{
    Asset, Bps, delegator, genesis, governance, membership, oracle, payments, sale, staking, swap, treasury,
    vesting,
};

use crate::{MILLION, ONE, THOUSAND};

const DAY: u64 = 86_400;

/// The stable pool of USDC and BUSD, after those of [`Mars::open_pools`].
pub const STABLES: u32 = 3;

/// A deployment used for weeks, with an example of everything that users can leave in storage.
pub fn used_deployment() -> Mars {
    let mut mars = Mars::builder()
        .params(|params| {
            params.ceiling.floor = (10 * MILLION).into();
            params.mint_limit.floor = (10 * MILLION).into();
        })
        .build();
    mars.connect_collector();
    mars.open_pools();
    let assets = [Usdc, Busd].map(|token| mars.asset(token));
    assert_eq!(mars.create_stable(100, &assets), STABLES);
    mars.provide(Trader, STABLES, &[MILLION, MILLION]).unwrap();
    mars.fund_emission();
    for (who, stake) in [(Minter, 20 * MILLION), (Trader, 90 * MILLION), (Attacker, 40 * MILLION)] {
        mars.stake(who, stake).unwrap();
    }
    mars.advance_fresh(DAY);
    deposit(&mut mars);
    govern(&mut mars);
    mint(&mut mars);
    add_positions(&mut mars);
    trade(&mut mars);
    collect_fees(&mut mars);
    reward(&mut mars);
    borrow_wear_and_pay(&mut mars);
    use_coins(&mut mars);
    use_route(&mut mars);
    leave_open(&mut mars);
    mars.assert_invariants();
    mars
}

/// Coins, an outbox with a refund, and a bond that has staked, unstaked and decided.
fn use_coins(mars: &mut Mars) {
    use delegator::{ChainVote, ExecuteMsg as Msg};
    mars.open_coins();
    mars.open_gateway();
    mars.open_outbox(Trader, 7 * ONE);
    mars.refund(mars.outbox.clone(), Coin::new(7 * ONE, "uusdm"));
    mars.open_bond();
    let (bond, validator) = (mars.delegator.clone(), || Some("marsvaloper1first".into()));
    mars.give(Owner, &bond, Xms, 7 * ONE);
    for msg in [
        Msg::Stake { amount: (7 * ONE).into(), validator: validator() },
        Msg::Unstake { amount: ONE.into(), validator: validator() },
        Msg::Decide { proposal: 1, option: ChainVote::Yes },
    ] {
        mars.tell_delegator(Owner, &bond, &msg).unwrap();
    }
}

/// A Hyperlane route with a tree of three messages, a partly paid return and an announcement.
fn use_route(mars: &mut Mars) {
    mars.open_hyperlane();
    mars.pay_coins(Minter, Minter, &mars.usdm.clone(), 6 * ONE).unwrap();
    for _ in 0..3 {
        mars.send_to_remote(Minter, ETHEREUM, ONE).unwrap();
    }
    for msg in
        [burn(mars).signed_by(&VALIDATORS), mars.announcement(VALIDATORS[0], "s3://checkpoints/us-east-1")]
    {
        mars.tell_hyperlane(Keeper, &msg).unwrap();
    }
}

pub fn burn(mars: &Mars) -> Burn {
    mars.burn_remotely(ETHEREUM, 0, Trader, 7 * ONE)
}

/// Deposits into genesis, where nobody will launch, and payments into the sale.
fn deposit(mars: &mut Mars) {
    let (genesis, sale) = (mars.genesis.clone(), mars.sale.clone());
    mars.add_grantor(&genesis, GrantorRole::Genesis);
    mars.add_grantor(&sale, GrantorRole::Plans);
    mars.send_xms(Owner, &genesis, 50 * MILLION, &genesis::Cw20HookMsg::Fund {}).unwrap();
    mars.send_xms(Owner, &sale, 15_772_948 * ONE, &sale::Cw20HookMsg::Fund {}).unwrap();
    for who in [Minter, Trader] {
        mars.deposit_genesis(who, Usdc, 100 * THOUSAND + 7).unwrap();
        mars.buy(who, 4_000 * ONE + 7).unwrap();
    }
}

/// Vesting XMS, an airdrop, and rewards for liquidity and trades.
fn reward(mars: &mut Mars) {
    mars.claim_genesis(Minter, None).unwrap();
    mars.finish_sale(Stranger).unwrap();
    mars.claim_sale(Minter, None).unwrap();

    let schedule = Schedule::linear(mars.now(), 360 * DAY);
    mars.open_plan(Owner, "team", 3 * MILLION, schedule).unwrap();
    mars.open_plan(Owner, "investors", 2 * MILLION, Schedule::monthly(vesting::Start::AtLaunch, 18)).unwrap();
    for plan in ["team", "investors"] {
        mars.assign(Owner, plan, &[(Minter.addr(), 700 * THOUSAND + 1), (Trader.addr(), MILLION)]).unwrap();
    }
    let delegate = vesting::ExecuteMsg::Delegate { to: Some(Keeper.addr().into_string()) };
    mars.tell_vesting(Minter, &delegate).unwrap();
    let list = airdrop_list(mars);
    mars.open_drop(&list, list.sum(), None).unwrap();
    mars.claim_drop(&list, 0).unwrap();

    mars.connect_incentives();
    mars.set_farms(&[(XMS_USDC, 3), (USDM_USDC, 1)]).unwrap();
    for purpose in [Purpose::Mining, Purpose::Trades] {
        mars.fund_rewards(Owner, purpose, MILLION).unwrap();
    }
    mars.provide(Trader, XMS_USDC, &[4_000 * ONE, 1_000 * ONE]).unwrap();
    mars.deposit_lp(Trader, XMS_USDC, mars.lp_of(Trader, XMS_USDC) / 3).unwrap();
    let dollar = Some(mars.unchecked(Usdc));
    mars.tell_swap(Owner, &swap::ExecuteMsg::SetMined { pool: XMS_USDC, dollar }).unwrap();
    let trade = Trade::of(mars.asset(Xms), 4_000 * ONE + 1, vec![hop(XMS_USDC, &mars.asset(Usdc))]);
    mars.swap_with(Trader, &trade.mined_by(Trader)).unwrap();
    mars.advance_fresh(600);
    mars.harvest(Trader, &[XMS_USDC]).unwrap();
    let offer = vesting::ExecuteMsg::Offer { to: Some(Stranger.addr().into_string()) };
    mars.tell_vesting(Trader, &offer).unwrap();

    let add = [&mars.vesting, &mars.airdrop, &mars.incentives, &mars.genesis, &mars.sale];
    let add = add.map(ToString::to_string).into();
    let update = treasury::ExecuteMsg::UpdateNonCirculating { add, remove: vec![] };
    mars.tell_treasury(Owner, &update).unwrap();
}

/// Notes, loans and a pool, tokens that are equipped or have unclaimed rewards, and a payment with
/// a refund.
fn borrow_wear_and_pay(mars: &mut Mars) {
    mars.accept_collateral();
    let date = mars.dates().can_open.pop().unwrap();
    mars.provide_term(Trader, date, 50 * THOUSAND + 7).unwrap();
    mars.borrow(Minter, date, Coin::new(10 * THOUSAND + 3, "uusdc"), 0).unwrap();
    mars.borrow(Minter, date, Coin::new(20 * THOUSAND, "uusdc"), 10 * THOUSAND + 1).unwrap();
    mars.lend(Trader, date, 1_000 * ONE + 1).unwrap();

    mars.connect_membership();
    for drop in 1..=3 {
        let mint = membership::ExecuteMsg::Mint { drop, proof: None, limit: None };
        mars.tell_membership(Trader, &mint).unwrap();
    }
    for token_id in ["1", "2"] {
        mars.tell_membership(Trader, &membership::ExecuteMsg::Wear { token_id: token_id.into() }).unwrap();
    }
    let reward = membership::Cw20HookMsg::Reward { drop: 3, each: ONE.into(), until: mars.now() + 300 * DAY };
    let (contract, usdm) = (mars.membership.clone(), mars.usdm.clone());
    mars.send_xms(Owner, &contract, ONE, &reward).unwrap();

    let keys = vec![mars.till_key()];
    let open = payments::ExecuteMsg::OpenMerchant { name: "Mars Cafe".into(), payout: None, keys };
    mars.tell_payments(Minter, &open).unwrap();
    let (invoice, contract) = (invoice(mars, "A-1"), mars.payments.clone());
    let (signature, amount) = (mars.sign_invoice(&invoice), invoice.usdm.u128());
    let (deadline, refund_to) = (mars.now(), None);
    let pay = payments::Cw20HookMsg::Pay { invoice, signature, route: vec![], deadline, refund_to };
    mars.send_token(Trader, &usdm, &contract, amount, &pay).unwrap();
    let refund = payments::Cw20HookMsg::Refund { merchant: 1, invoice: "A-1".into() };
    mars.send_token(Minter, &usdm, &contract, ONE, &refund).unwrap();
}

pub fn invoice(mars: &Mars, id: &str) -> payments::Invoice {
    payments::Invoice { merchant: 1, id: id.into(), usdm: (5 * ONE + 1).into(), expiry: mars.now() }
}

pub fn airdrop_list(mars: &Mars) -> DropList {
    let entries = [(Minter.addr(), 1_000 * ONE), (Trader.addr(), 2_000 * ONE + 7), (Attacker.addr(), ONE)];
    DropList::new(mars, "june", &entries)
}

/// Four proposals: executed, vetoed, executable, and in voting.
fn govern(mars: &mut Mars) {
    let dao = mars.governance.clone();
    let call = |expiry: u64| {
        let params = governance::Params { grace: expiry, ..governance::Params::default() };
        Bill::of(vec![message(&dao, &governance::ExecuteMsg::UpdateParams { params }, vec![])])
    };
    let executed = mars.pass(&[Trader, Minter], call(13 * DAY));
    mars.execute(executed).unwrap();
    let vetoed = mars.propose(Attacker, Bill::text()).unwrap();
    mars.veto(Guardian, vetoed).unwrap();
    mars.advance_fresh(1);
    let waiting = mars.pass(&[Trader, Minter], call(12 * DAY));
    assert_eq!(mars.status(waiting), Status::Ready);
    mars.delegate(Attacker, Keeper).unwrap();
    mars.advance_fresh(1);
    let voted = mars.propose(Minter, Bill { dry_run: Some("as expected".into()), ..Bill::text() }).unwrap();
    mars.until_vote(voted);
    mars.vote(Keeper, voted, Choice::For).unwrap();
    mars.vote(Minter, voted, Choice::Abstain).unwrap();
    mars.refresh();
}

fn mint(mars: &mut Mars) {
    for (token, amount) in [
        (Usdc, MILLION + 3),
        (Busd, 300 * THOUSAND + 7),
        (Btc, 123_456_789),
        (Gold, Gold.units(10) + 1),
        (Eth, Eth.units(5) + 3),
        (Defi, 800 * ONE + 1),
    ] {
        mars.mint(Minter, token, amount).unwrap();
    }
    mars.give_usdm(Minter, Trader, 200 * THOUSAND);
    let holders = vec![mars.staking.to_string(), mars.collector.to_string()];
    let update = treasury::ExecuteMsg::UpdateNonCirculating { add: holders, remove: vec![] };
    mars.tell_treasury(Owner, &update).unwrap();
}

/// Positions of every kind.
fn add_positions(mars: &mut Mars) {
    for (pool, kind) in
        [(USDM_USDC, PositionKind::Usdm), (XMS_USDC, PositionKind::Xms), (STABLES, PositionKind::Yield)]
    {
        mars.register_position(pool, kind).unwrap();
    }
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    mars.allocate(Keeper, USDM_USDC, 1_234_567_891).unwrap();
    mars.fund_surplus(Owner, Usdc, 2 * THOUSAND).unwrap();
    mars.allocate(Keeper, XMS_USDC, 1_234_567_891).unwrap();
    let amounts = vec![Uint128::new(40 * THOUSAND + 1); 2];
    let deposit = treasury::ExecuteMsg::Deposit {
        pool: STABLES,
        amounts,
        min_lp: Uint128::zero(),
        deadline: mars.now(),
    };
    mars.tell_treasury(Owner, &deposit).unwrap();
}

/// Enough blocks with trades to fill both rings of price history, while the amplification of a pool is
/// changing.
fn trade(mars: &mut Mars) {
    let end = mars.now() + 3 * DAY;
    let ramp = swap::ExecuteMsg::RampAmplification { pool: STABLES, target: 150, end };
    mars.tell_swap(Owner, &ramp).unwrap();
    let (usdc, xms, busd) = (mars.asset(Usdc), mars.asset(Xms), mars.asset(Busd));
    for round in 1..=10 {
        mars.swap(Trader, &usdc, 1_000 * ONE + round, &[hop(XMS_USDC, &xms)]).unwrap();
        mars.swap(Attacker, &xms, 4_000 * ONE + round, &[hop(XMS_USDC, &usdc), hop(STABLES, &busd)]).unwrap();
        mars.advance_fresh(400);
    }
    let params =
        swap::Params { stable_fee: swap::Fee { total: Bps(6), protocol: Bps(2) }, ..swap_params(mars) };
    mars.tell_swap(Owner, &swap::ExecuteMsg::UpdateParams { params }).unwrap();
}

fn swap_params(mars: &Mars) -> swap::Params {
    mars.ask_swap::<swap::ConfigResponse>(&swap::QueryMsg::Config {}).params
}

/// Fees that are being streamed to stakers.
fn collect_fees(mars: &mut Mars) {
    let (usdc, xms) = (mars.asset(Usdc), mars.asset(Xms));
    mars.set_route(&usdc, vec![hop(XMS_USDC, &xms)]).unwrap();
    mars.tell_swap(Keeper, &swap::ExecuteMsg::CollectFees { pools: vec![XMS_USDC, STABLES] }).unwrap();
    mars.convert(Keeper, &usdc).unwrap();
    mars.distribute(Keeper).unwrap();
    mars.swap(Trader, &usdc, 1_000 * ONE, &[hop(XMS_USDC, &xms)]).unwrap();
    mars.unstake(Trader, MILLION).unwrap();
    mars.advance_fresh(3_600);
    mars.unstake(Trader, 2 * MILLION).unwrap();
}

/// Everything that can be pending: claims, pauses, ownership transfers, allowances, and price sources of
/// every kind.
fn leave_open(mars: &mut Mars) {
    let swap = mars.swap.to_string();
    let usdm: mars_types::AssetUnchecked = Asset::Cw20(mars.usdm.clone()).into();
    let pools = SourceUnchecked::Twap {
        swap,
        pools: vec![USDM_USDC],
        rules: PoolRules { min_depth: (100 * THOUSAND).into(), min_age: 1_800 },
    };
    let feeders = mars.ask_oracle::<oracle::SourcesResponse>(&oracle::QueryMsg::Sources {
        start_after: None,
        limit: Some(40),
    });
    let busd = mars.asset(Busd);
    let feeders = feeders.sources.into_iter().find(|entry| entry.asset == busd).unwrap().source;
    let fixed = SourceUnchecked::Fixed { price: decimal("1.001") };
    let guarded = SourceUnchecked::Guarded { sources: vec![feeders.into(), fixed], bound: Bps(50) };
    for (asset, source) in [(usdm, pools), (busd.into(), guarded)] {
        mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset, source }).unwrap();
    }
    mars.advance_fresh(1);

    mars.remove_price(Xms);
    for (who, usdm) in [(Minter, 30 * ONE), (Trader, 20 * ONE), (Minter, 50_123_456)] {
        mars.redeem_with(who, Redeem::of(usdm).or_queue()).unwrap();
    }
    mars.cancel_claim(Trader, 1).unwrap();
    mars.restore_feeders(Xms, "0.25");
    mars.next_epoch();
    mars.poke(Keeper).unwrap();

    let switch = SwitchUnchecked::Asset(mars.unchecked(Gold));
    mars.tell_treasury(Guardian, &treasury::ExecuteMsg::Pause { switch }).unwrap();
    let limits = LowerLimits { mint_rate: Some(Bps(400)), ..LowerLimits::default() };
    mars.tell_treasury(Guardian, &treasury::ExecuteMsg::LowerLimits { limits }).unwrap();
    mars.tell_oracle(Guardian, &oracle::ExecuteMsg::Pause { asset: mars.unchecked(Defi) }).unwrap();
    let switch = swap::Switch::Provide(XMS_USDC);
    mars.tell_swap(Guardian, &swap::ExecuteMsg::Pause { switch }).unwrap();
    let pauser = Some(Keeper.addr().into_string());
    mars.tell_swap(Owner, &swap::ExecuteMsg::SetPauser { pauser }).unwrap();
    let new_owner = Stranger.addr().into_string();
    let expiry = Some(Expiration::AtTime(mars.app.block_info().time.plus_days(7)));
    let offer = Action::TransferOwnership { new_owner, expiry };
    mars.tell_staking(Owner, &staking::ExecuteMsg::UpdateOwnership(offer)).unwrap();
    for (token, expires) in [(mars.usdm.clone(), expiry), (mars.xms.clone(), None)] {
        let (spender, amount) = (Keeper.addr().into_string(), Uint128::new(7 * ONE));
        let allow = Cw20ExecuteMsg::IncreaseAllowance { spender, amount, expires };
        mars.transact(Minter, vec![message(&token, &allow, vec![])]).unwrap();
    }
}
