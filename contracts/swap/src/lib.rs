//! Mars Swap: constant-product and StableSwap pools in one contract, with price history.
//!
//! Emergency controls: the owner, guardian or pauser can pause swaps or deposits per pool, and the owner can
//! quarantine an asset in a stable pool by lowering its share limit. Pro-rata withdrawals, fee collection and
//! queries cannot be paused.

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
