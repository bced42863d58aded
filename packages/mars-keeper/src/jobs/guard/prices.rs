//! Detects wrong or stale oracle prices.
//!
//! If the oracle overvalues an asset, minting with it is too cheap. If it undervalues an asset that the
//! treasury holds, exits pay out too much of it, so minting with any other asset and then exiting is
//! profitable.

use cosmwasm_std::Decimal;
use mars_client::Result;
use mars_math::{bps_of_floor, deviates, value_floor};
use mars_types::oracle::{InspectResponse, QueryMsg as OracleQuery};
use mars_types::treasury::{
    AssetEntry, AssetsResponse, EXIT_PRICE_MARGIN, ExitWindowResponse, Level, QueryMsg, SolvencyResponse,
};
use mars_types::{Asset, Price};

use super::Danger;
use crate::feed;
use crate::jobs::View;

/// How far the keeper's price of a stablecoin may be outside of the oracle's band, bp.
const STABLE_TOLERANCE: u128 = 30;
/// Age from which feeders count as silent, seconds. After a jump of the price, the oracle makes honest feeders
/// wait for ten minutes.
const MAX_SILENCE: u64 = 1_800;

/// Reasons to pause minting, for each treasury asset.
pub async fn dangers(view: View<'_>, own: &[(Asset, u128)]) -> Result<Vec<Result<Vec<Danger>>>> {
    let assets: AssetsResponse = view.ask("treasury", &QueryMsg::Assets {}).await?;
    let sources = feed::sources(view).await?.sources;
    let mut parts = vec![];
    for entry in &assets.assets {
        let own = own.iter().find(|(asset, _)| *asset == entry.asset).map(|(_, price)| *price);
        let is_fed = sources.iter().any(|of| of.asset == entry.asset && of.source.feeders().is_some());
        // The averages of a pool alone lag behind the market by design.
        if is_fed {
            parts.push(of_asset(view, entry, own).await);
        }
    }
    Ok(parts)
}

async fn of_asset(view: View<'_>, entry: &AssetEntry, own: Option<u128>) -> Result<Vec<Danger>> {
    // Unlike `Price`, this has the last price of feeders who are silent.
    let query = OracleQuery::Inspect { asset: entry.asset.clone().into() };
    let Some(price) = view.ask::<InspectResponse>("oracle", &query).await?.price else { return Ok(vec![]) };
    let Some(fault) = fault(entry.level, &price, own) else { return Ok(vec![]) };
    let name = view.symbol(&entry.asset);
    let mut dangers = vec![];
    if entry.listed {
        dangers.push(Danger { asset: Some(entry.asset.clone()), why: format!("{name}: {fault}") });
    }
    let hidden = own.map_or(0, |own| hidden_value(entry, &price, own));
    if hidden > 0 {
        let solvency: SolvencyResponse = view.ask("treasury", &QueryMsg::Solvency {}).await?;
        // The treasury of 0.1.0 has no exits.
        let window = view.ask_if_known("treasury", &QueryMsg::ExitWindow {}).await?;
        let Some(ExitWindowResponse { fee, .. }) = window else { return Ok(dangers) };
        // An exit pays its share of the hidden value, and its share of these fees.
        if hidden > bps_of_floor(solvency.user_owned.u128(), fee.u128()).unwrap_or(0) {
            let why =
                format!("minting and then exiting is profitable, because the oracle undervalues {name}");
            dangers.push(Danger { asset: None, why });
        }
    }
    Ok(dangers)
}

/// What is wrong with the oracle's price, if anything.
fn fault(level: Level, price: &Price, own: Option<u128>) -> Option<String> {
    if price.age >= MAX_SILENCE {
        return Some(format!("its feeders have been silent for {} s", price.age));
    }
    let own = own?;
    let nearest = own.max(price.band.low18()).min(price.band.high18());
    let tolerance = if level == Level::Stable { STABLE_TOLERANCE } else { EXIT_PRICE_MARGIN.u128() };
    deviates(own, nearest, tolerance).unwrap_or(true).then(|| {
        format!("the oracle says {} USD, the keeper's sources {}", price.median, Decimal::new(own.into()))
    })
}

/// The amount by which exits undervalue the treasury's holding, in µUSD.
fn hidden_value(entry: &AssetEntry, price: &Price, own: u128) -> u128 {
    let median = price.median.atomics().u128();
    let assumed = match entry.level {
        // It is not an external asset.
        Level::Xms => return 0,
        Level::Stable => median,
        Level::Gold | Level::LayerOne | Level::DeFi => {
            let margin = bps_of_floor(median, EXIT_PRICE_MARGIN.u128()).unwrap_or(0);
            median.saturating_add(margin).max(price.band.high18())
        }
    };
    value_floor(entry.held.u128(), own.saturating_sub(assumed), entry.decimals).unwrap_or(u128::MAX)
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Uint128;
    use mars_types::PriceBand;

    use super::*;

    fn usd(text: &str) -> Decimal {
        text.parse().unwrap()
    }

    fn price([low, median, high]: [&str; 3], age: u64) -> Price {
        Price { band: PriceBand { low: usd(low), high: usd(high) }, median: usd(median), age }
    }

    #[test]
    fn own_sources_may_differ_from_the_band_by_the_tolerance_of_the_class() {
        let is_wrong = |level, own| {
            fault(level, &price(["0.999", "1", "1.001"], 30), Some(usd(own).atomics().u128())).is_some()
        };
        let stable = ["0.996", "0.9961", "1.004", "1.0041"].map(|own| is_wrong(Level::Stable, own));
        let gold = ["0.979", "0.9791", "1.021", "1.0211"].map(|own| is_wrong(Level::Gold, own));
        assert_eq!([stable, gold], [[true, false, false, true]; 2]);
    }

    #[test]
    fn feeders_are_silent_after_half_an_hour_even_without_own_sources() {
        let fault = |age| fault(Level::Gold, &price(["1"; 3], age), None);
        assert_eq!(fault(1_799), None);
        assert_eq!(fault(1_800).unwrap(), "its feeders have been silent for 1800 s");
    }

    #[test]
    fn value_is_hidden_only_above_the_margin_of_the_exit() {
        let hidden = |level, own| {
            let (asset, held) = (Asset::Native("sats".into()), Uint128::new(200_000_000));
            let entry = AssetEntry { asset, level, decimals: 8, cap: held, listed: true, held };
            hidden_value(&entry, &price(["60000"; 3], 0), usd(own).atomics().u128())
        };
        assert_eq!(["50000", "61200", "63000"].map(|own| hidden(Level::Gold, own)), [0, 0, 3_600_000_000]);
        assert_eq!(hidden(Level::Xms, "63000"), 0);
    }
}
