//! Stakes one asset with the chain's validators or in another DAO, and votes there as the MarsDAO decides.
//!
//! It builds every message itself, so its owner cannot make it do anything else.
//!
//! Invariants:
//! - Assets go only to the venue or the `home` address. Both are immutable.
//! - The treasury's assets are staked only while the rest covers all user-owned USDM.
//! - XMS with validators is recorded as non-circulating until it is returned to the DAO.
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
