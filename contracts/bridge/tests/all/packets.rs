//! Packets are byte-compatible with cw20-ics20.

use cosmwasm_std::{to_json_vec, Binary, Uint128};
use cw20_ics20::ibc::{Ics20Ack, Ics20Packet};
use mars_bridge::packet::Acknowledgement;

use super::world::{account, transfer, World};
use super::ONE;

#[test]
fn packets_match_cw20_ics20() {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    for memo in [None, Some(String::new()), Some(r#"{"forward":{"x":"<&>é\n"}}"#.to_string())] {
        let mut transfer = transfer();
        transfer.memo = memo.clone();
        let sent = world.send_as("alice", "usdm", 123_456, &transfer).unwrap();
        let (denom, sender) = (format!("cw20:{}", account("usdm")), account("alice"));
        let theirs =
            Ics20Packet::new(Uint128::new(123_456), denom, sender.as_str(), "osmo1carol").with_memo(memo);
        assert_eq!(sent.data.as_slice(), to_json_vec(&theirs).unwrap());
    }
}

#[test]
fn the_hook_message_matches_cw20_ics20() {
    let mut ours = transfer();
    (ours.timeout, ours.memo) = (Some(60), Some("hello".into()));
    let theirs = cw20_ics20::msg::TransferMsg {
        channel: ours.channel.clone(),
        remote_address: ours.remote_address.clone(),
        timeout: ours.timeout,
        memo: ours.memo.clone(),
    };
    assert_eq!(to_json_vec(&ours).unwrap(), to_json_vec(&theirs).unwrap());
}

#[test]
fn the_success_ack_follows_ics20_and_cw20_ics20_parses_it() {
    let success = Acknowledgement::success().unwrap();
    assert_eq!(success.as_slice(), br#"{"result":"AQ=="}"#);
    assert_eq!(cosmwasm_std::from_json(success), Ok(Ics20Ack::Result(Binary::from([1]))));
}
