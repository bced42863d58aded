//! Coverage at median prices. The treasury's own figure uses the lowest report, which one feeder can lower by 2%.

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::trade::Prices;
use mars_types::AssetAmount;
use mars_types::oracle::{self, PricesResponse};
use mars_types::treasury::{AssetsResponse, Level, QueryMsg, SolvencyResponse};

use crate::context::names::{ORACLE, TREASURY};
use crate::context::{Context, ask};
use crate::failure::Failure;

/// In basis points; none if it is unknown or makes no difference. Assets in pools stay at their low price.
pub async fn at_median(
    context: &Context,
    chain: &Chain,
    solvency: &SolvencyResponse,
) -> Result<Option<Uint128>, Failure> {
    let SolvencyResponse { coverage, external_low, external_high, .. } = *solvency;
    let Some(coverage) = coverage.filter(|_| solvency.unpriced.is_empty() && external_low < external_high)
    else {
        return Ok(None);
    };
    let AssetsResponse { mut assets } = ask(context, chain, TREASURY, &QueryMsg::Assets {}).await?;
    assets.retain(|entry| entry.level != Level::Xms);
    let ids = assets.iter().map(|entry| entry.asset.clone().into()).collect();
    let PricesResponse { prices, .. } =
        ask(context, chain, ORACLE, &oracle::QueryMsg::Prices { assets: ids, market: None }).await?;
    let (mut spreads, mut value) = (Prices::default(), external_low);
    for (entry, response) in assets.into_iter().zip(prices) {
        let Some(price) = response.price else { continue };
        spreads.insert(entry.asset.clone(), entry.decimals, price.median.saturating_sub(price.band.low));
        let holding = AssetAmount { asset: entry.asset, amount: entry.held };
        value = value.saturating_add(spreads.value(&holding).unwrap_or_default());
    }
    Ok(coverage.checked_multiply_ratio(value, external_low).ok().filter(|median| *median != coverage))
}
