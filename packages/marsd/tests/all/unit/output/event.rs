use clap::Parser;
use cosmwasm_std::{Addr, Uint128};
use mars_client::chain::{Attribute, Event, Included};
use mars_types::events::{BridgedOut, Streamed, TypedEvent};
use marsd::tested::event::show_event;
use marsd::tested::{Cli, Context};

fn context() -> Context {
    let network = concat!(env!("CARGO_MANIFEST_DIR"), "/../mars-client/tests/stored/0.1.0/network.json");
    Context::new(Cli::parse_from(["marsd", "--network", network, "status"]).globals).unwrap()
}

fn shown<E: TypedEvent + Into<cosmwasm_std::Event>>(event: E) -> String {
    let attributes = event.into().attributes.into_iter();
    let attributes = attributes.map(|pair| Attribute { key: pair.key, value: pair.value }).collect();
    let tx = Included {
        txhash: String::new(),
        height: 1,
        codespace: String::new(),
        code: 0,
        log: String::new(),
        gas_used: 0,
        gas_wanted: 0,
        events: vec![Event { kind: format!("wasm-{}", E::TYPE), attributes }],
        tx: Vec::new(),
    };
    show_event::<E>(&context(), &tx).unwrap().text().into()
}

#[test]
fn amounts_and_times_have_units() {
    let (sender, amount) = (Addr::unchecked("mars1sender"), Uint128::new(1_500_000_000));
    let total = amount + amount;
    let stream = "emission".into();
    let streamed = shown(Streamed { sender: sender.clone(), stream, amount, total, duration: 172_800 });
    assert!(["1,500 XMS", "3,000 XMS", "2 days"].iter().all(|text| streamed.contains(text)), "{streamed}");

    let token = Addr::unchecked(&context().network().unwrap().contract("usdm").unwrap().address);
    let (channel, receiver) = ("channel-0".into(), "other1receiver".into());
    let sent = shown(BridgedOut { sender, channel, receiver, token, amount, timeout: 1_795_650_894 });
    assert!(sent.contains("1,500 USDM") && sent.contains("2026-11-25 23:54:54 UTC"), "{sent}");
}
