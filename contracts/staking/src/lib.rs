//! XMS staking: per-second rewards, a seven-day unbonding period and MarsDAO voting power.
//!
//! Accounting is internal, so direct XMS transfers have no effect. Rewards accrue through a global
//! index, so gas costs do not depend on the number of stakers. Voting power equals stake and can be
//! delegated.
//!
//! Emergency controls: the guardian or the owner can pause `stake`. Unstaking, withdrawals, claims,
//! delegation, reward streams and queries keep working. XMS leaves the contract only through
//! stakers' withdrawals and claims.

#![deny(clippy::arithmetic_side_effects)]

pub mod boost;
pub mod claim;
pub mod contract;
pub mod error;
pub mod ledger;
pub mod query;
pub mod settings;
pub mod stake;
pub mod state;
pub mod stream;
pub mod unbond;
