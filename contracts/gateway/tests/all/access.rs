//! Access control, and rejection of attached coins.

use mars_testing::Role::{Anyone, Gateway, Owner, PendingOwner};
use mars_testing::{assert_coins_come_with, assert_senders, Contract};

#[test]
fn every_message_by_every_role() {
    assert_senders(
        Contract::Gateway,
        &[
            (&[Gateway], &["deliver"]),
            (&[Anyone], &["order"]),
            (&[Owner], &["set_payments", "sweep", "update_ownership: transfer_ownership"]),
            (&[PendingOwner], &["update_ownership: accept_ownership"]),
            (&[], &["update_ownership: renounce_ownership"]),
        ],
    );
    assert_senders(Contract::Outbox, &[(&[Gateway], &["send"]), (&[Anyone], &["withdraw"])]);
}

#[test]
fn only_an_order_takes_coins() {
    assert_coins_come_with(Contract::Gateway, &["order"]);
    assert_coins_come_with(Contract::Outbox, &[]);
}

#[test]
fn it_migrates_only_forward() {
    crate::opened().assert_migrates_only_forward(Contract::Gateway);
}
