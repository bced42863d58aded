//! XMS vesting plans.

pub mod query;
pub mod show;
pub mod tx;
