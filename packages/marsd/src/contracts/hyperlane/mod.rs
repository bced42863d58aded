//! USDM on chains outside Cosmos.

pub mod query;
mod quote;
mod show;
pub mod template;
pub mod tx;
