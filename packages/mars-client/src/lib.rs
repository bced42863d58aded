//! Typed async client of a Cosmos chain: keys, signing, queries, and deployment of the protocol.
//!
//! Nothing here prints or prompts. Every function returns a typed result, and [`Error::kind`] classifies
//! errors for exit codes of a command line and messages of an app.

pub mod airdrop;
pub mod amount;
pub mod atomic_file;
pub mod authz;
pub mod backing_settings;
pub mod chain;
pub mod chain_gov;
pub mod chain_outlook;
pub mod checkout;
pub mod coins;
pub mod debts;
pub mod decimal;
pub mod decode;
pub mod delegator;
pub mod deploy;
pub mod document;
pub mod drop_list;
mod error;
pub mod escrow;
mod gas;
pub mod guardian;
pub mod http;
pub mod hyperlane;
pub mod ibc;
pub mod invariants;
pub mod invoice;
pub mod json;
pub mod keyring;
pub mod list;
pub mod listed_assets;
pub mod message;
pub mod moment;
pub mod network;
pub mod older;
pub mod pauses;
pub mod pools;
pub mod proposal;
pub mod queue;
pub mod recipient;
pub mod reserve_risk;
mod response;
pub mod route;
pub mod rpc;
pub mod statement;
pub mod storage;
mod substitution;
pub mod text;
pub mod trade;
mod transport;
pub mod tx;
pub mod units;
mod validators;
pub mod value;
#[cfg(test)]
mod vectors;
pub mod warnings;
pub mod wasm;

pub use cosmrs::proto;
pub use cosmrs::{AccountId, Any};
pub use error::{Error, Kind, Refused, Result};
