//! MarsDAO governance: XMS stakers vote on proposals, which are executed after a timelock.
//!
//! The contract is its own owner, so only proposals can change its parameters and registries. It
//! should be the owner and wasm admin of every protocol contract.
//!
//! Emergency controls: the guardian can veto proposals before execution, until its role expires.
//! Proposing, voting, queueing and executing cannot be paused.

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
pub mod control_ratio;
pub mod error;
pub mod execute;
pub mod patch;
pub mod power;
pub mod propose;
pub mod query;
pub mod queue;
pub mod settings;
pub mod state;
pub mod stop;
pub mod timelock;
pub mod vote;
pub mod weight;
