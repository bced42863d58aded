//! Commands for the chain's own modules, and for transaction files.

pub mod auth;
pub mod authz;
pub mod bank;
pub mod block;
pub mod ibc;
pub mod search;
pub mod status;
pub mod transaction;
pub mod tx_file;
pub mod wasm;
