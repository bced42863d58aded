//! Cw20 tokens and their coins.

pub mod coins;
pub mod query;
pub mod tx;
