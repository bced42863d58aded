//! Swaps the protocol's fees for XMS, a small amount at a time, and streams the XMS to stakers.
//!
//! Anyone can trigger a conversion, but the caller controls only its timing: the owner's settings
//! and average prices determine the route, amount and minimum output. Assets without a safe route
//! are held. The contract works from its token balances, so donations go to stakers and affect no
//! price, share or cap.
//!
//! Emergency controls: the guardian or the owner can pause `convert` and `distribute` independently. Incoming
//! fees, owner withdrawals and queries are unaffected.

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
pub mod convert;
pub mod distribute;
pub mod error;
pub mod fair;
pub mod query;
pub mod settings;
pub mod state;
