//! The MarsDAO: proposals with messages, decided by staked XMS and executed after a timelock.
//!
//! It owns itself, so only proposals can change its parameters and registries. It is meant to own
//! every protocol contract and to be their wasm admin.
//!
//! How to stop it: nothing can be paused. Until its sunset, the guardian can veto each proposal before it is
//! executed. Proposing, voting, queueing and executing always work.

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
pub mod control;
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
