use mars_types::oracle::ExecuteMsg;
use mars_types::{events, RefusalCode as Code};

use super::setup::{assert_event, assert_refused, fixed, uatom, uusdc, Oracle, START, SUNSET};

/// How long a guardian's pause lasts.
const DURATION: u64 = 14 * 86_400;

fn with_fixed() -> Oracle {
    let mut oracle = Oracle::empty();
    oracle.owner_does(ExecuteMsg::SetSource { asset: uusdc(), source: fixed("1") }).unwrap();
    oracle
}

fn pause() -> ExecuteMsg {
    ExecuteMsg::Pause { asset: uusdc() }
}

fn confirm() -> ExecuteMsg {
    ExecuteMsg::ConfirmPause { asset: uusdc() }
}

fn unpause() -> ExecuteMsg {
    ExecuteMsg::Unpause { asset: uusdc() }
}

#[test]
fn the_owners_pause_lasts_until_it_is_lifted() {
    let mut oracle = with_fixed();
    let response = oracle.owner_does(pause()).unwrap();
    let (sender, switch) = (oracle.owner.clone(), "native:uusdc".to_string());
    let event = events::Paused { sender: sender.clone(), switch: switch.clone(), until: "owner".into() };
    assert_event(&response, &oracle.address, event);
    oracle.wait(10 * DURATION);
    oracle.assert_no_price(Code::Paused, "native:uusdc", "owner");
    let response = oracle.owner_does(unpause()).unwrap();
    assert_event(&response, &oracle.address, events::Unpaused { sender, switch });
    oracle.assert_band("1", "1", "1");
}

#[test]
fn the_guardians_pause_ends_after_14_days() {
    let mut oracle = with_fixed();
    let response = oracle.guardian_does(pause()).unwrap();
    let event = events::Paused {
        sender: oracle.guardian.clone(),
        switch: "native:uusdc".into(),
        until: (START + DURATION).to_string(),
    };
    assert_event(&response, &oracle.address, event);
    oracle.wait(DURATION - 1);
    oracle.assert_no_price(Code::Paused, "native:uusdc", START + DURATION);
    oracle.wait(1);
    oracle.assert_band("1", "1", "1");
}

#[test]
fn a_confirmed_pause_does_not_end_by_itself() {
    let mut oracle = with_fixed();
    oracle.guardian_does(pause()).unwrap();
    oracle.wait(DURATION - 1);
    oracle.owner_does(confirm()).unwrap();
    oracle.wait(DURATION);
    oracle.assert_no_price(Code::Paused, "native:uusdc", "owner");
}

#[test]
fn only_an_active_pause_can_be_confirmed_or_lifted() {
    let mut oracle = with_fixed();
    for wait in [0, DURATION] {
        oracle.wait(wait);
        for msg in [confirm(), unpause()] {
            assert_refused(oracle.owner_does(msg), Code::NotFound, "native:uusdc", "an active pause");
        }
        oracle.assert_band("1", "1", "1");
        oracle.guardian_does(pause()).unwrap();
    }
}

#[test]
fn the_guardians_pause_outlasts_its_sunset() {
    let mut oracle = with_fixed();
    oracle.wait(SUNSET - START - 1);
    oracle.guardian_does(pause()).unwrap();
    oracle.wait(1);
    oracle.assert_no_price(Code::Paused, "native:uusdc", SUNSET - 1 + DURATION);
    oracle.owner_does(ExecuteMsg::SetSource { asset: uatom(), source: fixed("4") }).unwrap();
    let outcome = oracle.guardian_does(ExecuteMsg::Pause { asset: uatom() });
    let guardian = oracle.guardian.clone();
    assert_refused(outcome, Code::Unauthorized, guardian, "owner or guardian");
}

#[test]
fn a_pause_affects_only_its_asset() {
    let mut oracle = Oracle::with_feeders(3);
    oracle.owner_does(ExecuteMsg::SetSource { asset: uatom(), source: fixed("4") }).unwrap();
    oracle.report_all(&["1", "1", "1"]);
    oracle.guardian_does(ExecuteMsg::Pause { asset: uatom() }).unwrap();
    oracle.assert_band("1", "1", "1");
}

#[test]
fn only_assets_with_a_source_can_be_paused() {
    let mut oracle = with_fixed();
    for msg in [
        ExecuteMsg::Pause { asset: uatom() },
        ExecuteMsg::ConfirmPause { asset: uatom() },
        ExecuteMsg::Unpause { asset: uatom() },
    ] {
        assert_refused(oracle.owner_does(msg), Code::NotListed, "native:uatom", "an asset with a source");
    }
}

#[test]
fn removing_the_source_does_not_lift_a_pause() {
    let mut oracle = with_fixed();
    oracle.owner_does(pause()).unwrap();
    oracle.owner_does(ExecuteMsg::RemoveSource { asset: uusdc() }).unwrap();
    oracle.assert_no_price(Code::NotListed, "native:uusdc", "an asset with a source");
    oracle.owner_does(ExecuteMsg::SetSource { asset: uusdc(), source: fixed("1") }).unwrap();
    oracle.assert_no_price(Code::Paused, "native:uusdc", "owner");
    oracle.owner_does(unpause()).unwrap();
    oracle.assert_band("1", "1", "1");
}
