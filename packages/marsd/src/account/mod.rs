//! A user's keys and holdings.

pub mod balance;
pub mod keys;
pub mod query;
pub mod show;
