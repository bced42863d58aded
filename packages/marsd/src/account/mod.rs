//! A user's keys and holdings.

pub mod keys;
pub mod query;
pub mod show;
pub mod statement;
