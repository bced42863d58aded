//! Stakes one asset with the chain's validators or in another DAO, and votes there as the MarsDAO decides.
//!
//! The contract builds all outgoing messages itself, so the owner cannot make arbitrary calls.
//!
//! Invariants:
//! - Assets go only to the venue or the `home` address. Both are immutable.
//! - The treasury's assets are staked only while the rest covers all user-owned USDM.
//! - XMS staked with validators counts as non-circulating until it is returned to the DAO.
//!
//! Pausing: only the owner can stake. Voting and returning assets cannot be paused.

#![deny(clippy::arithmetic_side_effects)]

pub mod chain;
pub mod contract;
mod dao_dao;
pub mod error;
mod home;
mod query;
mod stake;
mod state;
mod vote;
