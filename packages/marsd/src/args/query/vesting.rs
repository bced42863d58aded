use clap::Subcommand;

use crate::args::query::contract::ContractQuery;
use crate::args::query::page::Page;

#[derive(Debug, Subcommand)]
pub enum Vesting {
    /// Show an account's claimable and unvested XMS
    Account {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// List every account that has ever had vesting XMS or votes in this contract
    Accounts(Page),
    /// List the vesting plans
    Plans,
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
