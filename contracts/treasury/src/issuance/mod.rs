//! Issuance: minting USDM against deposits.
//!
//! [`mint`] handles user deposits. [`launch`] is the one-time mint for the genesis event, which also seeds
//! the first pools ([`first_liquidity`]). [`fund`] takes deposits without minting.

pub mod first_liquidity;
mod first_market;
pub mod fund;
pub mod launch;
pub mod mint;
