//! The pauses of all contracts together.

pub mod pause_all;
pub mod show;
pub mod switches;
