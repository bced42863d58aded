//! Access control, and rejection of attached coins.

use mars_testing::Role::{self, Anyone, Holder, Swap};
use mars_testing::{assert_coins_come_with, assert_senders_of_owned, Contract};

#[test]
fn every_message_by_every_role() {
    assert_senders_of_owned(
        Contract::Incentives,
        &[
            (&[Anyone], &["receive: deposit", "receive: fund"]),
            (&[Swap], &["minted"]),
            (&[Role::Membership], &["boost"]),
            (&[Holder], &["withdraw", "harvest", "claim_trades"]),
            (&[Role::Owner], &["set_membership", "set_pools", "recover", "update_params"]),
            (&[Role::Owner, Role::Guardian], &["pause"]),
        ],
    );
}

#[test]
fn no_message_takes_coins() {
    assert_coins_come_with(Contract::Incentives, &[]);
}
