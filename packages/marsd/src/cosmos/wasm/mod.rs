//! Code and messages of any contract.

pub mod check;
pub mod query;
pub mod rules;
pub mod show;
pub mod tx;
