//! The bridge: transfers USDM and XMS to and from other chains over IBC.
//!
//! Bridged tokens are escrowed here and tracked per lane (one token on one channel). Outbound
//! (`out`) and inbound (`home`) rate limits bound the daily net flow, so a hostile chain or a
//! stolen key can drain only part of the escrow before the guardian reacts.
//!
//! Emergency stop: the guardian or the owner pauses one direction of a channel. Refunds, claims and
//! queries keep working. Rejected inbound transfers are refunded on the source chain.
//!
//! Upgrade by migrating in place: a new address would have a new IBC port, and so new voucher
//! denoms.

#![deny(clippy::arithmetic_side_effects)]

pub mod channel;
pub mod claim;
pub mod contract;
pub mod error;
pub mod home;
pub mod ibc;
pub mod lane;
pub mod out;
pub mod outcome;
pub mod packet;
pub mod query;
pub mod settings;
pub mod state;
