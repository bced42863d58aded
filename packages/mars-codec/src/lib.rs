//! The wire formats of a Cosmos chain, compatible with the Cosmos SDK 0.53 and wasmd 0.61.15: transactions
//! and their signatures, protobuf messages in JSON, addresses, coins, events and errors. Also Go's
//! text and JSON formats, on which they depend.

pub mod address;
pub mod coin;
pub mod error;
pub mod event;
pub mod gojson;
pub mod gotext;
pub mod interface;
pub mod json;
pub mod proto;
pub mod time;
pub mod tx;
