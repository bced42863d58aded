//! A user's keys and holdings.

mod claims;
pub mod keys;
pub mod query;
pub mod show;
pub mod statement;
