//! Payments with the real swap contract. Files named after an attack hold attacks.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod access;
mod exchanges;
mod false_token;
mod handovers;
mod invoices;
mod merchants;
mod refunds;
mod world;
