//! Prices and their sources.

pub mod query;
pub mod show;
pub mod tx;
