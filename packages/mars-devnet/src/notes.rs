//! What a new user should know about the practice chain, because it differs from the launch.

use mars_client::Error;
use mars_client::network::amount::find_asset;
use mars_client::network::names::{DAO, TREASURY};
use mars_format::figures::span;
use mars_inspect::query::ask;
use mars_inspect::{InspectError, NetworkView};
use mars_types::governance;
use mars_types::treasury::{AssetsResponse, Level, QueryMsg};

/// One line each. A note is left out if it cannot be determined, since a deployment may lack its contracts.
pub async fn notes(view: &NetworkView) -> String {
    let notes = [fees(view), stage(view).await, votes(view).await];
    notes.into_iter().flatten().flatten().map(|note| note + "\n").collect()
}

fn fees(view: &NetworkView) -> Result<Option<String>, InspectError> {
    let prices = view.coins()?.gas_prices()?;
    let symbols = prices.iter().map(|price| {
        Ok(view.resolve(|assets| find_asset(&price.denom, assets).cloned()).map_err(Error::from)?.symbol)
    });
    let symbols: Vec<String> = symbols.collect::<Result<_, InspectError>>()?;
    Ok(symbols.split_first().map(|(first, others)| match others {
        [] => format!("Network fees are paid in {first}."),
        _ => format!("Network fees are paid in {first}, or else in {}.", others.join(" or ")),
    }))
}

async fn votes(view: &NetworkView) -> Result<Option<String>, InspectError> {
    let governance::ConfigResponse { params, .. } =
        ask(view, &view.chain()?, DAO, &governance::QueryMsg::Config {}).await?;
    Ok(Some(format!("A vote of the DAO lasts {}; marsd tx gov --help has an example.", span(params.voting))))
}

async fn stage(view: &NetworkView) -> Result<Option<String>, InspectError> {
    let AssetsResponse { assets } = ask(view, &view.chain()?, TREASURY, &QueryMsg::Assets {}).await?;
    let backing =
        assets.iter().filter(|entry| entry.level != Level::Xms && entry.listed && !entry.cap.is_zero());
    let mut symbols: Vec<String> = backing.map(|entry| view.symbol(&entry.asset)).collect();
    symbols.sort();
    Ok(symbols.split_last().filter(|(_, others)| !others.is_empty()).map(|(last, others)| {
        format!(
            "This chain is in stage 2: {} and {last} mint USDM. Mars launches in stage 1, where only USDC does.",
            others.join(", ")
        )
    }))
}
