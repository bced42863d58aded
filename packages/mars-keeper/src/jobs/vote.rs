//! Casts the votes of delegators. Where the bond has not voted, validators vote with its stake.

use mars_client::Result;
use mars_client::protocol::delegator::{self, Ballot, Delegator};
use mars_types::delegator::{ConfigResponse, ExecuteMsg, QueryMsg};

use super::for_each_delegator;
use crate::tick::{Call, Tick};

pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    for_each_delegator(tick, async |delegator| missing(tick, delegator).await).await
}

async fn missing(tick: Tick<'_>, Delegator { name, address, .. }: &Delegator) -> Result<Vec<Call>> {
    let config: ConfigResponse = tick.chain().smart(address, &QueryMsg::Config {}).await?;
    let ballots = delegator::ballots(tick.chain(), address, &config.venue).await?;
    let vote = |Ballot { proposal, .. }| {
        tick.call_at(
            address,
            &ExecuteMsg::Vote { proposal },
            format!("{name} has not voted on proposal {proposal}"),
        )
    };
    ballots.into_iter().filter(|ballot| ballot.option.is_some() && !ballot.counted).map(vote).collect()
}
