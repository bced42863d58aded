//! Sends the gateway's results to other chains for one account.
//!
//! A failed ICS-20 transfer is refunded to its sender, and not always with a callback. With a sender for each
//! account, a refund needs none: whatever is here belongs to the owner.
//!
//! Invariant: coins leave only to the owner, or in the amount that the gateway has just paid in.
//!
//! It has no admin and cannot be stopped.

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
