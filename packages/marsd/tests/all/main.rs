//! Tests of the command line: parsing, errors, keys, and chains that it starts.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod airdrop;
mod amounts;
mod bench;
mod chain;
mod coins;
mod deadlines;
mod deployed;
mod dev;
mod doctor;
mod failures;
mod fees;
mod gov;
mod help;
mod hyperlane;
mod json;
mod keeper;
mod keys;
mod lists;
mod messages;
mod network;
mod production;
mod protocol;
mod proxy;
mod refunds;
mod rehearsal;
mod releases;
mod sender;
mod start;
mod strangers;
mod stub;
mod terminal;
mod tx_file;
mod unit;
mod up;
mod wasm;
