//! Liquidity and trading rewards.

pub mod query;
pub mod show;
pub mod tx;
