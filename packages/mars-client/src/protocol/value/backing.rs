//! What backs USDM, at the last reported prices. The treasury's `Solvency` counts an asset without a current price as 0.

use cosmwasm_std::Uint128;
use futures_util::try_join;
use mars_types::treasury::{
    AssetEntry, AssetsResponse, Level, PositionEntry, PositionKind, PositionsResponse, SolvencyResponse,
};
use mars_types::{Asset, Bps};
use serde::Serialize;

use super::{Prices, Status};
use crate::trade::token;
use crate::{Mars, Result};

/// One of the treasury's assets, including its share of pools.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Holding {
    pub asset: Asset,
    pub level: Level,
    pub amount: Uint128,
    /// In µUSD. None without a price.
    pub value: Option<Uint128>,
    pub status: Status,
    /// Of the price, in seconds.
    pub age: u64,
    /// Whether the oracle assumes the price instead of measuring it.
    pub fixed: bool,
}

#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Reserves {
    /// The assets other than XMS.
    pub holdings: Vec<Holding>,
    /// The uusdm that they back: the supply without the treasury's share of pools.
    pub owed: Uint128,
    /// In µUSD, of the holdings that have a price. None if none has.
    pub value: Option<Uint128>,
    /// The assets that `value` leaves out.
    pub unpriced: Vec<Asset>,
    /// `value` ÷ `owed` in basis points, rounded down. None if a price is unknown or nothing is owed.
    pub coverage: Option<Uint128>,
    /// Of the least reliable price.
    pub status: Status,
    /// Of the oldest price, in seconds.
    pub age: u64,
}

impl Reserves {
    /// Both at the same block.
    pub async fn with_solvency(mars: &Mars) -> Result<(SolvencyResponse, Self)> {
        let mars = &mars.pinned().await?;
        let treasury = mars.treasury();
        let (solvency, AssetsResponse { assets }, PositionsResponse { positions, .. }) =
            try_join!(treasury.solvency(), treasury.assets(), treasury.positions())?;
        let held: Vec<_> = held(&assets, &positions).map(|(entry, _)| entry.asset.clone()).collect();
        let prices = Prices::query(mars, &held).await?;
        let owed = solvency.usdm_supply.saturating_sub(pooled(&token(mars.network(), "usdm")?, &positions));
        Ok((solvency, Self::of(&prices, &assets, &positions, owed)))
    }

    fn of(prices: &Prices, assets: &[AssetEntry], positions: &[PositionEntry], owed: Uint128) -> Self {
        let holding = |(AssetEntry { asset, level, .. }, amount): (&AssetEntry, Uint128)| Holding {
            asset: asset.clone(),
            level: *level,
            amount,
            value: prices.get(asset).and_then(|price| price.value(amount)),
            status: prices.status(asset),
            age: prices.get(asset).map_or(0, |price| price.age),
            fixed: prices.is_fixed(asset),
        };
        let holdings: Vec<_> = held(assets, positions).map(holding).collect();
        let unpriced: Vec<_> =
            holdings.iter().filter(|each| each.value.is_none()).map(|each| each.asset.clone()).collect();
        let sum = holdings.iter().filter_map(|each| each.value).reduce(Uint128::saturating_add);
        let whole = unpriced.is_empty().then(|| sum.unwrap_or_default());
        Self {
            owed,
            value: whole.or(sum),
            unpriced,
            coverage: whole.and_then(|value| value.checked_multiply_ratio(Bps::ONE.u128(), owed).ok()),
            status: holdings.iter().map(|each| each.status).max().unwrap_or(Status::Current),
            age: holdings.iter().map(|each| each.age).max().unwrap_or(0),
            holdings,
        }
    }
}

/// The external assets of which the treasury has any, with their amounts.
fn held<'a>(
    assets: &'a [AssetEntry],
    positions: &[PositionEntry],
) -> impl Iterator<Item = (&'a AssetEntry, Uint128)> {
    // Assets paired with XMS back USDM only once their position is being closed.
    let backing =
        positions.iter().filter(|it| it.position.kind != PositionKind::Xms || it.position.exit_only);
    assets
        .iter()
        .map(move |entry| (entry, entry.held.saturating_add(pooled(&entry.asset, backing.clone()))))
        .filter(|(entry, amount)| entry.level != Level::Xms && !amount.is_zero())
}

fn pooled<'a>(asset: &Asset, positions: impl IntoIterator<Item = &'a PositionEntry>) -> Uint128 {
    let shares = positions.into_iter().flat_map(|entry| entry.position.assets.iter().zip(&entry.fair));
    shares
        .filter(|(each, _)| *each == asset)
        .fold(Uint128::zero(), |sum, (_, fair)| sum.saturating_add(*fair))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};

    use super::*;
    use crate::vectors::{cases, field};

    fn asset((denom, level, held): (String, Level, Uint128)) -> AssetEntry {
        AssetEntry { asset: Asset::Native(denom), level, decimals: 6, cap: held, listed: true, held }
    }

    fn position((kind, exit_only, denoms, fair): (Value, bool, [String; 2], Value)) -> PositionEntry {
        let position = json!({
            "kind": kind, "exit_only": exit_only, "assets": denoms.map(Asset::Native), "swap": "", "pool": 1,
            "lp_token": "", "decimals": [], "cap": "0", "lp": "0", "minted": "0", "cost": [],
        });
        from_value(json!({"position": position, "fair": fair})).unwrap()
    }

    #[test]
    fn shared_vectors() {
        for case in cases("values", "backing") {
            let assets: Vec<_> = field::<Vec<_>>(&case, "assets").into_iter().map(asset).collect();
            let positions: Vec<_> = field::<Vec<_>>(&case, "positions").into_iter().map(position).collect();
            let owed = field::<Uint128>(&case, "supply") - pooled(&Asset::Native("usdm".into()), &positions);
            let it = Reserves::of(&Prices::of_case(&case), &assets, &positions, owed);
            assert_eq!(json!((it.value, it.coverage, it.status, it.age)), case["expected"], "{case}");
        }
    }
}
