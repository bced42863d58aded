//! What all contracts share: owner and guardian, pauses, terms of a call, tokens and migrations.
//!
//! - *Owner*: the DAO. Ownership is transferred in two steps and cannot be renounced.
//! - *Guardian*: can pause things until its sunset date, but not change anything else.
//! - *Switches*: each pauses one thing.
//! - *Terms*: deadline, minimum and recipient set by the caller.
//! - *Boosts*: who wears membership tokens earns more.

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
pub use error::ControlError;
pub use hook::{Received, assert_token, parse_hook};
pub use owner::{
    PauseRole, acting_role, assert_owner, guardian, initialize, pause_role, set_guardian, update_ownership,
};
pub use payment::nonpayable;
pub use query::query;
pub use ratio::assert_control_ratio;
pub use switch::{
    assert_not_paused, confirm_pause, load_switch, pause_redemption, pause_switch, pause_with_role,
    query_pauses, query_switch, unpause,
};
pub use terms::{assert_deadline, assert_min_out, assert_nonzero, recipient, subtract};
pub use upgrade::upgrade;

// Former names, for contracts that still use them.
pub use hook::{Received as Sent, parse_hook as sent};
pub use owner::{PauseRole as Stopper, pause_role as stopper};
pub use ratio::assert_control_ratio as refuse_low_control;
#[allow(deprecated)]
pub use switch::pause;
pub use switch::{
    assert_not_paused as refuse_paused, load_switch as switch, pause_with_role as pause_as,
    query_pauses as pauses,
};
pub use terms::{assert_deadline as on_time, assert_min_out as accept, assert_nonzero as nonzero};
