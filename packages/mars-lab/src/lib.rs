//! A stability laboratory. Agents act on the real contracts, and on small models of other stablecoins, to show what
//! happens when many holders cash out at once.
//!
//! packages/mars-lab/RESULTS.md has the results, and README.md beside it explains how to run the lab.
#![allow(
    clippy::float_arithmetic,
    clippy::as_conversions,
    clippy::indexing_slicing,
    reason = "a simulation outside of the protocol; its tables have fixed lengths"
)]

pub mod agents;
pub mod catalog;
pub mod chain;
pub mod coin;
pub mod commands;
mod curve;
pub mod error;
pub mod jobs;
mod market;
pub mod page;
pub mod param_change;
mod plot;
pub mod protocol;
mod random;
mod report;
mod reserve_limits;
mod results;
pub mod rivals;
pub mod scenario;
pub mod simulation;
pub mod stage;
mod statistics;
mod world;
