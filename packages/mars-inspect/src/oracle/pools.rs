//! Why an asset's pools give no price. The contract also calls a pool shallow while it is new, because its average
//! liquidity starts at zero, and while its quote asset has no price.

use mars_client::{Error, Mars};
use mars_format::figures::span;
use mars_types::Asset;
use mars_types::oracle::Source;
use mars_types::swap::PoolObservation;

use super::reports::sources;

/// The reason for each of the asset's pools. None if the cause may be a lack of liquidity.
pub async fn why_unusable(mars: &Mars, asset: &Asset) -> Result<Option<String>, Error> {
    let sources = sources(mars).await?.sources;
    let mut parts =
        sources.iter().filter(|entry| entry.asset == *asset).flat_map(|entry| entry.source.parts());
    let Some(Source::Twap { pools, rules, .. }) = parts.find(|source| source.is_pooled()) else {
        return Ok(None);
    };
    let observed = mars.swap().observe(pools.clone(), Vec::new()).await?;
    let mut reasons = Vec::new();
    for pool in &observed.pools {
        reasons.push(reason(mars, pool, rules.min_age).await?);
    }
    Ok(reasons.into_iter().collect::<Option<Vec<_>>>().map(|reasons| reasons.join("; ")))
}

async fn reason(mars: &Mars, observed: &PoolObservation, min_age: u64) -> Result<Option<String>, Error> {
    let PoolObservation { pool, age, prices, .. } = observed;
    // An empty pool has no prices.
    let Some(quote) = prices.first().map(|price| &price.quote) else { return Ok(None) };
    if *age < min_age {
        return Ok(Some(format!("pool {pool} is too new: {} old, minimum {}", span(*age), span(min_age))));
    }
    let quoted = mars.oracle().price(quote.clone().into()).await?;
    let quote = mars.symbol(quote);
    Ok(quoted.price.is_none().then(|| format!("pool {pool} quotes it in {quote}, which has no price")))
}
