//! The pauses of all contracts together.

pub mod pause_all;
mod reach;
