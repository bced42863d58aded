//! Conversion of fees to XMS.

pub mod query;
pub mod show;
pub mod tx;
