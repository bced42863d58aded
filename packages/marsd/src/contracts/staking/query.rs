use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::STAKING;
use mars_client::protocol::list::PAGE;
use mars_format::figures::percent;
use mars_types::staking::{QueryMsg, StakerResponse, StakersResponse};
use mars_types::voting::VotingPowerResponse;

use super::show::{pool, staker};
use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::{Failure, Outcome};
use crate::input::page::Limit;
use crate::output::Output;
use crate::output::table::{fields, list};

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
        #[command(flatten)]
        limit: Limit,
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

impl Staking {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Pool => {
                let response = context.staking().pool().await?;
                Ok(Output::new(json_of(&response)?, pool(context, &response)?))
            }
            Self::Apr => {
                let response = context.staking().apr().await?;
                let rows = [
                    ("emission APR", percent(response.emission_apr_360_days_bps)),
                    ("over a year of", format!("{} days", response.year_days)),
                    ("staked", context.show_token("xms", response.staked)?),
                ];
                Ok(Output::new(json_of(&response)?, fields(rows)))
            }
            Self::Staker { account } => {
                let address = context.address(&account)?;
                let response = context.staking().staker(address).await?;
                Ok(Output::new(json_of(&response)?, staker(context, &response)?))
            }
            Self::Stakers { start_after, limit } => {
                let contract = context.contract(STAKING)?;
                let after = |last: Option<&StakerResponse>| QueryMsg::Stakers {
                    start_after: last.map(|last| last.address.to_string()).or_else(|| start_after.clone()),
                    limit: PAGE,
                };
                let (entries, more) = limit
                    .list(context.chain(), contract, after, |page: StakersResponse| page.stakers)
                    .await?;
                let response = StakersResponse { stakers: entries };
                let row = |one: &StakerResponse| -> Result<_, Failure> {
                    Ok([
                        one.address.to_string(),
                        context.show_token("xms", one.stake)?,
                        context.show_token("xms", one.power)?,
                        context.show_token("xms", one.owed)?,
                    ])
                };
                let rows: Vec<_> = response.stakers.iter().map(row).collect::<Result<_, _>>()?;
                Ok(Output::new(json_of(&response)?, list(&["account", ">stake", ">votes", ">owed"], rows))
                    .with_more(more))
            }
            Self::Power { account, after_block } => {
                let height = match after_block {
                    Some(height) => height,
                    None => context.chain().status().await?.height,
                };
                let query = QueryMsg::VotingPower { address: context.address(&account)?, height };
                let response: VotingPowerResponse = context.staking().query(&query).await?;
                Ok(Output::new(json_of(&response)?, context.show_token("xms", response.power)?))
            }
            Self::Contract(query) => query.run(context, STAKING).await,
        }
    }
}
