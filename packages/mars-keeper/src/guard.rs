//! The guard's decisions, free of I/O so that simulations can make them too.
//!
//! If the oracle overvalues an asset, minting with it is too cheap. If it undervalues the treasury's holdings,
//! exits pay out too much: minting with any other asset and then exiting is profitable, and the reserve pays
//! XMS for a shortfall that does not exist. Redemption pays a dollar of XMS for each USDM, so it also overpays
//! if a coin with a fixed price fails, or if XMS is held down.

use std::collections::BTreeMap;

use cosmwasm_std::{Decimal, Uint128};
use mars_math::{bps_of_floor, deviates, value_floor};
use mars_types::treasury::{AssetEntry, EXIT_PRICE_MARGIN, Level, Switch};
use mars_types::{Bps, Price};

/// Seconds for which a danger must last. Feeders need a moment to follow the market, or to report after a halt.
pub const CONFIRMATION: u64 = 60;
/// Seconds between the guard's rounds.
pub const ROUND: u64 = 10;
/// Seconds without a danger that make up for one with it. If one true report cleared the suspicion, feeders could lie
/// for most of every minute. The oracle's anchor also rises five times as slowly as it falls.
pub(crate) const FADE: u64 = 5;
/// How far the keeper's price of a stablecoin may be from the oracle's median, bp.
pub(crate) const STABLE_TOLERANCE: u128 = 30;
/// Age from which feeders count as silent, seconds.
const MAX_SILENCE: u64 = 1_800;
/// How far exits may undervalue the holdings before redemption is paused, as a share of user-owned USDM.
const MAX_HIDDEN: Bps = Bps(100);
/// A coin has lost its peg below this share of its fixed price.
const MIN_PEG: Decimal = Decimal::percent(97);
/// Redemption is paused when the half-hour average of XMS is below this share of its daily average.
const MIN_XMS_RATIO: Decimal = Decimal::percent(80);
/// The switches that stop redemption. Claims that are already queued obey only `settle`.
const REDEMPTION: [Switch; 2] = [Switch::Redeem, Switch::Settle];

/// What the guard knows about the treasury and the market.
#[derive(Clone, Debug)]
pub struct Observation {
    pub assets: Vec<FedAsset>,
    /// uusdm.
    pub user_owned: Uint128,
    pub exit_fee: Bps,
}

/// An asset of the treasury that feeders price.
#[derive(Clone, Debug)]
pub struct FedAsset {
    pub name: String,
    pub entry: AssetEntry,
    /// From the oracle's `inspect`: the reports before the speed limit, or else the last known price.
    pub price: Price,
    /// From the keeper's own sources, in US dollars.
    pub own: Option<Decimal>,
}

/// A reason to pause a switch of the treasury.
#[derive(Clone, Debug, PartialEq)]
pub struct Danger {
    pub switch: Switch,
    pub why: String,
}

/// The dangers that wrong or stale prices cause.
pub fn dangers(observed: &Observation) -> Vec<Danger> {
    let (mut dangers, mut undervalued, mut hidden) = (vec![], vec![], 0u128);
    for FedAsset { name, entry, price, own } in &observed.assets {
        let own = own.map(|own| own.atomics().u128());
        let Some(fault) = fault(entry.level, price, own) else { continue };
        if entry.listed {
            dangers
                .push(Danger { switch: Switch::Asset(entry.asset.clone()), why: format!("{name}: {fault}") });
        }
        if let Some(value @ 1..) = own.map(|own| hidden_value(entry, price, own)) {
            hidden = hidden.saturating_add(value);
            undervalued.push(name.as_str());
        }
    }
    for (switch, limit, harm) in [
        (Switch::Mint, observed.exit_fee, "minting and then exiting is profitable"),
        (Switch::Redeem, MAX_HIDDEN, "exits can take XMS for a false shortfall"),
        (Switch::Settle, MAX_HIDDEN, "queued claims can take XMS too cheaply"),
    ] {
        if hidden > bps_of_floor(observed.user_owned.u128(), limit.u128()).unwrap_or(0) {
            let why = format!("{harm}, because the oracle undervalues {}", undervalued.join(" and "));
            dangers.push(Danger { switch, why });
        }
    }
    dangers
}

/// The dangers of an asset that the oracle values at `fixed`, and the keeper's own sources at `own`.
pub fn depegged(name: &str, entry: &AssetEntry, fixed: Decimal, own: Decimal) -> Vec<Danger> {
    if own >= fixed.saturating_mul(MIN_PEG) {
        return vec![];
    }
    failed(
        entry,
        true,
        &format!("{name}: its price is fixed at {fixed} USD, but the keeper's sources say {own}"),
    )
}

/// The dangers of an asset that is worth less than the oracle says. At a fixed price, the reserve does not insure it,
/// so the USDM that it already backs must not be redeemed for a dollar of XMS either.
pub fn failed(entry: &AssetEntry, is_fixed: bool, why: &str) -> Vec<Danger> {
    let redeem = (is_fixed && !entry.held.is_zero()).then_some(REDEMPTION);
    let mint = entry.listed.then(|| Switch::Asset(entry.asset.clone()));
    redeem.into_iter().flatten().chain(mint).map(|switch| Danger { switch, why: why.into() }).collect()
}

/// The danger that somebody holds XMS down until the daily average follows, and then buys the reserve cheaply.
pub fn xms_fall(twap_30m: Decimal, twap_24h: Decimal) -> Vec<Danger> {
    if twap_30m >= twap_24h.saturating_mul(MIN_XMS_RATIO) {
        return vec![];
    }
    let why =
        format!("XMS averages {twap_30m} USD over half an hour, far below its daily average of {twap_24h}");
    REDEMPTION.into_iter().map(|switch| Danger { switch, why: why.clone() }).collect()
}

/// Remembers for how long each switch has been in danger.
#[derive(Clone, Debug, Default)]
pub struct Guard {
    suspicions: BTreeMap<String, Suspicion>,
    last_round: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct Suspicion {
    /// Time in danger. Its maximum leaves room for a round without the danger.
    seconds: u64,
    was_seen: bool,
}

impl Suspicion {
    fn update(&mut self, is_seen: bool, elapsed: u64) {
        let in_danger = match (self.was_seen, is_seen) {
            (true, true) => elapsed,
            (true, false) => elapsed.min(ROUND),
            (false, _) => 0,
        };
        let seconds = self.seconds.saturating_add(in_danger).min(CONFIRMATION + ROUND);
        *self =
            Self { seconds: seconds.saturating_sub((elapsed - in_danger).div_ceil(FADE)), was_seen: is_seen };
    }
}

impl Guard {
    /// Takes all current dangers, and returns the pauses to send.
    pub fn pauses(&mut self, dangers: Vec<Danger>, paused: &[Switch], now: u64) -> Vec<Danger> {
        unpaused(self.confirmed(dangers, now), paused)
    }

    /// Takes all current dangers, and returns those that have lasted for [`CONFIRMATION`].
    pub(crate) fn confirmed(&mut self, mut dangers: Vec<Danger>, now: u64) -> Vec<Danger> {
        let elapsed = now.saturating_sub(std::mem::replace(&mut self.last_round, now));
        let seen: Vec<String> = dangers.iter().map(|danger| danger.switch.to_string()).collect();
        for switch in &seen {
            self.suspicions.entry(switch.clone()).or_default();
        }
        for (switch, suspicion) in &mut self.suspicions {
            suspicion.update(seen.contains(switch), elapsed);
        }
        dangers.retain(|it| {
            self.suspicions.get(&it.switch.to_string()).is_some_and(|it| it.seconds >= CONFIRMATION)
        });
        dangers
    }
}

/// The first danger of each switch that is not paused. Pausing again would renew a pause, and so undo the
/// guardian's decision to end it.
pub(crate) fn unpaused(dangers: Vec<Danger>, paused: &[Switch]) -> Vec<Danger> {
    let mut found: Vec<Danger> = vec![];
    for danger in dangers {
        if !paused.contains(&danger.switch) && found.iter().all(|other| other.switch != danger.switch) {
            found.push(danger);
        }
    }
    found
}

/// What is wrong with the oracle's price, if anything.
fn fault(level: Level, price: &Price, own: Option<u128>) -> Option<String> {
    if price.age >= MAX_SILENCE {
        return Some(format!("its feeders have been silent for {} s", price.age));
    }
    let own = own?;
    let (nearest, tolerance) = match level {
        // True reports at the ends of the band protect nothing. Minting and the anchor follow the median, and a false
        // majority can make the other reports invalid within one transaction.
        Level::Stable => (price.median.atomics().u128(), STABLE_TOLERANCE),
        _ => (own.max(price.band.low18()).min(price.band.high18()), EXIT_PRICE_MARGIN.u128()),
    };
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
    use mars_types::{Asset, PriceBand};

    use super::*;

    fn usd(text: &str) -> Decimal {
        text.parse().unwrap()
    }

    fn price([low, median, high]: [&str; 3], age: u64) -> Price {
        Price { band: PriceBand { low: usd(low), high: usd(high) }, median: usd(median), age }
    }

    fn switches(found: Vec<Danger>) -> Vec<Switch> {
        found.into_iter().map(|it| it.switch).collect()
    }

    /// The switches in danger, if each of two stablecoins that are worth $1 backs half of the USDM.
    fn endangered(reported: [&str; 2], exit_fee: Bps) -> Vec<String> {
        let held = Uint128::new(500_000_000);
        let fed = |(name, reported): (&str, &str)| {
            let asset = Asset::Native(name.into());
            let entry =
                AssetEntry { asset, level: Level::Stable, decimals: 6, cap: held, listed: false, held };
            FedAsset { name: name.into(), entry, price: price([reported; 3], 0), own: Some(Decimal::one()) }
        };
        let assets = ["a", "b"].into_iter().zip(reported).map(fed).collect();
        let found = dangers(&Observation { assets, user_owned: held + held, exit_fee });
        found.iter().map(|danger| danger.switch.to_string()).collect()
    }

    #[test]
    fn a_stablecoin_is_compared_with_its_median_alone() {
        let is_wrong = |median, own| {
            fault(Level::Stable, &price(["0.98", median, "1"], 0), Some(usd(own).atomics().u128())).is_some()
        };
        assert!(is_wrong("1", "0.98"), "three feeders are stuck at a dollar");
        assert!(is_wrong("0.98", "1"), "three feeders drag the anchor down");
        assert!(!is_wrong("1", "1"), "two feeders lie");
    }

    #[test]
    fn a_failed_coin_stops_redemption_if_it_backs_usdm_at_a_fixed_price() {
        let (asset, held) = (Asset::Native("uusdc".into()), Uint128::one());
        let all = [Switch::Redeem, Switch::Settle, Switch::Asset(asset.clone())];
        let coin = AssetEntry { asset, level: Level::Stable, decimals: 6, cap: held, listed: true, held };
        assert_eq!(depegged("USDC", &coin, usd("1"), usd("0.97")), []);
        assert_eq!(switches(depegged("USDC", &coin, usd("1"), usd("0.9699"))), all);
        assert_eq!(switches(failed(&coin, false, "")), all[2..]);
        assert_eq!(
            switches(failed(&AssetEntry { held: Uint128::zero(), ..coin.clone() }, true, "")),
            all[2..]
        );
        assert_eq!(switches(failed(&AssetEntry { listed: false, ..coin }, true, "")), all[..2]);
    }

    #[test]
    fn xms_may_fall_by_a_fifth_of_its_daily_average() {
        assert_eq!(xms_fall(usd("0.2"), usd("0.25")), []);
        assert_eq!(switches(xms_fall(usd("0.1999"), usd("0.25"))), [Switch::Redeem, Switch::Settle]);
    }

    #[test]
    fn feeders_cannot_escape_by_telling_the_truth_now_and_then() {
        // The price is wrong for the first seconds of every period.
        let paused_at = |wrong: u64, period: u64| {
            let mut guard = Guard::default();
            (0..360).map(|round| round * ROUND).find(|now| {
                let danger =
                    (now % period < wrong).then(|| Danger { switch: Switch::Redeem, why: String::new() });
                !guard.pauses(danger.into_iter().collect(), &[], *now).is_empty()
            })
        };
        assert_eq!(paused_at(50, 60), Some(80));
        assert_eq!(paused_at(10, 20), Some(160));
        assert_eq!(paused_at(30, 180), None, "honest feeders who lag behind a jump every three minutes");
    }

    #[test]
    fn redemption_is_paused_if_all_holdings_together_are_undervalued_by_over_one_percent() {
        let fee = Bps(5);
        assert!(endangered(["1.1", "0.998"], fee).is_empty());
        assert_eq!(endangered(["0.98", "1"], fee), ["mint"]);
        assert_eq!(endangered(["0.9799", "1"], fee), ["mint", "redeem", "settle"]);
        assert_eq!(endangered(["0.985", "0.985"], fee), ["mint", "redeem", "settle"]);
    }

    #[test]
    fn each_switch_is_paused_once_after_its_own_minute_and_never_renewed() {
        use mars_types::treasury::SwitchBase::{Mint, Redeem};
        let mut guard = Guard::default();
        let mut pauses = |switches: &[Switch], paused: &[Switch], now| {
            let dangers = switches.iter().map(|switch| Danger { switch: switch.clone(), why: String::new() });
            guard.pauses(dangers.collect(), paused, now).into_iter().map(|it| it.switch).collect::<Vec<_>>()
        };
        assert_eq!(pauses(&[Mint, Redeem], &[], 0), []);
        assert_eq!(pauses(&[Mint], &[], 59), []);
        assert_eq!(pauses(&[Mint, Mint, Redeem], &[], 60), [Mint]);
        assert_eq!(pauses(&[Mint, Redeem], &[Mint], 120), [Redeem]);
        assert_eq!(pauses(&[Mint, Redeem], &[Redeem], 130), [Mint], "the danger has outlasted the pause");
    }

    #[test]
    fn own_sources_may_differ_from_the_oracle_by_the_tolerance_of_the_class() {
        let is_wrong = |level, own| {
            fault(level, &price(["0.999", "1", "1.001"], 30), Some(usd(own).atomics().u128())).is_some()
        };
        let stable = ["0.9969", "0.997", "1.003", "1.0031"].map(|own| is_wrong(Level::Stable, own));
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
