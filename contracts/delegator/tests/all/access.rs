//! Who can send which message, and that none takes coins.

use mars_testing::Role::{Anyone, Owner, PendingOwner};
use mars_testing::{assert_coins_come_with, assert_senders, Contract};

#[test]
fn every_message_by_every_role() {
    assert_senders(
        Contract::Delegator,
        &[
            (&[Anyone], &["vote", "claim", "give_back"]),
            (&[Owner], &["stake", "redelegate", "unstake", "decide", "propose", "propose_chain"]),
            (&[Owner], &["release", "update_ownership: transfer_ownership"]),
            (&[PendingOwner], &["update_ownership: accept_ownership"]),
            (&[], &["update_ownership: renounce_ownership"]),
        ],
    );
}

#[test]
fn no_message_takes_coins() {
    assert_coins_come_with(Contract::Delegator, &[]);
}

#[test]
fn it_migrates_only_forward() {
    crate::bonded().0.assert_migrates_only_forward(Contract::Delegator);
}
