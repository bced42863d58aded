use clap::Subcommand;

use crate::args::note_date::NoteDate;
use crate::args::query::contract::ContractQuery;

#[derive(Debug, Subcommand)]
pub enum Notes {
    /// List maturities, with their rates and the amounts available to lend and borrow
    #[command(visible_alias = "maturities")]
    Dates,
    /// Show a maturity's rates, pool and debt
    #[command(visible_alias = "maturity")]
    Date {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
    },
    /// List a maturity's loans, and when each becomes late
    Loans {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Show only the first N [default: all]
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show an account's notes and pool shares
    Account {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// Quote the cost of a loan
    Loan {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Amount to borrow, like 1000USDM
        amount: String,
        /// Collateral, like 0.05BTC
        #[arg(long, value_name = "AMOUNT")]
        collateral: String,
        /// Borrower: an address, a key name or a contract name
        #[arg(long, value_name = "ACCOUNT")]
        borrower: String,
    },
    /// Quote the yield from lending
    Yield {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Amount to lend, like 1000USDM
        amount: String,
    },
    /// List the assets that are accepted as collateral
    Collateral,
    /// Show the loss reserve and its target
    Reserve,
    /// Show what a bid would buy in the auction of an overdue loan whose collateral has no price
    Auction {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Collateral asset, like BTC
        asset: String,
        /// Borrower: an address, a key name or a contract name
        borrower: String,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}
