//! Fixed-rate loans and notes.

pub mod args;
pub mod date;
mod offers;
pub mod query;
pub mod show;
pub mod tx;
