//! Why an asset's pools give no price. The contract also calls a pool shallow while it is new, because its average
//! liquidity starts at zero, and while its quote asset has no price.

use mars_client::chain::Chain;
use mars_client::network::names::{ORACLE, SWAP};
use mars_format::figures::span;
use mars_types::Asset;
use mars_types::oracle::{self, PriceResponse, Source};
use mars_types::swap::{self, ObserveResponse, PoolObservation};

use super::reports::sources;
use crate::query::ask;
use crate::{InspectError, NetworkView};

/// The reason for each of the asset's pools. None if the cause may be a lack of liquidity.
pub async fn why_unusable(
    view: &NetworkView,
    chain: &Chain,
    asset: &Asset,
) -> Result<Option<String>, InspectError> {
    let sources = sources(view, chain).await?.sources;
    let mut parts =
        sources.iter().filter(|entry| entry.asset == *asset).flat_map(|entry| entry.source.parts());
    let Some(Source::Twap { pools, rules, .. }) = parts.find(|source| source.is_pooled()) else {
        return Ok(None);
    };
    let query = swap::QueryMsg::Observe { pools: pools.clone(), windows: Vec::new() };
    let observed: ObserveResponse = ask(view, chain, SWAP, &query).await?;
    let mut reasons = Vec::new();
    for pool in &observed.pools {
        reasons.push(reason(view, chain, pool, rules.min_age).await?);
    }
    Ok(reasons.into_iter().collect::<Option<Vec<_>>>().map(|reasons| reasons.join("; ")))
}

async fn reason(
    view: &NetworkView,
    chain: &Chain,
    observed: &PoolObservation,
    min_age: u64,
) -> Result<Option<String>, InspectError> {
    let PoolObservation { pool, age, prices, .. } = observed;
    // An empty pool has no prices.
    let Some(quote) = prices.first().map(|price| &price.quote) else { return Ok(None) };
    if *age < min_age {
        return Ok(Some(format!("pool {pool} is too new: {} old, minimum {}", span(*age), span(min_age))));
    }
    let query = oracle::QueryMsg::Price { asset: quote.clone().into() };
    let quoted: PriceResponse = ask(view, chain, ORACLE, &query).await?;
    let quote = view.symbol(quote);
    Ok(quoted.price.is_none().then(|| format!("pool {pool} quotes it in {quote}, which has no price")))
}
