//! Membership tokens and drops.

pub mod drop;
pub mod query;
pub mod template;
pub mod tx;
