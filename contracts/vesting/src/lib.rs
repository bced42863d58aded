//! Vesting: releases XMS to beneficiaries over time and tracks their voting power.
//!
//! A grantor funds a plan and assigns irrevocable grants from it. Farming rewards vest over 177
//! days. Accounting is internal, so direct transfers have no effect, and gas costs do not depend on
//! the number of accounts.
//!
//! The contract cannot be paused.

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
