//! Which chain proposals could spend the deposits, checked against all of wasmd's messages.

use mars_client::Any;
use mars_client::chain::governance;
use mars_codec::interface::Interface;
use mars_codec::json::Codec;
use prost::Message;
use serde_json::{Value, json};

fn spends(name: &str, fields: &Value) -> bool {
    let interface = Interface::recorded().unwrap();
    let (codec, kind) = (Codec::new(interface.pool().clone()), interface.message(name).unwrap());
    let value = codec.read(&kind, fields.to_string().as_bytes()).unwrap().encode_to_vec();
    governance::spends(&Any { type_url: format!("/{name}"), value })
}

#[test]
fn every_message_with_coins_spends_unless_they_come_from_elsewhere() {
    let interface = Interface::recorded().unwrap();
    let mut others = std::collections::BTreeSet::new();
    for kind in interface.pool().all_messages() {
        let is_message = interface.implements(&format!("/{}", kind.full_name()), "cosmos.base.v1beta1.Msg");
        let has_coins =
            kind.fields().any(|field| field.kind().as_message().is_some_and(|it| it.name() == "Coin"));
        let funds = json!({"funds": [{"denom": "uxms", "amount": "1"}]});
        if is_message && has_coins && !spends(kind.full_name(), &funds) {
            others.insert(kind.name().to_owned());
        }
    }
    assert_eq!(
        Vec::from_iter(others),
        ["MsgBeginRedelegate", "MsgCancelUnbondingDelegation", "MsgCommunityPoolSpend", "MsgUndelegate"]
    );
}

#[test]
fn grants_and_nested_coins_spend_but_a_call_without_funds_does_not() {
    for (name, expected) in [
        ("cosmos.authz.v1beta1.MsgGrant", true),
        ("cosmos.bank.v1beta1.MsgMultiSend", true),
        ("cosmos.feegrant.v1beta1.MsgGrantAllowance", true),
        ("cosmos.vesting.v1beta1.MsgCreatePeriodicVestingAccount", true),
        ("cosmos.gov.v1.MsgUpdateParams", false),
        ("cosmwasm.wasm.v1.MsgExecuteContract", false),
        ("cosmwasm.wasm.v1.MsgInstantiateContract2", false),
        ("cosmwasm.wasm.v1.MsgStoreAndInstantiateContract", false),
    ] {
        assert_eq!(spends(name, &json!({"msg": {"denom": "uxms", "amount": "1"}})), expected, "{name}");
    }
}
