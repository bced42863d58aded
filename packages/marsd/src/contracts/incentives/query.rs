use clap::Subcommand;
use mars_client::chain::Chain;
use mars_client::contracts::list::PAGE;
use mars_client::io::json::json_of;
use mars_client::network::names::INCENTIVES;
use mars_types::incentives::{
    DaysResponse, PoolStaker, PoolsResponse, QueryMsg, StakerResponse, StakersResponse,
};

use super::show::{days, pools, staker, stakers};
use crate::context::{Context, ask};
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
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        match self {
            Self::Pools => {
                let answer: PoolsResponse = ask(context, chain, INCENTIVES, &QueryMsg::Pools {}).await?;
                Ok(Output::new(json_of(&answer)?, pools(context, &answer)?))
            }
            Self::Staker { account } => {
                let query = QueryMsg::Staker { address: context.address(&account)? };
                let answer: StakerResponse = ask(context, chain, INCENTIVES, &query).await?;
                Ok(Output::new(json_of(&answer)?, staker(context, &answer)?))
            }
            Self::Stakers { pool, page: Page { start_after, limit } } => {
                let contract = &context.network()?.contract(INCENTIVES)?.address;
                let after = |last: Option<&PoolStaker>| QueryMsg::Stakers {
                    pool,
                    start_after: last.map(|last| last.address.to_string()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let (entries, more) =
                    limit.list(chain, contract, after, |page: StakersResponse| page.stakers).await?;
                let answer = StakersResponse { stakers: entries };
                Ok(Output::new(json_of(&answer)?, stakers(context, &answer)?).with_more(more))
            }
            Self::Days { days: asked, account } => {
                let account = account.map(|account| context.address(&account)).transpose()?;
                let query = QueryMsg::Days { days: asked, account };
                let answer: DaysResponse = ask(context, chain, INCENTIVES, &query).await?;
                Ok(Output::new(json_of(&answer)?, days(context, &answer)?))
            }
            Self::Contract(query) => query.run(context, chain, INCENTIVES).await,
        }
    }
}
