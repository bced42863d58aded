//! Orders for the gateway, from other chains and from this one.

mod invoice;
pub mod order;
pub mod query;
pub mod show;
pub mod tx;
