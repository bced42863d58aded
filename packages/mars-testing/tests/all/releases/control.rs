//! Pools, prices and proposals of earlier releases come under the current limits without a gap.

use mars_testing::Actor::{Guardian, Owner, Trader};
use mars_testing::Token::{Btc, Usdc, Xms};
use mars_testing::{Contract, Mars, USDM_USDC, XMS_USDC, hop};
use mars_types::governance::Status;
use mars_types::{oracle, treasury};

use super::deployment::STABLES;
use super::state_of;
use crate::ONE;

fn upgraded() -> [Mars; 2] {
    ["0.1.0", "0.15.0"].map(|release| {
        let mut mars = Mars::import_state(&state_of(release));
        for contract in [Contract::Governance, Contract::Oracle, Contract::Swap, Contract::Treasury] {
            mars.migrate(contract).unwrap();
        }
        mars
    })
}

#[test]
fn pools_keep_their_depth_before_and_after_their_first_trade() {
    // The shares of their liquidity that the releases reported as lasting. In 0.15.0, some of the XMS pool's
    // is eleven minutes old.
    for (mut mars, of_xms) in upgraded().into_iter().zip([10_000, 9_996]) {
        let assert_depth = |mars: &Mars| {
            for (pool, before) in [(XMS_USDC, of_xms), (USDM_USDC, 10_000), (STABLES, 10_000)] {
                let share = mars.observe(pool, &[1_800]).lasting_floor(10_000).unwrap();
                assert!(share.abs_diff(before) <= 1, "pool {pool}: {share} bp");
            }
        };
        assert_depth(&mars);
        let (usdc, xms) = (mars.asset(Usdc), mars.asset(Xms));
        mars.swap(Trader, &usdc, 1_000 * ONE, &[hop(XMS_USDC, &xms)]).unwrap();
        assert_depth(&mars);
        mars.advance(5);
        assert_depth(&mars);
    }
}

#[test]
fn the_speed_limit_starts_from_the_stored_median() {
    for mut mars in upgraded() {
        let before = mars.price(Btc).unwrap().median;
        mars.advance(1);
        mars.rush_price(Btc, "120000");
        let rise = mars.price(Btc).unwrap().band.low / before;
        assert!(rise < "1.06".parse::<cosmwasm_std::Decimal>().unwrap(), "{rise}");
    }
}

#[test]
fn a_queued_heavy_proposal_keeps_its_rules_and_its_timelock() {
    for mut mars in upgraded() {
        assert!(mars.proposal(3).heavy);
        assert_eq!((mars.status(3), mars.circulating_votes(3)), (Status::Ready, None));
        mars.execute(3).unwrap();
    }
}

#[test]
fn the_switches_that_stop_redemption_share_their_rest() {
    for mut mars in upgraded() {
        let redeem = treasury::ExecuteMsg::Pause { switch: treasury::SwitchUnchecked::Redeem };
        mars.tell_treasury(Guardian, &redeem).unwrap();
        mars.advance(3 * 86_400);
        let price = oracle::ExecuteMsg::Pause { asset: mars.unchecked(Xms) };
        let refusal = mars.tell_oracle(Guardian, &price).unwrap_err();
        assert_eq!(refusal.code, mars_types::RefusalCode::PauseResting);
        mars.tell_oracle(Owner, &price).unwrap();
    }
}
