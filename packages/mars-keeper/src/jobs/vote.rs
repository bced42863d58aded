//! Casts the votes of delegators. Where the bond has not voted, validators vote with its stake.

use mars_client::Result;
use mars_client::contracts::delegator::{self, Ballot, Delegator};
use mars_types::delegator::{ConfigResponse, ExecuteMsg, QueryMsg};

use super::{Call, View, for_each_delegator};

pub async fn due(view: View<'_>) -> Result<Vec<Call>> {
    for_each_delegator(view, async |delegator| missing(view, delegator).await).await
}

async fn missing(view: View<'_>, Delegator { name, address, .. }: &Delegator) -> Result<Vec<Call>> {
    let config: ConfigResponse = view.chain.smart(address, &QueryMsg::Config {}).await?;
    let ballots = delegator::ballots(view.chain, address, &config.venue).await?;
    let vote = |Ballot { proposal, .. }| {
        Call::at(
            address,
            &ExecuteMsg::Vote { proposal },
            format!("{name} has not voted on proposal {proposal}"),
        )
    };
    ballots.into_iter().filter(|ballot| ballot.option.is_some() && !ballot.counted).map(vote).collect()
}
