//! Access control, and rejection of native funds.

use mars_testing::Role::{self, Anyone, Holder};
use mars_testing::{assert_coins_come_with, assert_senders_of_owned, Contract};

#[test]
fn every_message_by_every_role() {
    assert_senders_of_owned(
        Contract::Airdrop,
        &[
            (&[Role::Owner], &["receive: open", "receive: fund", "cancel"]),
            (&[Holder], &["claim"]),
            (&[Anyone], &["claim_for", "sweep"]),
            (&[Role::Owner, Role::Guardian], &["pause"]),
        ],
    );
}

#[test]
fn no_message_takes_coins() {
    assert_coins_come_with(Contract::Airdrop, &[]);
}
