//! Mints or sells USDM in response to an inbound ICS-20 transfer.
//!
//! The chain calls the gateway after it has credited the transfer. Any error reverts both, and the
//! other chain refunds the sender.
//!
//! Invariants:
//! - An order spends exactly the coins that arrived with it.
//! - An order pays out its entire output, leaving nothing in the gateway.
//!
//! Emergency stop: pause minting in the treasury, or the pool in the swap contract. The gateway has
//! no special privileges in either.

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
mod deliver;
pub mod error;
mod order;
mod outboxes;
mod packet;
mod state;
