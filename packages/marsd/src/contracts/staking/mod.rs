//! XMS stakes and their rewards.

pub mod query;
pub mod show;
pub mod tx;
