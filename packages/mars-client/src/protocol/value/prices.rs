//! The last reported prices, and how far they can be trusted.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Decimal, Uint128};
use mars_types::oracle::{self, ActionKind, InspectResponse};
use mars_types::{Asset, AssetAmount, AssetUnchecked, RefusalCode};
use serde::{Deserialize, Serialize};

use crate::chain::together;
use crate::trade::token;
use crate::{Error, Mars, Result};

const USDM_DECIMALS: u8 = 6;
/// The anchor trails every small fall, which matters only beyond this ratio.
const MAX_LAG: Decimal = Decimal::percent(101);

/// From the most reliable to the least.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    Current,
    /// The reports moved faster than the speed limit, so the contracts still use another price.
    Held,
    /// The oracle rejects the price, usually because reports are late.
    Stale,
    Paused,
    /// The oracle has no price at all.
    Unknown,
}

impl Status {
    /// Whether there is a price, but the asset may have crashed since.
    pub fn is_outdated(self) -> bool {
        matches!(self, Self::Stale | Self::Paused)
    }
}

/// The last reported price of a whole token, in USD.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LastPrice {
    /// The median report.
    pub usd: Decimal,
    /// The lowest report, which values collateral.
    pub low: Decimal,
    pub decimals: u8,
    /// In seconds.
    pub age: u64,
    pub status: Status,
    /// Whether the oracle assumes this price instead of measuring it. `age` then means nothing.
    #[serde(default)]
    pub fixed: bool,
}

impl LastPrice {
    async fn query(mars: &Mars, asset: &Asset) -> Result<Option<Self>> {
        let (contract, id) = (mars.contract("oracle")?, || asset.clone().into());
        let inspection: InspectResponse =
            match mars.chain().smart(contract, &oracle::QueryMsg::Inspect { asset: id() }).await {
                Err(Error::Rejected(_)) => return Ok(None),
                response => response?,
            };
        let last_median = if hides_reports(&inspection) {
            let feeds = mars.oracle().feeds(id()).await?;
            feeds.last_median.map(|median| median.price)
        } else {
            None
        };
        let decimals = decimals(mars, asset).await?;
        Ok(decimals.and_then(|decimals| Self::of(&inspection, decimals, last_median)))
    }

    /// `last_median` is that of the feeders, if the inspection hides it.
    fn of(inspection: &InspectResponse, decimals: u8, last_median: Option<Decimal>) -> Option<Self> {
        let price = inspection.price?;
        let mint = inspection.verdicts.iter().find(|verdict| verdict.action == ActionKind::Mint);
        let reported = last_median.unwrap_or(price.median);
        let lags = inspection.held.is_some() || inspection.anchor > Some(reported.saturating_mul(MAX_LAG));
        let (usd, status) = match mint.and_then(|verdict| verdict.refusal.as_ref()).map(|it| it.code) {
            // A price may be paused because its reports are false, so they can only lower it.
            Some(RefusalCode::Paused) => (reported.min(price.median), Status::Paused),
            Some(_) => (reported, Status::Stale),
            None if lags => (reported, Status::Held),
            None => (reported, Status::Current),
        };
        let fixed = matches!(inspection.path.as_slice(), [leg] if leg.source == "fixed");
        Some(Self { usd, low: usd.min(price.band.low), decimals, age: price.age, status, fixed })
    }

    /// In µUSD, rounded down.
    pub(super) fn value(&self, amount: Uint128) -> Option<Uint128> {
        let value = amount.checked_multiply_ratio(self.usd.atomics(), scale(self.decimals)?);
        Some(value.unwrap_or(Uint128::MAX))
    }
}

/// Divides base units times the atomics of a price into µUSD.
pub(super) fn scale(decimals: u8) -> Option<u128> {
    10u128.checked_pow(u32::from(decimals).saturating_add(12))
}

/// Whether the oracle shows a frozen or speed-limited price in place of the reports.
fn hides_reports(InspectResponse { price, verdicts, .. }: &InspectResponse) -> bool {
    price.is_some() && verdicts.iter().any(|each| each.action != ActionKind::Redeem && each.refusal.is_some())
}

/// Dollar prices of assets.
#[derive(Debug, Clone, Default)]
pub struct Prices(BTreeMap<Asset, LastPrice>);

impl Prices {
    /// The last reported prices, however old they are. USDM counts as $1.
    pub async fn query(mars: &Mars, assets: &[Asset]) -> Result<Self> {
        let (mut prices, usdm) = (Self::default(), token(mars.network(), "usdm")?);
        let others: BTreeSet<&Asset> = assets.iter().filter(|asset| **asset != usdm).collect();
        let found = together(others.iter().map(|asset| LastPrice::query(mars, asset))).await?;
        prices.0.extend(others.into_iter().zip(found).filter_map(|(asset, it)| Some((asset.clone(), it?))));
        prices.insert(usdm, USDM_DECIMALS, Decimal::one());
        Ok(prices)
    }

    /// Sets the current price of a whole token.
    pub fn insert(&mut self, asset: Asset, decimals: u8, usd: Decimal) {
        self.0.insert(
            asset,
            LastPrice { usd, low: usd, decimals, age: 0, status: Status::Current, fixed: false },
        );
    }

    /// None if the price is unknown.
    pub fn get(&self, asset: &Asset) -> Option<LastPrice> {
        self.0.get(asset).copied()
    }

    pub fn is_fixed(&self, asset: &Asset) -> bool {
        self.get(asset).is_some_and(|price| price.fixed)
    }

    pub fn status(&self, asset: &Asset) -> Status {
        self.get(asset).map_or(Status::Unknown, |price| price.status)
    }

    /// In µUSD, rounded down.
    pub fn value(&self, of: &AssetAmount) -> Option<Uint128> {
        self.get(&of.asset)?.value(of.amount)
    }
}

/// The treasury may have listed an asset after the network file was written.
async fn decimals(mars: &Mars, asset: &Asset) -> Result<Option<u8>> {
    let id = AssetUnchecked::from(asset.clone());
    if let Some(known) = mars.network().assets.iter().find(|known| AssetUnchecked::from(*known) == id) {
        return Ok(known.decimals().try_into().ok());
    }
    let listed = mars.treasury().assets().await?;
    Ok(listed.assets.iter().find(|entry| entry.asset == *asset).map(|entry| entry.decimals))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::vectors::{cases, field};

    impl Prices {
        /// The `prices` of a shared vector, with its `status` and `age`.
        pub(crate) fn of_case(case: &Value) -> Self {
            let listed = field::<BTreeMap<String, (u8, Decimal)>>(case, "prices");
            let prices = listed.into_iter().map(|(denom, (decimals, usd))| {
                let status = field::<Option<_>>(&case["status"], &denom).unwrap_or(Status::Current);
                let age = case["age"][&denom].as_u64().unwrap_or(0);
                (Asset::Native(denom), LastPrice { usd, low: usd, decimals, age, status, fixed: false })
            });
            Self(prices.collect())
        }
    }

    #[test]
    fn shared_vectors() {
        for case in cases("values", "prices") {
            let refused = field::<BTreeMap<String, String>>(&case, "refused");
            let verdicts = refused.iter().map(|(action, code)| {
                json!({"action": action, "refusal": {"code": code, "message": "", "value": "", "limit": ""}})
            });
            let inspection = serde_json::from_value(json!({
                "asset": {"native": "btc"}, "path": case.get("path").unwrap_or(&json!([])),
                "verdicts": Value::from_iter(verdicts),
                "price": case["price"], "held": case["held"], "anchor": case["anchor"],
            }))
            .unwrap();
            let last_median = field::<Option<_>>(&case, "last_median").filter(|_| hides_reports(&inspection));
            let found = LastPrice::of(&inspection, 8, last_median);
            assert_eq!(found.is_some_and(|it| it.fixed), case["fixed"] == true, "{case}");
            assert_eq!(
                json!(found.map(|it| (it.usd, it.low, it.age, it.status))),
                case["expected"],
                "{case}"
            );
        }
    }
}
