//! Forwards one account's gateway output to other chains.
//!
//! A failed ICS-20 transfer is refunded to its sender, not always with a callback. Giving each
//! account its own sender makes callbacks unnecessary: the whole balance belongs to the owner.
//!
//! Invariant: the outbox only pays its owner, or forwards exactly the amount that the gateway just
//! deposited.
//!
//! An outbox has no admin and cannot be paused.

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
