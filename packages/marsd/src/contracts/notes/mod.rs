//! Fixed-rate loans and notes.

pub mod args;
mod bad_debt;
mod claim;
pub mod date;
pub mod health;
pub mod limits;
mod liquidate;
mod offers;
mod provide;
pub mod query;
pub mod repay;
pub mod show;
pub mod tx;
