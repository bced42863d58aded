//! The Mars side of Hyperlane. It locks USDM coins and releases them, while Hyperlane's own contracts mint and burn
//! on the other chains. It cannot mint, and has no rights in any other contract.
//!
//! Invariants:
//! - The contract's coins cover all escrows.
//! - A route pays only from its own escrow, and no faster than its inbound limit (G12).
//! - A message is paid at most its amount, and only while the route's current validators vouch for it.
//!
//! Emergency stop: the owner or the guardian can pause each direction of each route.

#![deny(clippy::arithmetic_side_effects)]

mod agents;
mod announce;
pub mod contract;
pub mod error;
mod inbound;
mod message;
mod outbound;
mod query;
mod routes;
mod signatures;
mod state;
mod tree;
