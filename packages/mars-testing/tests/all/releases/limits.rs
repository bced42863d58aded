//! Pools, prices and proposals of earlier releases come under the current limits without a gap.

use cosmwasm_std::WasmMsg;
use mars_testing::Actor::{Guardian, Keeper, Minter, Trader};
use mars_testing::Token::{Btc, Defi, Usdc, Xms};
use mars_testing::{Bill, Contract, Mars, OnBench, USDM_USDC, XMS_USDC, hop};
use mars_types::governance::{Choice, Status};
use mars_types::{RefusalCode, oracle, staking, treasury};

use super::deployment::STABLES;
use super::{current_version, state_of};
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
fn a_running_pause_can_be_renewed_despite_its_stored_cooldown() {
    for mut mars in upgraded() {
        let pause = oracle::ExecuteMsg::Pause { asset: mars.unchecked(Defi) };
        mars.tell_oracle(Guardian, &pause).unwrap();
        mars.advance(14 * 86_400 - 1);
        assert_eq!(mars.price(Defi).unwrap_err().code, RefusalCode::Paused);
    }
}

/// The wasm of 0.1.0 is lost, so the current code counts the votes on its state. marsd's tests upgrade the
/// later releases from their own wasm.
#[test]
fn the_dao_upgrades_0_1_0_with_a_running_pause_and_a_queued_proposal() {
    use Contract::{Collector, Governance, Oracle, Staking, Swap, Treasury, Usdm};
    let mut mars = Mars::import_state(&state_of("0.1.0"));
    mars.hand_over();
    let contracts = [Usdm, Contract::Xms, Oracle, Treasury, Swap, Staking, Collector, Governance];
    let migrations = contracts.map(|contract| {
        let (contract_addr, new_code_id) = (contract.address(&mars).to_string(), mars.store_code(contract));
        WasmMsg::Migrate { contract_addr, new_code_id, msg: b"{}".into() }.into()
    });
    let pause_stakes =
        mars.call(&mars.staking, &staking::ExecuteMsg::Pause { switch: staking::Switch::Stake });
    let queued = mars.propose(Keeper, Bill::of(vec![pause_stakes])).unwrap();
    mars.until_vote(queued);
    mars.vote(Trader, queued, Choice::For).unwrap();
    let pause = treasury::ExecuteMsg::Pause { switch: treasury::SwitchUnchecked::Mint };
    mars.tell_treasury(Guardian, &pause).unwrap();
    let upgrade = mars.pass(&[Trader, Minter], Bill::of(migrations.into()));
    mars.queue(queued).unwrap();
    let pauses = mars.pauses();

    mars.execute(upgrade).unwrap();
    let current = current_version();
    assert!(contracts.iter().all(|contract| mars.version(*contract).version == current));
    assert_eq!(mars.pauses(), pauses);
    assert_eq!(mars.mint(Minter, Usdc, 100 * ONE).unwrap_err().code, RefusalCode::Paused);
    mars.until_ready(queued);
    mars.execute(queued).unwrap();
    mars.claim_basket(Minter, 1_000 * ONE).unwrap();
    mars.assert_invariants();
}
