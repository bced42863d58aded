//! Coins of other chains that back USDM.

use mars_client::interchain::ibc::{Client, Hop};
use mars_client::{Error, Result};

use crate::jobs::View;

/// A coin's denom on its origin chain, and the IBC client needed to transfer it back.
pub async fn origin(view: View<'_>, denom: &str) -> Result<(String, Client)> {
    let (base, hop) = last_hop(view, denom).await?;
    Ok((base, view.chain.ibc_client_of(&hop).await?))
}

/// A coin's denom on its origin chain, and the channel over which it arrived.
pub async fn last_hop(view: View<'_>, denom: &str) -> Result<(String, Hop)> {
    let origin = view.chain.ibc_denom(denom).await?;
    let hop = origin.trace.into_iter().next();
    Ok((origin.base, hop.ok_or_else(|| Error::NotFound(format!("{denom} has no IBC path")))?))
}
