//! Airdrops: pays XMS to the accounts of a list, of which only the Merkle root is on the chain.
//!
//! A campaign pays at most what it was funded with, so a wrong list cannot affect other campaigns.
//!
//! How to stop it: the guardian or the owner pauses a single campaign. Others and all queries keep working. A
//! pause postpones the end of the campaign, so nobody loses a claim. The owner can cancel a campaign.

#![deny(clippy::arithmetic_side_effects)]

pub mod claim;
pub mod contract;
pub mod error;
pub mod open;
pub mod pause;
pub mod query;
pub mod state;
pub mod sweep;
