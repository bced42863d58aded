//! Fixed income: lends USDM at rates that are fixed until a date.
//!
//! A *note* pays 1 USDM at its date. Borrowers make notes against collateral and sell them to the pool of the date,
//! lenders buy them there, and providers supply the pool. Every date is closed in itself: its losses concern no other,
//! beyond what the reserve covers. Only ledgers count, not balances, and costs do not depend on the number of accounts.
//!
//! How to stop it: the guardian or the owner pauses `trade` and `borrow`. Every open loan still comes to an end: by
//! repayment or liquidation, by an auction if its collateral has no price, or by foreclosure in a long recovery.

#![deny(clippy::arithmetic_side_effects)]

pub mod auction;
pub mod borrow;
pub mod borrower;
pub mod calm;
pub mod claim;
pub mod contract;
pub mod dates;
pub mod error;
pub mod foreclose;
pub mod holder;
pub mod invariants;
pub mod lend;
pub mod liquidate;
pub mod liquidation;
pub mod market;
pub mod migrate;
pub mod overdue;
pub mod pay;
pub mod prices;
pub mod provide;
pub mod query;
pub mod repay;
pub mod reserve;
pub mod roll;
pub mod search;
pub mod sell;
pub mod settings;
pub mod state;
pub mod take;
pub mod transfer;
pub mod withdraw;
