//! Membership: a cw721 collection of passes, captains and items.
//!
//! Wearing tokens raises staking rewards. What is worn cannot move, so the listeners are told only when somebody puts
//! something on or takes it off.
//!
//! How to stop it: the guardian or the owner pauses `mint`. Taking off, transfers and rewards go on, and the
//! drops get the paused time back.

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
