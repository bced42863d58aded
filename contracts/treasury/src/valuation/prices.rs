use cosmwasm_std::{Addr, Decimal, Deps};
use mars_types::oracle::{Market, Peg, PricesResponse};
use mars_types::{Asset, Price, Refusal, RefusalCode};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;

/// The oracle queries that the treasury uses.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum OracleQuery<'a> {
    Prices { assets: Vec<Asset>, market: Option<Asset> },
    Inspect { asset: &'a Asset },
}

/// An asset's last known price, even if it is no longer usable, and at least its anchor. `None` if the oracle
/// has no price or the query fails.
pub fn last_known(deps: Deps, oracle: &Addr, asset: &Asset) -> Option<Price> {
    #[derive(Deserialize)]
    struct Inspected {
        price: Option<Price>,
        anchor: Option<Decimal>,
    }
    let Inspected { price, anchor } =
        mars_access::query(deps.querier, oracle, &OracleQuery::Inspect { asset }).ok()?;
    Some(price?.at_least(anchor))
}

/// Whether the oracle refuses to price `asset` because the price, or a pool that it comes from, is paused.
pub fn is_paused(deps: Deps, oracle: &Addr, asset: Asset) -> bool {
    let Prices(response) = Prices::query(deps, oracle, vec![asset], None);
    let refusal = response.ok().and_then(|mut response| response.prices.pop()?.refusal);
    refusal.is_some_and(|refusal| refusal.code == RefusalCode::Paused)
}

/// The oracle's response, or the query error.
pub struct Prices(Result<PricesResponse, Refusal>);

impl Prices {
    /// Queries the prices of `assets` and, if given, the market of `xms` in one call.
    ///
    /// If the oracle fails, there are no prices, so callers fail with `no_price`.
    pub fn query(deps: Deps, oracle: &Addr, assets: Vec<Asset>, xms: Option<&Addr>) -> Self {
        let query = OracleQuery::Prices { assets, market: xms.map(|xms| Asset::Cw20(xms.clone())) };
        let failed = |_| Refusal::new(RefusalCode::NoAnswer, "the oracle query failed", "", "");
        Self(mars_access::query(deps.querier, oracle, &query).map_err(failed))
    }

    /// The price of `asset`, or the reason it is unavailable.
    pub fn of(&self, asset: &Asset) -> Result<Price, ContractError> {
        self.extract_entry(asset, |response| {
            let entry = response.prices.iter().find(|entry| entry.asset == *asset)?;
            Some((entry.price, entry.refusal.as_ref()))
        })
    }

    /// The price of `asset`, but at least its anchor, which feeders cannot move within a block.
    pub fn for_exit(&self, asset: &Asset) -> Option<Price> {
        let entry = self.0.as_ref().ok()?.prices.iter().find(|entry| entry.asset == *asset)?;
        Some(entry.price?.at_least(entry.anchor))
    }

    pub fn market(&self) -> Option<Market> {
        self.0.as_ref().ok()?.market.as_ref()?.market
    }

    /// The price at which redemptions value XMS, even while stress holds them back.
    pub fn payout_price(&self) -> Option<Decimal> {
        Some(self.market()?.payout_price())
    }

    /// Whether the oracle returned this error code instead of XMS market data.
    pub fn has_market_error(&self, code: RefusalCode) -> bool {
        let market = self.0.as_ref().ok().and_then(|response| response.market.as_ref());
        let refusal = market.and_then(|market| market.refusal.as_ref());
        refusal.is_some_and(|refusal| refusal.code == code)
    }

    /// The USDM price in its pools, if the market was queried and a pool provides it.
    pub fn peg(&self) -> Option<Peg> {
        self.0.as_ref().ok()?.peg
    }

    /// XMS market data, or the reason it is unavailable.
    pub fn market_of(&self, xms: &Asset) -> Result<Market, ContractError> {
        self.extract_entry(xms, |response| {
            let entry = response.market.as_ref()?;
            Some((entry.market, entry.refusal.as_ref()))
        })
    }

    fn extract_entry<T>(
        &self,
        asset: &Asset,
        find: impl FnOnce(&PricesResponse) -> Option<(Option<T>, Option<&Refusal>)>,
    ) -> Result<T, ContractError> {
        let (response, refusal) = match &self.0 {
            Ok(response) => find(response).unwrap_or_default(),
            Err(refusal) => (None, Some(refusal)),
        };
        response.ok_or_else(|| {
            let missing = || Refusal::new(RefusalCode::NoPrice, "the oracle returned no price", 0, 1);
            ContractError::no_price(asset, &refusal.cloned().unwrap_or_else(missing))
        })
    }
}
