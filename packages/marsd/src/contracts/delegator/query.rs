use clap::Subcommand;
use mars_client::chain::Chain;
use mars_client::chain::together;
use mars_client::protocol::delegator::{all, ballots};
use mars_client::protocol::list::PAGE;
use mars_types::delegator::{ConfigResponse, DecisionResponse, DecisionsResponse, QueryMsg};

use super::show::{State, decisions, details, overview};
use super::tx::Name;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::input::page::Limit;

#[derive(Debug, Subcommand)]
pub enum Delegator {
    /// List the delegators with their stakes
    List,
    /// Show where a delegator's assets are, and how it votes on open proposals
    Show(Name),
    /// List the owner's decisions, newest first
    Decisions {
        #[command(flatten)]
        name: Name,
        /// Start before this proposal
        #[arg(long, value_name = "PROPOSAL")]
        start_before: Option<u64>,
        #[command(flatten)]
        limit: Limit,
    },
}

impl Delegator {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::List => {
                let states =
                    all(context).await?.into_iter().map(|it| state(context.chain(), it.name, it.address));
                overview(context, &together(states).await?)
            }
            Self::Show(name) => {
                let address = context.delegator(&name.delegator).await?;
                details(context, &state(context.chain(), name.delegator, address).await?)
            }
            Self::Decisions { name, start_before, limit } => {
                let address = context.delegator(&name.delegator).await?;
                let after = |last: Option<&DecisionResponse>| QueryMsg::Decisions {
                    start_before: last.map(|last| last.proposal).or(start_before),
                    limit: PAGE,
                };
                let (entries, more) = limit
                    .list(context.chain(), &address, after, |page: DecisionsResponse| page.decisions)
                    .await?;
                let answer = DecisionsResponse { decisions: entries };
                Ok(decisions(&answer)?.with_more(more))
            }
        }
    }
}

async fn state(chain: &Chain, name: String, address: String) -> Result<State, Failure> {
    let config: ConfigResponse = chain.smart(&address, &QueryMsg::Config {}).await?;
    let holdings = chain.smart(&address, &QueryMsg::Holdings {}).await?;
    Ok(State { ballots: ballots(chain, &address, &config.venue).await?, name, address, config, holdings })
}
