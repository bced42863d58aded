//! What a newcomer should know about the practice chain, because it differs from the launch.

use mars_types::governance;
use mars_types::treasury::{AssetsResponse, Level, QueryMsg};

use crate::context::names::{DAO, TREASURY};
use crate::context::{Context, ask};
use crate::failure::Failure;
use crate::output::figures::span;

/// One line each. A note is left out if it cannot be determined, since a deployment may lack its contracts.
pub async fn notes(context: &Context) -> String {
    let notes = [fees(context), stage(context).await, votes(context).await];
    notes.into_iter().flatten().flatten().map(|note| note + "\n").collect()
}

fn fees(context: &Context) -> Result<Option<String>, Failure> {
    let prices = context.coins()?.gas_prices()?;
    let symbols = prices.iter().map(|price| Ok(context.asset(&price.denom)?.symbol));
    let symbols: Vec<String> = symbols.collect::<Result<_, Failure>>()?;
    Ok(symbols.split_first().map(|(first, others)| match others {
        [] => format!("Network fees are paid in {first}."),
        _ => format!("Network fees are paid in {first}, or else in {}.", others.join(" or ")),
    }))
}

async fn votes(context: &Context) -> Result<Option<String>, Failure> {
    let governance::ConfigResponse { params, .. } =
        ask(context, &context.chain()?, DAO, &governance::QueryMsg::Config {}).await?;
    Ok(Some(format!("A vote of the DAO lasts {}; marsd tx gov --help has an example.", span(params.voting))))
}

async fn stage(context: &Context) -> Result<Option<String>, Failure> {
    let AssetsResponse { assets } = ask(context, &context.chain()?, TREASURY, &QueryMsg::Assets {}).await?;
    let backing =
        assets.iter().filter(|entry| entry.level != Level::Xms && entry.listed && !entry.cap.is_zero());
    let mut symbols: Vec<String> = backing.map(|entry| context.symbol(&entry.asset)).collect();
    symbols.sort();
    Ok(symbols.split_last().filter(|(_, others)| !others.is_empty()).map(|(last, others)| {
        format!(
            "This chain is in stage 2: {} and {last} mint USDM. Mars launches in stage 1, where only USDC does.",
            others.join(", ")
        )
    }))
}
