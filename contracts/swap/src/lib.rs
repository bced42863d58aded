//! Mars Swap: constant-product and StableSwap pools in one contract, with price history.
//!
//! Emergency controls: the owner, the guardian or the pauser pauses `swap` or `provide` of a pool, and the
//! owner quarantines an asset of a stable pool by lowering its maximum share. Withdrawing a share of every
//! asset always works, as do collecting fees, all other pools and all queries.

#![deny(clippy::arithmetic_side_effects)]

pub mod collect;
pub mod contract;
pub mod create;
pub mod error;
mod liquidity;
pub mod market;
pub mod mined;
pub mod observe;
pub mod order;
pub mod pause;
pub mod payment;
pub mod provide;
pub mod query;
pub mod rings;
pub mod settings;
pub mod state;
pub mod trade;
pub mod withdraw;
