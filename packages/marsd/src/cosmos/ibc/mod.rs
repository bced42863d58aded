//! Channels, vouchers and transfers to other chains.

pub mod origin;
pub mod query;
pub mod receiver;
pub mod show;
pub mod tx;
