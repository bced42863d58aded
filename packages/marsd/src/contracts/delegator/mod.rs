//! The MarsDAO's stakes and votes elsewhere.

pub mod query;
pub mod show;
pub mod tx;
