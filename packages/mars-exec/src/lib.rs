//! The state machine of a CosmWasm chain. [`app`] routes messages to the modules [`auth`], [`bank`],
//! [`authz`], [`feegrant`] and [`wasm`], which store their state in [`store`] and charge [`gas`].

pub mod app;
pub mod auth;
pub mod authz;
pub mod bank;
pub mod context;
pub mod expiry;
pub mod feegrant;
pub mod gas;
pub mod genesis;
mod key;
pub mod overrides;
pub mod page;
pub mod store;
pub mod trace;
pub mod wasm;
