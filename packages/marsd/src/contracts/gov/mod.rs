//! MarsDAO proposals and votes.

pub mod args;
pub mod choice;
mod payroll;
mod propose;
pub mod query;
mod rehearse;
mod sale;
pub mod schedule;
pub mod show;
mod status;
pub mod template;
pub mod tx;
