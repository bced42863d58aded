//! Attacks: amounts that Go and Rust parse differently, and malformed packets.

use cosmwasm_std::Binary;
use mars_types::RefusalCode::{BridgeLimit, InvalidInput};

use super::world::{home, World, CHANNEL, COUNTERPARTY_CHANNEL};
use super::ONE;

#[test]
fn only_plain_decimal_numbers_pass() {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    world.send(100 * ONE).unwrap();
    let beyond = format!("{}0", u128::MAX);
    for amount in ["", "0", "0x10", "010", "1_000", "+5", "-5", "5 ", " 5", "5.0", "5e3", "٥", &beyond] {
        let mut strange = home(1);
        strange.amount = amount.into();
        let refusal = world.receive(strange).unwrap_err();
        assert_eq!(refusal.code, InvalidInput, "{amount}: {refusal}");
    }
    assert_eq!(world.receive(home(u128::MAX)).unwrap_err().code, BridgeLimit);
    world.receive(home(10)).unwrap();
}

#[test]
fn malformed_packets_are_rejected() {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    let deep = "[".repeat(100_000);
    for data in ["", "{}", "null", "\"\"", "{\"amount\":1}", "\u{0}", &deep] {
        let refusal =
            world.receive_over(CHANNEL, COUNTERPARTY_CHANNEL, Binary::from(data.as_bytes())).unwrap_err();
        assert_eq!(refusal.code, InvalidInput, "{refusal}");
    }
    let refusal = world.receive_over(CHANNEL, COUNTERPARTY_CHANNEL, Binary::from([0xff, 0xfe])).unwrap_err();
    assert_eq!((refusal.code, refusal.value.as_str()), (InvalidInput, "2 bytes"));
}
