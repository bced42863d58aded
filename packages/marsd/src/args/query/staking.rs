use clap::Subcommand;

use crate::args::query::contract::ContractQuery;

#[derive(Debug, Subcommand)]
pub enum Staking {
    /// Show total stake, emission and buy-backs
    Pool,
    /// Show the APR from emissions alone, based on a 360-day year
    Apr,
    /// Show an account's stake, rewards, voting power and unbonding
    Staker {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// List every account that has staked or received a delegation
    Stakers {
        /// Start after this address
        #[arg(long, value_name = "ADDRESS")]
        start_after: Option<String>,
        /// Maximum number of entries to list
        #[arg(long, value_name = "N")]
        limit: Option<u32>,
    },
    /// Show an account's voting power after a block
    Power {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Height [default: latest]
        #[arg(long, value_name = "N")]
        after_block: Option<u64>,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}
