//! The XMS sale: a fixed-price sale with linear vesting.
//!
//! Payments are filled pro rata. The per-address cap does not stop a buyer from using several addresses.
//!
//! Emergency controls: the owner or the guardian cancels the sale, so that all payments are refundable. It
//! cannot be paused, which would favor earlier buyers. Claims always work and never expire.

#![deny(clippy::arithmetic_side_effects)]

pub mod claim;
pub mod contract;
pub mod finish;
mod pause;
mod payout;
pub mod query;
pub mod state;
