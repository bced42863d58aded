//! Commands for the chain's own modules.

pub mod auth;
pub mod authz;
pub mod bank;
pub mod block;
pub mod ibc;
pub mod status;
pub mod transaction;
pub mod wasm;
