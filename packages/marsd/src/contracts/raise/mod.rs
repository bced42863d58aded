//! The genesis event and the XMS sale.

pub mod query;
pub mod show;
pub mod terms;
pub mod tx;
