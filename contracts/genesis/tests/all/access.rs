//! Who can send each message, and which messages accept coins.

use mars_testing::Role::{self, Anyone, Holder, PendingOwner};
use mars_testing::{assert_coins_come_with, assert_senders, Contract};

#[test]
fn every_message_by_every_role() {
    assert_senders(
        Contract::Genesis,
        &[
            (&[Anyone], &["receive: fund", "deposit", "receive: deposit", "launch", "recover"]),
            (&[Holder], &["claim"]),
            (&[Role::Owner, Role::Guardian], &["cancel"]),
            (&[Role::Owner], &["reschedule", "set_guardian", "update_ownership: transfer_ownership"]),
            (&[PendingOwner], &["update_ownership: accept_ownership"]),
            (&[], &["update_ownership: renounce_ownership"]),
        ],
    );
}

#[test]
fn only_deposits_accept_coins() {
    assert_coins_come_with(Contract::Genesis, &["deposit"]);
}
