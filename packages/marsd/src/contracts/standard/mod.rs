//! What all contracts share: roles, configuration, invariants and versions.

pub mod answers;
pub mod config;
pub mod query;
pub mod roles;
