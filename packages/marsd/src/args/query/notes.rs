use clap::Subcommand;

use crate::args::note_date::NoteDate;
use crate::args::query::contract::ContractQuery;

#[derive(Debug, Subcommand)]
pub enum Notes {
    /// List dates with their rates, and what can be lent and borrowed
    Dates,
    /// Show the rates, the pool and the debts of a date
    Date { date: NoteDate },
    /// List loans of a date, and when they are late
    Loans {
        date: NoteDate,
        /// Show only the first N [default: all]
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show the notes and the part of the pool that an account has
    Account {
        date: NoteDate,
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// Show what a loan costs
    Loan {
        date: NoteDate,
        /// What you want to receive, like 1000USDM
        amount: String,
        /// Collateral, like 0.05BTC
        #[arg(long, value_name = "AMOUNT")]
        collateral: String,
        /// Account that borrows: an address, a key name or a contract name
        #[arg(long, value_name = "ACCOUNT")]
        borrower: String,
    },
    /// Show what lending gives
    Yield {
        date: NoteDate,
        /// Like 1000USDM
        amount: String,
    },
    /// List the assets that are accepted as collateral
    Collateral,
    /// Show the reserve for losses, and what must stay in it
    Reserve,
    /// Show what a bid would buy in the auction of an overdue loan whose collateral has no price
    Auction {
        date: NoteDate,
        /// The collateral, like BTC
        asset: String,
        /// Account that owes: an address, a key name or a contract name
        borrower: String,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}
