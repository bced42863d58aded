//! Orders for the gateway, from other chains and from this one.

mod invoice;
pub mod order;
pub mod query;
mod quote;
pub mod show;
pub mod tx;
