//! Minting, redemption and the backing of USDM.

pub mod args;
pub mod call;
pub mod exit;
pub mod exit_quote;
pub mod positions;
pub mod query;
pub mod queue;
pub mod show;
pub mod solvency;
pub mod trade;
pub mod tx;
