//! The average prices of the pool that the oracle uses for an asset.

use cosmwasm_std::Decimal;
use mars_client::{Mars, Result};
use mars_types::Asset;
use mars_types::oracle::InspectResponse;

/// Half an hour and a day, in seconds.
const WINDOWS: [u64; 2] = [1_800, 86_400];

/// In US dollars, at the oracle's last price of the pool's other asset.
pub struct Averages {
    pub half_hour: Decimal,
    pub day: Decimal,
}

/// None if the oracle has no pool for the asset. Unlike the oracle's `market`, this does not need the asset's feeders.
pub async fn averages(mars: &Mars, asset: &Asset) -> Result<Option<Averages>> {
    let path = inspect(mars, asset).await?.path;
    let Some(pool) = path.iter().filter(|leg| leg.asset == *asset).find_map(|leg| leg.pool) else {
        return Ok(None);
    };
    let observed = mars.swap().observe(vec![pool], WINDOWS.into()).await?;
    let Some(price) = observed.pools.first().and_then(|pool| pool.prices.first()) else { return Ok(None) };
    let quote = inspect(mars, &price.quote).await?.price;
    let (Some(quote), [half_hour, day]) = (quote, price.twaps.as_slice()) else { return Ok(None) };
    let [half_hour, day] = [half_hour, day].map(|average| average.low.saturating_mul(quote.median));
    Ok(Some(Averages { half_hour, day }))
}

async fn inspect(mars: &Mars, asset: &Asset) -> Result<InspectResponse> {
    mars.oracle().inspect(asset.clone().into()).await
}
