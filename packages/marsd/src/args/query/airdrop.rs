use clap::Subcommand;

use crate::args::query::contract::ContractQuery;

#[derive(Debug, Subcommand)]
pub enum Airdrop {
    /// List all campaigns
    Campaigns,
    /// Show whether entries of an airdrop list have been claimed
    Claimed {
        /// Campaign label
        label: String,
        /// Zero-based indices into the list
        #[arg(required = true)]
        indices: Vec<u32>,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}
