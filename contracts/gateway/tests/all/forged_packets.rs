//! Packets that would make the gateway spend coins that they did not bring, and memos that it could misread.

use cosmwasm_std::{IbcAcknowledgement, IbcDestinationCallbackMsg as Callback, StdAck};
use mars_testing::Actor::Attacker;
use mars_types::RefusalCode::BadOrder;

use crate::{opened, sell, usdm};

fn replace(callback: &mut Callback, from: &str, to: &str) {
    let data = String::from_utf8(callback.packet.data.to_vec()).unwrap();
    assert!(data.contains(from), "{from} is not in {data}");
    callback.packet.data = data.replacen(from, to, 1).into_bytes().into();
}

/// Changes an order that would succeed, and returns its refusal as text.
fn refusal(change: impl FnOnce(&mut Callback)) -> String {
    let mut mars = opened();
    let mut callback = mars.order_callback(&usdm(), mars.order_and_return(Attacker, sell(&mars)));
    mars.relay(usdm(), &callback).unwrap();
    change(&mut callback);
    let refusal = mars.relay(usdm(), &callback).unwrap_err();
    assert_eq!(refusal.code, BadOrder, "{refusal}");
    refusal.to_string()
}

#[test]
fn only_a_successful_transfer_counts() {
    assert!(
        refusal(|callback| callback.packet.dest.port_id = "wasm.mars1other".into()).contains("value port")
    );
    let failed = IbcAcknowledgement::new(StdAck::error("no"));
    assert!(refusal(|callback| callback.ack = failed).contains("value acknowledgement"));
}

#[test]
fn usdm_returns_only_over_a_channel_that_the_transfer_module_recognizes() {
    for channel in ["not-a-channel", "channel-+7", "channel-18446744073709551616"] {
        let text = refusal(|callback| {
            callback.packet.src.channel_id = channel.into();
            replace(callback, "channel-7", channel);
        });
        assert!(text.contains("value source channel"), "{text}");
    }
}

#[test]
fn whatever_could_be_read_in_two_ways_is_refused() {
    for (from, to, reason) in [
        (r#""receiver":"mars1"#, r#""receiver":"mars1other"#, "value receiver"),
        (r#""amount":""#, r#""amount":"0"#, "value amount"),
        (r#""amount":""#, r#""amount":"+"#, "value amount"),
        (r#""denom""#, r#""Amount":"1","denom""#, "the packet"),
        (r#""denom""#, r#""amount":"1","denom""#, "the packet"),
        ("/uusdm", "/uxms", "value denom"),
        ("/uusdm", "/transfer/channel-2/uusdm", "value denom"),
        ("forward", "foward", "the memo"),
        (r#"\"mars\""#, r#"\"forward\":{},\"mars\""#, "the memo"),
        (r#"\"receiver\""#, r#"\"chanel\":\"channel-2\",\"receiver\""#, "the memo"),
        (r#"\"route\""#, r#"\"recipient\":\"me\",\"route\""#, "the memo"),
        ("sell", "exit", "the memo"),
    ] {
        let text = refusal(|callback| replace(callback, from, to));
        assert!(text.contains(reason), "{to}: {text}");
    }
}
