//! Shows what delegators have staked, and how they vote.

use mars_client::io::json::json_of;
use mars_client::protocol::delegator::Ballot;
use mars_types::delegator::{
    ChainVote, ConfigResponse, DecisionsResponse, Delegation, HoldingsResponse, Venue,
};
use serde::Serialize;
use serde_json::json;

use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::{fields, list};

#[derive(Serialize)]
pub struct State {
    pub name: String,
    pub address: String,
    pub config: ConfigResponse,
    pub holdings: HoldingsResponse,
    pub ballots: Vec<Ballot>,
}

pub fn overview(context: &Context, states: &[State]) -> Outcome {
    let rows = states.iter().map(|State { name, config, holdings, ballots, .. }| {
        let staked = context.show_amount(&config.asset, holdings.staked);
        let missing = ballots.iter().filter(|ballot| ballot.option.is_some() && !ballot.counted).count();
        [name.clone(), venue(&config.venue), staked, missing.to_string()]
    });
    let table = list(&["delegator", "venue", ">staked", ">votes to cast"], rows);
    Ok(Output::new(json!({"delegators": json_of(&states)?}), table))
}

pub fn details(context: &Context, state: &State) -> Outcome {
    let State { address, config, holdings, ballots, .. } = state;
    let amount = |units| context.show_amount(&config.asset, units);
    let mut rows = vec![
        ("address", address.clone()),
        ("venue", venue(&config.venue)),
        ("home", context.name(config.home.as_str())),
        ("staked", amount(holdings.staked)),
        ("returning", amount(holdings.returning)),
        ("claimable", amount(holdings.claimable)),
        ("idle", amount(holdings.idle)),
    ];
    for Delegation { validator, amount: staked, rewards } in &holdings.delegations {
        rows.push(("delegation", format!("{} with {validator}", amount(*staked))));
        rows.extend(
            rewards.iter().map(|coin| ("reward", context.show_coin(&coin.denom, &coin.amount.to_string()))),
        );
    }
    rows.extend(ballots.iter().map(|ballot| {
        ("open proposal", format!("{}: {}, {}", ballot.proposal, option(ballot.option), cast(ballot.counted)))
    }));
    Ok(Output::new(json_of(state)?, fields(rows)))
}

pub fn decisions(response: &DecisionsResponse) -> Outcome {
    let rows = response.decisions.iter();
    let rows =
        rows.map(|entry| [entry.proposal.to_string(), option(entry.option).into(), cast(entry.cast).into()]);
    Ok(Output::new(json_of(response)?, list(&[">proposal", "decision", "vote"], rows)))
}

fn venue(venue: &Venue) -> String {
    match venue {
        Venue::Chain {} => "the chain".into(),
        Venue::Contract { proposals, .. } => proposals.to_string(),
    }
}

fn option(option: Option<ChainVote>) -> &'static str {
    match option {
        Some(ChainVote::Yes) => "yes",
        Some(ChainVote::No) => "no",
        Some(ChainVote::Abstain) => "abstain",
        Some(ChainVote::NoWithVeto) => "no with veto",
        None => "undecided",
    }
}

fn cast(is_cast: bool) -> &'static str {
    if is_cast { "cast" } else { "not cast" }
}
