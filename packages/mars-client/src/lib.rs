//! Typed async client of a Cosmos chain: keys, signing, queries, and deployment of the protocol.
//!
//! Nothing here prints or prompts. Every function returns a typed result, and [`Error::kind`] classifies
//! errors for exit codes of a command line and messages of an app.
//!
//! | Layer | Modules |
//! |---|---|
//! | Input and files | [`io`], [`table`], [`network`], [`keyring`] |
//! | A Cosmos chain | [`chain`] queries it, [`tx`] signs and sends, and [`interchain`] reaches other chains |
//! | The protocol's state | [`Mars`] is the handle, [`protocol`] has a module for each contract, and [`coins`] for the two forms of USDM and XMS |
//! | What users do | [`trade`], [`checkout`], [`statement`], [`proposal`] |

pub mod chain;
pub mod checkout;
pub mod coins;

mod error;
pub mod interchain;
pub mod io;
pub mod keyring;
mod mars;
pub mod meaning;
pub mod network;
pub mod plan;
pub mod proposal;
pub mod protocol;
pub mod recipient;
pub mod statement;
pub mod table;
pub mod trade;
pub mod tx;
#[cfg(test)]
mod vectors;

pub use cosmrs::proto;
pub use cosmrs::{AccountId, Any};
pub use error::{Error, Kind, Refused, Result};
pub use mars::{Mars, parse_id};
