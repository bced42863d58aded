//! Payment tests on the whole protocol. Each attack scenario has its own module.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod access;
mod fake_token;
mod invoices;
mod merchants;
mod ownership;
mod refunds;
mod swaps;
mod world;
