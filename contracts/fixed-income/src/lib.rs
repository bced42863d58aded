//! Fixed income: fixed-rate, fixed-term USDM lending.
//!
//! A *note* pays 1 USDM at maturity. Borrowers issue notes against collateral and sell them to that
//! maturity's pool, lenders buy them from it, and liquidity providers fund it. Maturities are isolated and
//! share only the reserve. Accounting uses internal totals rather than token balances, and gas costs do not
//! grow with the number of accounts.
//!
//! Emergency stop: the guardian or the owner pauses `trade` and `borrow`. Open loans can still be repaid or
//! liquidated, auctioned if their collateral has no price, or foreclosed.

#![deny(clippy::arithmetic_side_effects)]

pub mod auction;
pub mod borrow;
pub mod borrower;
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
pub mod pause_checks;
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
