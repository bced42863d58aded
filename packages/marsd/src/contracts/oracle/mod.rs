//! Prices and their sources.

mod pools;
pub mod query;
pub mod reports;
pub mod show;
pub mod tx;
