//! Cw20 tokens and their coins.

pub mod coins;
pub mod payroll;
pub mod query;
pub mod tx;
