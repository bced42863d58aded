//! Payments: merchants receive USDM for signed invoices, whatever asset the buyer pays with.
//!
//! Invoices are signed off chain, so issuing one costs no gas. The contract forwards every payment and holds
//! no funds.
//!
//! Emergency stop: the guardian or the owner pauses `pay`. Refunds keep working.

#![deny(clippy::arithmetic_side_effects)]

pub mod contract;
pub mod error;
pub mod merchant;
pub mod pay;
pub mod query;
pub mod refund;
pub mod settings;
pub mod signature;
pub mod state;
