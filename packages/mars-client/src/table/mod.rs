//! Reads accounts and amounts from CSV or JSON. A table that can be read in two ways is rejected.
//!
//! One reader, in `sheet`, serves a [`Table`], which is the list of an airdrop or a drop, and [`Payments`], which is a
//! payroll in any assets.

mod cells;
mod columns;
mod delimited;
mod grid;
mod json;
mod list;
mod numbers;
mod payments;
mod problems;
mod sheet;
#[cfg(test)]
mod tests;
mod units;

pub use columns::Column;
pub use list::{Entry, Table, Unit, WHOLE};
pub use numbers::Mark;
pub use payments::{Payment, Payments};
pub use problems::ListProblems;

/// How to read a table. What is not set must be clear from the table itself, and no setting turns off a check.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Layout {
    /// A name in the header, or a number from 1.
    pub address_column: Option<String>,
    /// A name in the header, or a number from 1.
    pub amount_column: Option<String>,
    pub mark: Option<Mark>,
}
