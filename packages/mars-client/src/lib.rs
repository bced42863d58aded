//! Typed async client of the Mars protocol: keys, signing, queries and actions.
//!
//! Nothing here prints or prompts. Every function returns a typed result, and [`Error::kind`] classifies
//! errors for exit codes of a command line and messages of an app.
//!
//! | Layer | Modules |
//! |---|---|
//! | Input and files | [`io`], [`table`], [`network`], [`keyring`] |
//! | A Cosmos chain | [`chain`] queries it, [`tx`] signs and sends, and [`interchain`] reaches other chains |
//! | The protocol | [`Mars`] is the handle, and [`protocol`] has each contract's queries and actions |
//! | What all actions share | [`plan`], [`trade`] for prices, [`recipient`] with [`meaning`], and [`coins`] |
//! | Invoices, books and proposals | [`checkout`], [`statement`], [`payroll`], [`proposal`] |

pub mod chain;
pub mod checkout;
pub mod coins;

mod error;
pub mod interchain;
pub mod io;
pub mod keyring;
mod mars;
pub mod meaning;
#[cfg(test)]
mod mock;
pub mod network;
pub mod payroll;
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
