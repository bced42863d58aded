//! Shared contract logic: ownership, the guardian, pauses, input checks, token transfers and
//! migrations.
//!
//! - *Owner*: the DAO. Ownership is transferred in two steps and cannot be renounced.
//! - *Guardian*: until its sunset date, can pause operations and end time-limited pauses.
//! - *Switches*: each pauses one operation.
//! - *Terms*: deadline, minimum output and recipient set by the caller.
//! - *Boosts*: equipped membership tokens increase an account's rewards.

#![deny(clippy::arithmetic_side_effects)]

mod boost;
mod error;
mod hook;
mod owner;
mod payment;
mod query;
mod ratio;
mod switch;
mod terms;
pub mod tokens;
mod upgrade;

pub use boost::{boosted_account, membership, set_membership};
pub use error::AccessError;
pub use hook::{Received, assert_token, parse_hook};
pub use owner::{
    PauseRole, acting_role, assert_owner, guardian, initialize, pause_role, set_guardian, update_ownership,
};
pub use payment::nonpayable;
pub use query::{query, query_chain};
pub use ratio::assert_control_ratio;
pub use switch::{
    assert_not_paused, confirm_pause, load_switch, pause_switch, pause_with_role, query_pauses, query_switch,
    unpause,
};
pub use terms::{assert_deadline, assert_min_out, assert_nonzero, recipient, subtract};
pub use upgrade::upgrade;
