//! Access control, and rejection of attached coins.

use mars_testing::Role::{Anyone, Guardian, Owner};
use mars_testing::{assert_coins_come_with, assert_senders_of_owned, Contract};
use mars_types::governance::Role;

#[test]
fn every_message_by_every_role() {
    assert_senders_of_owned(
        Contract::Hyperlane,
        &[
            (&[Anyone], &["transfer_remote", "process", "announce", "refill"]),
            (&[Owner], &["set_route"]),
            (&[Owner, Guardian], &["pause"]),
        ],
    );
}

#[test]
fn only_transfers_and_refills_take_coins() {
    assert_coins_come_with(Contract::Hyperlane, &["transfer_remote", "refill"]);
}

#[test]
fn a_light_proposal_cannot_unpause() {
    assert_eq!(Contract::Hyperlane.info().role, Some(Role::Other));
    assert!(!Contract::is_light(Role::Other, "unpause"));
}

#[test]
fn it_migrates_only_forward() {
    crate::opened().assert_migrates_only_forward(Contract::Hyperlane);
}
