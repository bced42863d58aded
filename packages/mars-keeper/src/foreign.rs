//! Coins of other chains that back USDM.

use mars_client::ibc::Client;
use mars_client::{Error, Result};
use mars_types::Asset;
use mars_types::treasury::{AssetsResponse, QueryMsg};

use crate::jobs::View;

/// The `ibc/…` denoms that the treasury accepts.
pub async fn denoms(view: View<'_>) -> Result<Vec<String>> {
    let assets: AssetsResponse = view.ask("treasury", &QueryMsg::Assets {}).await?;
    let listed = assets.assets.into_iter().filter(|entry| entry.listed);
    let foreign = listed.filter_map(|entry| match entry.asset {
        Asset::Native(denom) if denom.starts_with("ibc/") => Some(denom),
        _ => None,
    });
    Ok(foreign.collect())
}

/// A coin's denom on its origin chain, and the IBC client needed to transfer it back.
pub async fn origin(view: View<'_>, denom: &str) -> Result<(String, Client)> {
    let origin = view.chain.ibc_denom(denom).await?;
    let hop = origin.trace.first().ok_or_else(|| Error::NotFound(format!("{denom} has no IBC path")))?;
    let client = view.chain.ibc_client_of(hop).await?;
    Ok((origin.base, client))
}
