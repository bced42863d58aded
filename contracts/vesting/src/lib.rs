//! Vesting: releases XMS to its owners over time, and counts its votes.
//!
//! A plan holds XMS that its grantor assigns to accounts, which cannot be undone. Rewards are locked by farms
//! and released over 177 days. Only ledgers count, not balances, and costs do not depend on the number of
//! accounts.
//!
//! Nothing can be paused.

#![deny(clippy::arithmetic_side_effects)]

pub mod account;
pub mod begin;
pub mod beneficiary;
pub mod claim;
pub mod contract;
pub mod error;
pub mod harvest;
pub mod plan;
pub mod query;
pub mod rights;
pub mod settings;
pub mod state;
