use clap::Subcommand;

use crate::args::query::contract::ContractQuery;

#[derive(Debug, Subcommand)]
pub enum Payments {
    /// List merchants
    Merchants,
    /// Show whether an invoice was paid, by whom, and how much was refunded
    Invoice {
        /// Merchant id
        merchant: u32,
        /// Invoice id
        id: String,
    },
    /// List a merchant's payments
    List {
        /// Merchant id
        merchant: u32,
        /// Only payments after this one
        #[arg(long, value_name = "N")]
        start_after: Option<u64>,
        /// Maximum number of entries to list
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}
