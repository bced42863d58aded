//! Merkle airdrops of XMS. Only the root of each recipient list is stored on chain.
//!
//! A campaign can never pay out more than its funding, so a faulty list cannot drain other campaigns.
//!
//! Emergency stop: the guardian or the owner pauses a single campaign. Other campaigns and all queries keep
//! working. A pause extends the claim window, so that recipients do not miss out. The owner can also cancel a
//! campaign.

#![deny(clippy::arithmetic_side_effects)]

pub mod claim;
pub mod contract;
pub mod error;
pub mod open;
pub mod pause;
pub mod query;
pub mod state;
pub mod sweep;
