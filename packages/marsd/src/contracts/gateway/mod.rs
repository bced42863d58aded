//! Orders from other chains.

pub mod query;
pub mod show;
pub mod tx;
