//! What all contracts share: roles, configuration, invariants and versions.

pub mod answers;
pub mod config;
pub mod outdated;
pub mod query;
pub mod roles;
