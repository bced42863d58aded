use cosmwasm_std::{CosmosMsg, HexBinary, to_json_binary, wasm_execute};
use cw20::Cw20ExecuteMsg;
use mars_client::airdrop::{Entry, Summary};
use mars_types::airdrop::{Cw20HookMsg, ExecuteMsg};
use marsd::tested::airdrop_funding::Funding;

fn send(token: &str, to: &str, amount: u128, hook: &Cw20HookMsg) -> CosmosMsg {
    let msg = to_json_binary(hook).unwrap();
    let send = Cw20ExecuteMsg::Send { contract: to.into(), amount: amount.into(), msg };
    wasm_execute(token, &send, vec![]).unwrap().into()
}

#[test]
fn only_xms_for_this_campaign_counts() {
    let list = Summary::of("airdrop", "june", &[Entry { account: "a".into(), amount: 1 }]).unwrap();
    let root = HexBinary::from([7; 32]);
    let open = Cw20HookMsg::Open {
        label: "june".into(),
        root: root.clone(),
        leaves: 2,
        start: None,
        end: None,
        schedule: None,
    };
    let fund = |label: &str| Cw20HookMsg::Fund { label: label.into() };
    let cancel = |label: &str| {
        CosmosMsg::from(wasm_execute("AIRDROP", &ExecuteMsg::Cancel { label: label.into() }, vec![]).unwrap())
    };
    let messages = [
        send("xms", "airdrop", 1, &open),
        send("xms", "airdrop", 2, &fund("june")),
        send("xms", "airdrop", 4, &fund("july")),
        send("usdm", "airdrop", 8, &fund("june")),
        send("xms", "stranger", 16, &fund("june")),
        cancel("july"),
    ];
    assert_eq!(
        Funding::of(&messages, &list, "xms"),
        Funding { opens: Some((root, 2)), sent: 3, cancels: false }
    );
    assert!(Funding::of(&[cancel("june")], &list, "xms").cancels);
}
