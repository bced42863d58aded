//! The genesis event: converts stablecoin deposits into USDM on equal terms for all depositors, with an XMS
//! bonus.
//!
//! Anyone can launch, because the sender has no influence on the price: the treasury determines the accepted
//! amount, and all deposits are filled pro rata. If nobody launches within three days after deposits close,
//! all deposits are refundable.
//!
//! Emergency controls: the owner or the guardian cancels the event, so that all deposits are refundable. It
//! cannot be paused, which would favor earlier depositors. Claims always work and never expire.

#![deny(clippy::arithmetic_side_effects)]

pub mod claim;
pub mod contract;
pub mod launch;
pub mod query;
pub mod recover;
pub mod state;
