use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::INCENTIVES;
use mars_client::protocol::list::PAGE;
use mars_types::incentives::{DaysResponse, PoolStaker, QueryMsg, StakersResponse};

use super::show::{days, pools, staker, stakers};
use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::input::page::Page;
use crate::output::Output;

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

impl Incentives {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Pools => {
                let answer = context.incentives().pools().await?;
                Ok(Output::new(json_of(&answer)?, pools(context, &answer)?))
            }
            Self::Staker { account } => {
                let answer = context.incentives().staker(context.address(&account)?).await?;
                Ok(Output::new(json_of(&answer)?, staker(context, &answer)?))
            }
            Self::Stakers { pool, page: Page { start_after, limit } } => {
                let contract = context.contract(INCENTIVES)?;
                let after = |last: Option<&PoolStaker>| QueryMsg::Stakers {
                    pool,
                    start_after: last.map(|last| last.address.to_string()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let (entries, more) = limit
                    .list(context.chain(), contract, after, |page: StakersResponse| page.stakers)
                    .await?;
                let answer = StakersResponse { stakers: entries };
                Ok(Output::new(json_of(&answer)?, stakers(context, &answer)?).with_more(more))
            }
            Self::Days { days: asked, account } => {
                let account = account.map(|account| context.address(&account)).transpose()?;
                let query = QueryMsg::Days { days: asked, account };
                let answer: DaysResponse = context.incentives().query(&query).await?;
                Ok(Output::new(json_of(&answer)?, days(context, &answer)?))
            }
            Self::Contract(query) => query.run(context, INCENTIVES).await,
        }
    }
}
