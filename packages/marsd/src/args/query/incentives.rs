use clap::Subcommand;

use crate::args::query::contract::ContractQuery;
use crate::args::query::page::Page;

#[derive(Debug, Subcommand)]
pub enum Incentives {
    /// List the incentivized pools and the reward budgets
    Pools,
    /// Show an account's staked LP tokens and rewards
    Staker {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// List the accounts that have staked a pool's LP tokens
    Stakers {
        /// Pool id
        pool: u32,
        #[command(flatten)]
        page: Page,
    },
    /// Show trading rewards by day
    Days {
        /// Day numbers, counted from 1970-01-01
        #[arg(required = true)]
        days: Vec<u32>,
        /// Also show this account's share
        #[arg(long, value_name = "ACCOUNT")]
        account: Option<String>,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}
