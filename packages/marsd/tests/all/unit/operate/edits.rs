use mars_codec::proto::cosmos::bank::v1beta1::SendEnabled;
use mars_codec::proto::cosmos::staking::v1beta1::Params;
use marsd::tested::edits::{Edit, Members};
use marsd::tested::proposal_file::parse;
use serde_json::{Value, json};

fn edit(kind: &str, mut message: Value) -> Edit {
    message["@type"] = kind.into();
    message["authority"] = "gov".into();
    Edit::of(&parse(&json!({"messages": [message]}).to_string(), "gov").unwrap().messages[0]).unwrap()
}

#[test]
fn parameters_replace_all_those_of_their_own_module() {
    let edit = edit("/cosmos.staking.v1beta1.MsgUpdateParams", json!({"params": {"historical_entries": 5}}));
    let mut params = Params { max_entries: 7, ..Params::default() };
    edit.apply_to_params("cosmos.gov.v1", &mut params);
    assert_eq!((params.historical_entries, params.max_entries), (0, 7));
    edit.apply_to_params("cosmos.staking.v1beta1", &mut params);
    assert_eq!((params.historical_entries, params.max_entries), (5, 0));
}

#[test]
fn sets_gain_and_lose_members() {
    for (kind, field, after) in [
        ("/cosmwasm.wasm.v1.MsgAddCodeUploadParamsAddresses", "addresses", "a b c"),
        ("/cosmwasm.wasm.v1.MsgRemoveCodeUploadParamsAddresses", "addresses", "a"),
        ("/cosmos.circuit.v1.MsgTripCircuitBreaker", "msg_type_urls", "a b c"),
        ("/cosmos.circuit.v1.MsgResetCircuitBreaker", "msg_type_urls", "a"),
    ] {
        let mut set = vec!["a".to_string(), "b".into()];
        match (edit(kind, json!({field: ["b", "c"]})), field) {
            (Edit::Uploaders(members), "addresses") | (Edit::DisabledMessages(members), "msg_type_urls") => {
                members.apply_to(&mut set)
            }
            _ => panic!("{kind} edits another set"),
        }
        assert_eq!(set.join(" "), after, "{kind}");
    }
    let pins = |kind| edit(kind, json!({"code_ids": ["3"]}));
    assert!(matches!(pins("/cosmwasm.wasm.v1.MsgPinCodes"), Edit::Pins(Members::Add(ids)) if ids == [3]));
    assert!(
        matches!(pins("/cosmwasm.wasm.v1.MsgUnpinCodes"), Edit::Pins(Members::Remove(ids)) if ids == [3])
    );
}

#[test]
fn a_coin_can_be_listed_frozen_or_removed() {
    let entry = |denom: &str, enabled| SendEnabled { denom: denom.into(), enabled };
    let mut entries = ["kept", "frozen", "removed"].map(|denom| entry(denom, true)).to_vec();
    let set = json!([{"denom": "frozen"}, {"denom": "new", "enabled": true}]);
    edit(
        "/cosmos.bank.v1beta1.MsgSetSendEnabled",
        json!({"send_enabled": set, "use_default_for": ["removed"]}),
    )
    .apply_to_sending(&mut entries);
    assert_eq!(entries, [entry("kept", true), entry("frozen", false), entry("new", true)]);
}
