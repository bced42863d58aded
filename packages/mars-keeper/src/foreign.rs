//! Coins of other chains that back USDM.

use mars_client::interchain::ibc::{Client, Hop};
use mars_client::{Error, Result};

use crate::tick::Tick;

/// A coin's denom on its origin chain, and the IBC client needed to transfer it back.
pub async fn origin(tick: Tick<'_>, denom: &str) -> Result<(String, Client)> {
    let (base, hop) = last_hop(tick, denom).await?;
    Ok((base, tick.chain().ibc_client_of(&hop).await?))
}

/// A coin's denom on its origin chain, and the channel over which it arrived.
pub async fn last_hop(tick: Tick<'_>, denom: &str) -> Result<(String, Hop)> {
    let origin = tick.chain().ibc_denom(denom).await?;
    let hop = origin.trace.into_iter().next();
    Ok((origin.base, hop.ok_or_else(|| Error::NotFound(format!("{denom} has no IBC path")))?))
}
