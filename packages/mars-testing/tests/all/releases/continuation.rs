//! What users do after an upgrade.

use cosmwasm_std::{Decimal, Uint128};
use cw_ownable::Action;
use cw20::Cw20ExecuteMsg;
use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{Busd, Usdc, Xms};
use mars_testing::hyperlane::{ETHEREUM, VALIDATORS};
use mars_testing::{Contract, Mars, USDM_USDC, XMS_USDC, hop, message};
use mars_types::governance::{Choice, Status};
use mars_types::{
    RefusalCode, hyperlane, incentives, membership, payments, sale, staking, swap, treasury, vesting,
};

use super::deployment::{STABLES, airdrop_list, burn};
use crate::{ONE, THOUSAND};

const DAY: u64 = 86_400;

/// Completes everything that is pending, and has everybody withdraw everything.
pub fn continue_using(mars: &mut Mars) {
    let (usdc, xms, usdm) = (mars.asset(Usdc), mars.asset(Xms), mars.usdm.clone());
    mars.next_epoch();
    mars.settle(Keeper, 30).unwrap();
    assert_eq!(mars.redemption_queue().waiting.u128(), 0);
    mars.redeem(Minter, ONE).unwrap();
    assert_eq!(mars.reserve_limits(), None, "a migration sets no limits");
    let (per_day, per_usdm) = (Uint128::new(100 * THOUSAND), Decimal::percent(60));
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::SetReserveLimits { per_day, per_usdm }).unwrap();
    let paid = mars.redeem(Minter, ONE).unwrap().xms;
    assert_eq!(mars.reserve_limits().unwrap().per_day.level, per_day - paid);
    mars.mint(Minter, Busd, 100 * ONE).unwrap();
    mars.allocate(Keeper, USDM_USDC, ONE).unwrap();
    let transfer = Cw20ExecuteMsg::TransferFrom {
        owner: Minter.addr().into_string(),
        recipient: Stranger.addr().into_string(),
        amount: Uint128::new(7 * ONE),
    };
    for token in [usdm, mars.xms.clone()] {
        mars.transact(Keeper, vec![message(&token, &transfer, vec![])]).unwrap();
    }

    mars.swap(Trader, &usdc, 1_000 * ONE, &[hop(XMS_USDC, &xms)]).unwrap();
    mars.tell_swap(Keeper, &swap::ExecuteMsg::Unpause { switch: swap::Switch::Provide(XMS_USDC) })
        .unwrap_err();
    mars.tell_swap(Owner, &swap::ExecuteMsg::Unpause { switch: swap::Switch::Provide(XMS_USDC) }).unwrap();
    mars.provide(Trader, XMS_USDC, &[4_000 * ONE, 1_000 * ONE]).unwrap();
    mars.tell_swap(Owner, &swap::ExecuteMsg::StopRamp { pool: STABLES }).unwrap();
    let lp = mars.lp_of(Trader, STABLES);
    mars.withdraw_one(Trader, STABLES, lp / 3, &usdc).unwrap();
    mars.withdraw(Trader, STABLES, lp / 3).unwrap();

    assert!(mars.claim(Minter).unwrap() > 0);
    assert!(mars.restake(Attacker).unwrap() > 0);
    mars.tell_staking(Stranger, &staking::ExecuteMsg::UpdateOwnership(Action::AcceptOwnership)).unwrap();
    mars.execute(3).unwrap();
    mars.vote(Trader, 4, Choice::For).unwrap();
    mars.until_decided(4);
    assert_eq!(mars.status(4), Status::Succeeded);
    mars.refresh();
    mars.tell_swap(Keeper, &swap::ExecuteMsg::CollectFees { pools: vec![1, 2, 3] }).unwrap();
    mars.convert(Keeper, &usdc).unwrap();
    mars.distribute(Keeper).unwrap();
    mars.advance_fresh(7 * DAY);
    mars.withdraw_stake(Trader).unwrap();
    if mars.has(Contract::Vesting) {
        continue_launch(mars);
    }
    if mars.has(Contract::FixedIncome) {
        continue_income(mars);
    }
    if mars.has(Contract::Hyperlane) {
        continue_route(mars);
    }
    mars.assert_invariants();

    mars.tell_treasury(Owner, &treasury::ExecuteMsg::DeclareRecovery {}).unwrap();
    for pool in [USDM_USDC, XMS_USDC, STABLES] {
        // Liquidity with XMS is backing only if a release before 0.16.0 provided it, which makes it exit-only.
        let is_backing = pool != XMS_USDC || mars.position(pool).position.exit_only;
        let unwound = mars.tell_treasury(Stranger, &treasury::ExecuteMsg::Unwind { pool });
        assert_eq!(unwound.is_ok(), is_backing, "pool {pool}: {unwound:?}");
    }
    mars.claim_basket(Minter, 1_000 * ONE).unwrap();
    mars.assert_invariants();
}

/// Everybody claims and withdraws what is due.
fn continue_launch(mars: &mut Mars) {
    let accept = vesting::ExecuteMsg::Accept { from: Trader.addr().into_string() };
    mars.tell_vesting(Stranger, &accept).unwrap();
    assert_eq!(mars.claim_genesis(Trader, None).unwrap().refund.u128(), 100 * THOUSAND + 7);
    mars.claim_sale(Trader, None).unwrap();
    mars.tell_sale(Stranger, &sale::ExecuteMsg::Collect {}).unwrap();
    mars.claim_drop(&airdrop_list(mars), 1).unwrap();
    assert!(mars.claim_vested(Minter).unwrap() > 0);

    let today = u32::try_from(mars.now() / DAY).unwrap();
    let account = Some(Trader.addr().into_string());
    let question = incentives::QueryMsg::Days { days: (today - 20..today).collect(), account };
    let days = mars.ask_incentives::<incentives::DaysResponse>(&question).days;
    let traded = days.iter().find(|day| !day.own_fees.is_zero()).unwrap().day;
    assert!(mars.claim_trades(Trader, &[traded]).unwrap() > 0);
    assert!(mars.harvest(Trader, &[XMS_USDC]).unwrap() > 0);
    mars.withdraw_lp(Trader, XMS_USDC, mars.farmed(Trader, XMS_USDC).lp.u128()).unwrap();
}

/// A loan is repaid, notes are paid, and tokens are unequipped.
fn continue_income(mars: &mut Mars) {
    let date = mars.dates().dates.remove(0);
    let usdc = mars.asset(Usdc);
    let debt = mars.loans(date.date)[0].loan.debt.u128();
    mars.repay(Minter, date.date, &usdc, debt).unwrap();
    for token_id in ["1", "2"] {
        mars.tell_membership(Trader, &membership::ExecuteMsg::TakeOff { token_id: token_id.into() }).unwrap();
    }
    let claim = membership::ExecuteMsg::ClaimReward { token_ids: vec!["3".into()] };
    mars.tell_membership(Trader, &claim).unwrap();
    let (usdm, contract) = (mars.usdm.clone(), mars.payments.clone());
    let refund = payments::Cw20HookMsg::Refund { merchant: 1, invoice: "A-1".into() };
    mars.send_token(Minter, &usdm, &contract, ONE, &refund).unwrap();
    // The refund from before the upgrade counts in the total, whether or not its release stored a time.
    let list = payments::QueryMsg::Refunds { merchant: 1, start_after: None, limit: None };
    let listed: payments::RefundsResponse = mars.app.wrap().query_wasm_smart(&contract, &list).unwrap();
    let last = listed.refunds.last().unwrap();
    assert_eq!((last.usdm.u128(), last.refunded.u128(), last.time), (ONE, 2 * ONE, mars.now()));
    mars.advance_fresh(date.date - mars.now());
    assert!(mars.claim_notes(Trader, date.date).unwrap() > 0);
}

/// The partly paid return gets its last 4 USDM, and no more.
fn continue_route(mars: &mut Mars) {
    mars.pay_coins(Minter, Minter, &mars.usdm.clone(), 11 * ONE).unwrap();
    mars.pay_hyperlane(Minter, 4 * ONE, &hyperlane::ExecuteMsg::Refill { domain: ETHEREUM }).unwrap();
    mars.send_to_remote(Minter, ETHEREUM, 6 * ONE).unwrap();
    let deliver = burn(mars).signed_by(&VALIDATORS);
    mars.tell_hyperlane(Keeper, &deliver).unwrap();
    assert_eq!(mars.tell_hyperlane(Keeper, &deliver).unwrap_err().code, RefusalCode::Delivered);
    let route = mars.hyperlane_route(ETHEREUM);
    assert_eq!((route.returned.u128(), route.escrow.u128()), (7 * ONE, 6 * ONE));
}
