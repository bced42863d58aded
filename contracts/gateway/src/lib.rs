//! Mints, sells or exits USDM, or pays an invoice, for an inbound ICS-20 transfer or a caller on this chain.
//!
//! The chain calls the gateway after it has credited the transfer. Any error reverts both, and the
//! other chain refunds the sender.
//!
//! Invariants:
//! - An order spends exactly the coins that arrived with it.
//! - An order pays out its entire output, leaving nothing in the gateway.
//!
//! Emergency stop: pause minting, the pool or payments in their own contracts, where the gateway has no
//! special privileges. Exits cannot be paused.

#![deny(clippy::arithmetic_side_effects)]

mod actions;
pub mod contract;
mod deliver;
pub mod error;
mod order;
mod outboxes;
mod packet;
mod state;
