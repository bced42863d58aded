//! Attack: a pool with a token that breaks the rules of cw20, which anyone can create. Its
//! behaviour is rejected, or harms only that pool.

use cosmwasm_std::{Addr, CosmosMsg, Uint128};
use cw20::Cw20ExecuteMsg;
use mars_testing::Actor::{self, Attacker, Keeper, Owner, Trader};
use mars_testing::Token::{Busd, Usdc, Xms};
use mars_testing::{Mars, Quirk, Trade, USDM_USDC, XMS_USDC, hop, message};
use mars_types::swap::{Cw20HookMsg, ExecuteMsg, NewPool, SwapReceipt};
use mars_types::{Asset, Bps, Refusal, RefusalCode, Simulation, collector};

use super::{MILLION, ONE, broken};

/// Pools of the quirky token with USDC and with BUSD.
const QUIRKY_USDC: u32 = 3;
const QUIRKY_BUSD: u32 = 4;

/// Creates both pools with a million on each side from the trader, and with uncollected fees in each asset.
/// The token still behaves correctly.
fn open() -> (Mars, Addr, Asset) {
    let mut mars = Mars::deploy();
    mars.open_pools();
    let odd = mars.deploy_odd(6, 100 * MILLION);
    let asset = Asset::Cw20(odd.clone());
    for (pool, other) in [(QUIRKY_USDC, Usdc), (QUIRKY_BUSD, Busd)] {
        let other = mars.asset(other);
        assert_eq!(mars.create_pool(&[asset.clone(), other.clone()]), pool);
        mars.provide(Trader, pool, &[MILLION, MILLION]).unwrap();
        mars.swap(Trader, &asset, 1_000 * ONE, &[hop(pool, &other)]).unwrap();
        mars.swap(Trader, &other, 1_000 * ONE, &[hop(pool, &asset)]).unwrap();
    }
    mars.advance_fresh(60);
    (mars, odd, asset)
}

fn simulated(mars: &Mars, trade: &Trade) -> SwapReceipt {
    mars.ask_swap::<Simulation<SwapReceipt>>(&mars.simulation(trade)).receipt.unwrap()
}

/// Asserts that the messages fail as a whole because the token rejects transfers.
fn assert_transfer_refused(mars: &mut Mars, who: Actor, messages: Vec<CosmosMsg>) {
    let refusal = mars.assert_unchanged(|mars| mars.transact(who, messages)).unwrap_err();
    assert_eq!((refusal.code, refusal.message.as_str()), (RefusalCode::Chain, "the token refuses transfers"));
}

#[test]
fn a_token_that_refuses_transfers_does_not_lock_the_other_asset() {
    let (mut mars, odd, asset) = open();
    mars.set_quirk(&odd, &Quirk::RefusesTransfers);
    let (usdc, busd, xms) = (mars.asset(Usdc), mars.asset(Busd), mars.asset(Xms));
    for (offer, ask) in [(&usdc, &asset), (&asset, &usdc)] {
        let trade = Trade::of(offer.clone(), ONE, vec![hop(QUIRKY_USDC, ask)]);
        let swap = mars.swap_message(&trade);
        assert_transfer_refused(&mut mars, Trader, vec![swap]);
    }
    let messages = mars.provide_messages(QUIRKY_USDC, &[ONE, ONE], 0, mars.now());
    assert_transfer_refused(&mut mars, Trader, messages);
    let lp_token = mars.swap_pool(QUIRKY_USDC).lp_token;
    let lp = mars.lp_of(Trader, QUIRKY_USDC) / 2;
    let both = Cw20HookMsg::Withdraw {
        pool: QUIRKY_USDC,
        min_outs: vec![Uint128::zero(); 2],
        deadline: mars.now(),
        recipient: None,
    };
    let send = mars.send_to_swap(&lp_token, lp, &both);
    assert_transfer_refused(&mut mars, Trader, vec![send]);
    // Withdrawing half of the liquidity in the other asset pays half of it, and half of the rest
    // less 0.3% for the token's side.
    let out = mars.withdraw_one(Trader, QUIRKY_USDC, lp, &usdc).unwrap().amounts;
    assert_eq!((out[0].u128(), out[1].u128() / ONE), (0, 749_252));
    // A swap through the pool does not transfer the token.
    let route = vec![hop(QUIRKY_USDC, &asset), hop(QUIRKY_BUSD, &busd)];
    mars.swap(Trader, &usdc, ONE, &route).unwrap();
    mars.swap(Trader, &usdc, ONE, &[hop(XMS_USDC, &xms)]).unwrap();
    // Fees of other pools can be collected without it.
    let collect = |pools: Vec<u32>| ExecuteMsg::CollectFees { pools };
    let messages = vec![message(&mars.swap, &collect(vec![XMS_USDC, QUIRKY_USDC]), vec![])];
    assert_transfer_refused(&mut mars, Keeper, messages);
    mars.tell_swap(Keeper, &collect(vec![XMS_USDC, USDM_USDC])).unwrap();
    mars.assert_invariants();
    // And its own once transfers work again.
    mars.set_quirk(&odd, &Quirk::None);
    mars.tell_swap(Keeper, &collect(vec![QUIRKY_USDC, QUIRKY_BUSD])).unwrap();
    assert_eq!(mars.swap_pool(QUIRKY_USDC).fees_owed, [Uint128::zero(); 2]);
    mars.assert_invariants();
}

#[test]
fn wrong_answers_change_no_prices_and_no_trades() {
    let (mut mars, odd, asset) = open();
    let usdc = mars.asset(Usdc);
    let trade = Trade::of(usdc, 1_000 * ONE, vec![hop(QUIRKY_USDC, &asset)]);
    let told = |mars: &Mars| {
        (simulated(mars, &trade), mars.observe(QUIRKY_USDC, &[60]), mars.swap_pool(QUIRKY_USDC))
    };
    let (good, start) = (told(&mars), mars.snapshot());
    for (quirk, unknown) in Quirk::WRONG_ANSWERS {
        mars.restore(&start);
        mars.set_quirk(&odd, &quirk);
        assert_eq!(told(&mars), good, "{quirk:?}");
        let swap = mars.swap_message(&trade);
        mars.transact(Trader, vec![swap]).unwrap();
        let names: Vec<String> = broken(&mars.swap_invariants()).into_iter().map(|(name, ..)| name).collect();
        let law = format!("reserves_of_{asset}_are_held");
        assert_eq!(names, if unknown { vec![law] } else { vec![] }, "{quirk:?}");
        let (receipt, _, before) = &good;
        let left = before.reserves[0] - receipt.ask.amount - receipt.hops[0].protocol_fee;
        assert_eq!(mars.swap_pool(QUIRKY_USDC).reserves[0], left, "{quirk:?}");
        mars.set_quirk(&odd, &Quirk::None);
        mars.assert_invariants();
    }
}

#[test]
fn pools_need_valid_answers_and_at_most_18_decimals() {
    let mut mars = Mars::deploy();
    let odd = mars.deploy_odd(6, MILLION);
    let usdc = mars.asset(Usdc);
    let create = |mars: &mut Mars| -> Result<(), Refusal> {
        let assets = vec![Asset::Cw20(odd.clone()).into(), usdc.clone().into()];
        let create = ExecuteMsg::CreatePool { pool: NewPool::ConstantProduct {}, assets };
        mars.assert_unchanged(|mars| mars.tell_swap(Attacker, &create)).map(drop)
    };
    for quirk in
        [Quirk::FailsQueries, Quirk::AnswersNonsense, Quirk::ReportsDecimals(19), Quirk::ReportsDecimals(255)]
    {
        mars.set_quirk(&odd, &quirk);
        assert_eq!(create(&mut mars).unwrap_err().code, RefusalCode::InvalidInput, "{quirk:?}");
    }
}

#[test]
fn fake_deposits_can_only_drain_their_own_pool() {
    for quirk in [Quirk::TransfersNothing, Quirk::TakesFee(Bps(10_000))] {
        let (mut mars, odd, asset) = open();
        let others = [XMS_USDC, USDM_USDC, QUIRKY_BUSD].map(|pool| mars.swap_pool(pool));
        let held = mars.reserves(QUIRKY_USDC)[1] + mars.swap_pool(QUIRKY_USDC).fees_owed[1].u128();
        mars.set_quirk(&odd, &quirk);
        let had = mars.balance(Attacker, Usdc);
        let usdc = mars.asset(Usdc);
        for amount in [ONE, MILLION, 99 * MILLION] {
            let trade = Trade::of(asset.clone(), amount, vec![hop(QUIRKY_USDC, &usdc)]);
            let swap = mars.swap_message(&trade);
            mars.transact(Attacker, vec![swap]).unwrap();
        }
        let taken = mars.balance(Attacker, Usdc) - had;
        let left = mars.reserves(QUIRKY_USDC)[1] + mars.swap_pool(QUIRKY_USDC).fees_owed[1].u128();
        assert_eq!(taken + left, held, "{quirk:?}");
        assert_eq!([XMS_USDC, USDM_USDC, QUIRKY_BUSD].map(|pool| mars.swap_pool(pool)), others, "{quirk:?}");
        let names: Vec<String> = broken(&mars.swap_invariants()).into_iter().map(|(name, ..)| name).collect();
        assert_eq!(names, [format!("reserves_of_{asset}_are_held")], "{quirk:?}");
    }
}

/// The amounts in both pools together do not fit into 128 bits.
#[test]
fn an_overflowing_total_does_not_hide_other_invariants() {
    let (mut mars, odd, asset) = open();
    mars.set_quirk(&odd, &Quirk::TransfersNothing);
    for (pool, other) in [(QUIRKY_USDC, Usdc), (QUIRKY_BUSD, Busd)] {
        let trade = Trade::of(asset.clone(), u128::MAX / 2, vec![hop(pool, &mars.asset(other))]);
        let swap = mars.swap_message(&trade);
        mars.transact(Attacker, vec![swap]).unwrap();
    }
    let names: Vec<String> = broken(&mars.swap_invariants()).into_iter().map(|(name, ..)| name).collect();
    assert_eq!(names, [format!("reserves_of_{asset}_are_held")]);
}

#[test]
fn a_withdrawal_during_a_withdrawal_counts_after_it() {
    let (mut mars, odd, asset) = open();
    mars.provide(Attacker, QUIRKY_USDC, &[300_000 * ONE, 300_000 * ONE]).unwrap();
    let lp_token = mars.swap_pool(QUIRKY_USDC).lp_token;
    let lp = mars.lp_of(Attacker, QUIRKY_USDC);
    let give = Cw20ExecuteMsg::Transfer { recipient: odd.to_string(), amount: (lp / 3).into() };
    mars.transact(Attacker, vec![message(&lp_token, &give, vec![])]).unwrap();
    let usdc = mars.asset(Usdc);
    let one = Cw20HookMsg::WithdrawOne {
        pool: QUIRKY_USDC,
        asset: usdc.into(),
        min_out: Uint128::zero(),
        deadline: mars.now(),
        recipient: None,
    };
    let both = Cw20HookMsg::Withdraw {
        pool: QUIRKY_USDC,
        min_outs: vec![Uint128::zero(); 2],
        deadline: mars.now(),
        recipient: None,
    };
    let outer = mars.send_to_swap(&lp_token, lp / 2, &both);
    let inner = mars.send_to_swap(&lp_token, lp / 3, &one);
    let outcome = |mars: &Mars| {
        let owned = |who: Addr| [mars.balance(&who, Usdc), mars.balance_of(&who, &asset)];
        (owned(Attacker.addr()), owned(odd.clone()), mars.swap_pool(QUIRKY_USDC))
    };
    let start = mars.snapshot();
    mars.transact(Attacker, vec![outer.clone()]).unwrap();
    mars.transact(&odd, vec![inner.clone()]).unwrap();
    let wanted = outcome(&mars);
    mars.restore(&start);
    mars.set_quirk(&odd, &Quirk::Reenters(inner));
    mars.transact(Attacker, vec![outer]).unwrap();
    assert_eq!(outcome(&mars), wanted);
    mars.assert_invariants();
}

#[test]
fn fees_in_a_quirky_token_do_not_block_other_fees() {
    let (mut mars, odd, asset) = open();
    mars.connect_collector();
    let (usdc, xms, collector) = (mars.asset(Usdc), mars.asset(Xms), mars.collector.clone());
    mars.set_route(&asset, vec![hop(QUIRKY_USDC, &usdc), hop(XMS_USDC, &xms)]).unwrap();
    mars.set_route(&usdc, vec![hop(XMS_USDC, &xms)]).unwrap();
    mars.advance_fresh(7_200);
    mars.give(Owner, &collector, Usdc, 1_000 * ONE);
    let give = Cw20ExecuteMsg::Transfer { recipient: collector.to_string(), amount: (1_000 * ONE).into() };
    mars.transact(Owner, vec![message(&odd, &give, vec![])]).unwrap();
    let start = mars.snapshot();
    for (quirk, code) in [
        (Quirk::RefusesTransfers, RefusalCode::Chain),
        (Quirk::FailsQueries, RefusalCode::NoAnswer),
        (Quirk::AnswersNonsense, RefusalCode::NoAnswer),
    ] {
        mars.restore(&start);
        mars.set_quirk(&odd, &quirk);
        let convert = collector::ExecuteMsg::Convert { asset: asset.clone().into() };
        let refusal = mars.assert_unchanged(|mars| mars.tell_collector(Keeper, &convert)).unwrap_err();
        assert_eq!(refusal.code, code, "{quirk:?}");
        mars.convert(Keeper, &usdc).unwrap();
        mars.distribute(Keeper).unwrap();
        mars.set_quirk(&odd, &Quirk::None);
        mars.assert_invariants();
        mars.convert(Keeper, &asset).unwrap();
    }
}
