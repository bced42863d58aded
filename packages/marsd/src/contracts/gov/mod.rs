//! MarsDAO proposals and votes.

pub mod args;
pub mod choice;
mod propose;
pub mod query;
mod rehearse;
pub mod schedule;
pub mod show;
pub mod template;
pub mod tx;
