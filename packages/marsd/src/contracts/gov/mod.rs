//! MarsDAO proposals and votes.

pub mod args;
pub mod choice;
mod hurdles;
pub mod open;
mod propose;
pub mod query;
pub mod quorums;
pub mod rehearse;
pub mod schedule;
pub mod show;
mod simulation;
pub mod standing;
pub mod template;
pub mod tx;
