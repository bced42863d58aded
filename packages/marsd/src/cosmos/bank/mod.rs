//! Coin balances and transfers.

pub mod query;
pub mod show;
pub mod tx;
