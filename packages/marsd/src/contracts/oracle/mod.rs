//! Prices and their sources.

pub mod query;
pub mod reports;
pub mod show;
pub mod tx;
