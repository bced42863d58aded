//! Queries for the genesis event and the XMS sale.

use clap::Subcommand;

use crate::args::query::contract::ContractQuery;
use crate::args::query::page::Page;

#[derive(Debug, Subcommand)]
pub enum Genesis {
    /// Show the terms and current status
    Event,
    /// Simulate the launch
    SimulateLaunch,
    #[command(flatten)]
    Deposits(Deposits),
    #[command(flatten)]
    Contract(ContractQuery),
}

#[derive(Debug, Subcommand)]
pub enum Sale {
    /// Show the terms and current status
    Event,
    /// Show the outcome if the sale were finished now
    SimulateFinish,
    #[command(flatten)]
    Deposits(Deposits),
    #[command(flatten)]
    Contract(ContractQuery),
}

#[derive(Debug, Subcommand)]
pub enum Deposits {
    /// Show an account's deposit, and what it has claimed
    Account {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// List every account with a deposit
    Accounts(Page),
}
