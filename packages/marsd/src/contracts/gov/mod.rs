//! MarsDAO proposals and votes.

pub mod args;
pub mod open;
pub mod propose;
pub mod query;
pub mod schedule;
pub mod show;
pub mod template;
pub mod tx;
