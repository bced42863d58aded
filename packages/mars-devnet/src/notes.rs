//! What a new user should know about the practice chain, because it differs from the launch.

use mars_client::network::amount::find_asset;
use mars_client::{Error, Mars};
use mars_format::figures::span;
use mars_types::governance;
use mars_types::treasury::{AssetsResponse, Level};

/// One line each. A note is left out if it cannot be determined, since a deployment may lack its contracts.
pub async fn notes(mars: &Mars) -> String {
    let notes = [fees(mars), stage(mars).await, votes(mars).await];
    notes.into_iter().flatten().flatten().map(|note| note + "\n").collect()
}

fn fees(mars: &Mars) -> Result<Option<String>, Error> {
    let prices = mars.coins().gas_prices()?;
    let symbols = prices.iter().map(|price| {
        Ok(mars.resolve(|assets| find_asset(&price.denom, assets).cloned()).map_err(Error::from)?.symbol)
    });
    let symbols: Vec<String> = symbols.collect::<Result<_, Error>>()?;
    Ok(symbols.split_first().map(|(first, others)| match others {
        [] => format!("Network fees are paid in {first}."),
        _ => format!("Network fees are paid in {first}, or else in {}.", others.join(" or ")),
    }))
}

async fn votes(mars: &Mars) -> Result<Option<String>, Error> {
    let governance::ConfigResponse { params, .. } = mars.governance().config().await?;
    Ok(Some(format!("A vote of the DAO lasts {}; marsd tx gov --help has an example.", span(params.voting))))
}

async fn stage(mars: &Mars) -> Result<Option<String>, Error> {
    let AssetsResponse { assets } = mars.treasury().assets().await?;
    let backing =
        assets.iter().filter(|entry| entry.level != Level::Xms && entry.listed && !entry.cap.is_zero());
    let mut symbols: Vec<String> = backing.map(|entry| mars.symbol(&entry.asset)).collect();
    symbols.sort();
    Ok(symbols.split_last().filter(|(_, others)| !others.is_empty()).map(|(last, others)| {
        format!(
            "This chain is in stage 2: {} and {last} mint USDM. Mars launches in stage 1, where only USDC does.",
            others.join(", ")
        )
    }))
}
