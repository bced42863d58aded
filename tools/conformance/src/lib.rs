//! Sends the same requests to wasmd and to the embedded chain, and compares their responses. The `conformance`
//! binary records wasmd's side, and the tests of `mars-node` replay the recordings.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

pub mod ask;
pub mod compare;
