//! Membership: a cw721 collection of passes, captains and items.
//!
//! Wearing (equipping) a token boosts staking rewards. Equipped tokens cannot be transferred, so transfers
//! never need to notify the listeners.
//!
//! Emergency stop: the guardian or the owner pauses `mint`. Unequipping, transfers and rewards keep working,
//! and drops are extended by the time spent paused.

#![deny(clippy::arithmetic_side_effects)]

pub mod approvals;
pub mod collection;
pub mod contract;
pub mod drops;
pub mod error;
pub mod forge;
pub mod mint;
pub mod nft_query;
pub mod paused_time;
pub mod picture;
pub mod query;
pub mod reward;
pub mod settings;
pub mod state;
pub mod token;
pub mod transfer;
pub mod wear;
