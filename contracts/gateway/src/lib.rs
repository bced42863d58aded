//! Mints or sells USDM for one ICS-20 transfer from another chain.
//!
//! The chain calls the gateway after it has credited the transfer. Any error undoes both, and the other chain
//! refunds the sender.
//!
//! Invariants:
//! - An order spends exactly the coins of its own transfer.
//! - It pays out exactly what it has added to the gateway's balance, so nothing of it stays here.
//!
//! How to stop it: pause minting in the treasury, or the pool in the swap contract. The gateway has no rights there
//! that others lack.

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
mod deliver;
pub mod error;
mod order;
mod outboxes;
mod packet;
mod state;
