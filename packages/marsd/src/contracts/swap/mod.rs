//! Trades and liquidity.

pub mod args;
pub mod liquidity;
pub mod pools;
pub mod query;
pub mod show;
pub mod trade;
pub mod tx;
