//! Airdrop campaigns and their lists.

pub mod campaigns;
pub mod list;
pub mod query;
pub mod show;
pub mod tx;
