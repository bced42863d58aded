//! Code and messages of any contract.

pub mod check;
pub mod query;
pub mod show;
pub mod tx;
