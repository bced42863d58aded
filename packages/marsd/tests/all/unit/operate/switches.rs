use mars_types::oracle::RedemptionPausesResponse;
use mars_types::pause::{GUARDIAN_EXIT_PAUSE, PauseSwitch};
use mars_types::{Asset, oracle};
use marsd::tested::switches::{Switch, name, share_rest};
use marsd::tested::{ORACLE, SWAP, TREASURY};
use serde_json::json;

#[test]
fn switches_that_stop_redemption_are_skipped_during_their_shared_rest() {
    let rests_until = 1_000_000;
    let shared = RedemptionPausesResponse {
        assets: vec![Asset::Native("uusdc".into())],
        pools: vec![oracle::SwapPool { swap: cosmwasm_std::Addr::unchecked("mars1swap"), pool: 1 }],
        rests_until,
    };
    let pausable = |now| {
        let mut switches = [
            (TREASURY, json!("settle")),
            (ORACLE, json!({"native": "uusdc"})),
            (SWAP, json!({"swap": 1})),
            (TREASURY, json!({"asset": {"native": "uusdc"}})),
            (SWAP, json!({"swap": 2})),
        ]
        .map(|(contract, id)| Switch { contract, id, state: PauseSwitch::default(), paused: false });
        share_rest(&mut switches, &shared, now);
        switches.map(|switch| switch.state.guardian_rests_until <= now)
    };
    let rest_begins = rests_until - GUARDIAN_EXIT_PAUSE.rest;
    assert_eq!(pausable(rest_begins - 1), [true; 5]);
    assert_eq!(pausable(rest_begins), [false, false, false, true, true]);
    assert_eq!(pausable(rests_until), [true; 5]);
}

#[test]
fn switches_are_named_as_in_events() {
    for (id, text) in [
        (json!("mint"), "mint"),
        (json!({"asset": {"native": "uusdc"}}), "native:uusdc"),
        (json!({"cw20": "mars1xms"}), "cw20:mars1xms"),
        (json!({"provide": 3}), "provide:3"),
    ] {
        assert_eq!(name(&id), text);
    }
}
