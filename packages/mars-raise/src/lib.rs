//! Shared by genesis and the sale: time-limited deposits of a single asset, filled pro rata.
//!
//! Each raise has its own contract. Deposits cannot be transferred, so account limits cannot be avoided that
//! way. Gas costs do not depend on the number of participants.

#![deny(clippy::arithmetic_side_effects)]

mod claim;
mod deposit;
mod error;
mod event;
mod query;
mod xms;

pub use claim::{Due, Portion, due, settle};
pub use deposit::{Payment, Rules, deposit};
pub use error::ContractError;
pub use event::{
    DEPOSITS, Deposit, RAISE, Raise, WINDOW, Window, cancel, cancel_without_role, reschedule, start,
};
pub use query::{account, accounts, deposits, non_circulating};
pub use xms::{fund, held, release};
