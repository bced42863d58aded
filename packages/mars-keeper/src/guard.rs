//! The guard's decisions, free of I/O so that simulations can make them too.
//!
//! If the oracle overvalues an asset, minting with it is too cheap. If it undervalues the treasury's holdings,
//! exits pay out too much: minting with any other asset and then exiting is profitable, and the reserve pays
//! XMS for a shortfall that does not exist. Redemption pays a dollar of XMS for each USDM, so it also overpays
//! if a coin with a fixed price fails, or if XMS is held down. A failed coin also buys the XMS in its pools.

use std::collections::BTreeMap;

use cosmwasm_std::{Decimal, Uint128};
use mars_math::{bps_of_floor, deviates, value_floor};
use mars_types::oracle::Source;
use mars_types::pause::{GUARDIAN_LIFT, PauseEntry};
use mars_types::swap::PoolResponse;
use mars_types::treasury::{AssetEntry, EXIT_PRICE_MARGIN, Level, Switch};
use mars_types::{Asset, Bps, Price};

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
/// Seconds before its end at which a pause is renewed: a day before the alert `pause_ending`.
const RENEWAL: u64 = 3 * 86_400;
/// A pause that ends sooner may have been lifted. The margin allows for a block time that is a little out of date.
pub(crate) const LAST_HOUR: u64 = GUARDIAN_LIFT + 600;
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
    /// Whether it is the collateral of any debt.
    pub secures_debt: bool,
}

/// A reason to pause a switch of the treasury.
#[derive(Clone, Debug, PartialEq)]
pub struct Danger {
    pub switch: Switch,
    pub why: String,
    /// The coin, if the reason is that it has [`failed`].
    pub failed: Option<Asset>,
}

impl Danger {
    fn new(switch: Switch, why: String) -> Self {
        Self { switch, why, failed: None }
    }
}

/// A pool from which the oracle prices XMS.
#[derive(Clone, Debug)]
pub struct XmsPool {
    pub id: u32,
    /// The assets that buy its XMS.
    pub coins: Vec<Asset>,
}

impl From<&PoolResponse> for XmsPool {
    fn from(pool: &PoolResponse) -> Self {
        Self { id: pool.pool, coins: pool.assets.iter().skip(1).map(|it| it.asset.clone()).collect() }
    }
}

/// A reason to pause the swaps of a pool.
#[derive(Clone, Debug, PartialEq)]
pub struct PoolDanger {
    pub pool: u32,
    pub why: String,
}

/// The dangers that wrong or stale prices cause.
pub fn dangers(observed: &Observation) -> Vec<Danger> {
    let (mut dangers, mut undervalued, mut hidden) = (vec![], vec![], 0u128);
    for FedAsset { name, entry, price, own, secures_debt } in &observed.assets {
        let own = own.map(|own| own.atomics().u128());
        let Some(fault) = fault(entry.level, price, own) else { continue };
        // The pause also stops foreclosure, which delisting does not.
        if entry.listed || *secures_debt {
            dangers.push(Danger::new(Switch::Asset(entry.asset.clone()), format!("{name}: {fault}")));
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
            dangers.push(Danger::new(switch, why));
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
    // Even if it is delisted, because only its pause stops the sale and foreclosures.
    let coin = Switch::Asset(entry.asset.clone());
    let danger = |switch| Danger { switch, why: why.into(), failed: Some(entry.asset.clone()) };
    redeem.into_iter().flatten().chain([coin]).map(danger).collect()
}

/// The ids of the pools of this swap contract in the oracle's source for XMS.
pub fn xms_pool_ids(source: &Source, swap: &str) -> Vec<u32> {
    let ids = source.parts().iter().filter_map(|part| match part {
        Source::Twap { swap: address, pools, .. } if address.as_str() == swap => Some(pools),
        _ => None,
    });
    ids.flatten().copied().collect()
}

/// The pools that sell XMS for a coin that has [`failed`]. No other danger counts: a paused pool leaves XMS without a
/// price, and feeders must not be able to cause that.
pub fn pool_dangers(confirmed: &[Danger], pools: &[XmsPool]) -> Vec<PoolDanger> {
    let exposed = |XmsPool { id, coins }: &XmsPool| {
        let cause =
            confirmed.iter().find(|it| it.failed.as_ref().is_some_and(|coin| coins.contains(coin)))?;
        Some(PoolDanger { pool: *id, why: format!("{}, and it buys XMS in pool {id}", cause.why) })
    };
    pools.iter().filter_map(exposed).collect()
}

/// Whether to pause a switch that is in danger. One block between two pauses is enough for a theft, so they are
/// renewed. A pause in its last hour is not, because the guardian may have lifted it.
pub fn needs_pause<S>(entry: &PauseEntry<S>, now: u64) -> bool {
    let renewable = LAST_HOUR..=RENEWAL;
    let end = entry.state.pause.and_then(|pause| pause.until);
    !entry.paused || end.is_some_and(|end| renewable.contains(&end.saturating_sub(now)))
}

/// The danger that somebody holds XMS down until the daily average follows, and then buys the reserve cheaply.
pub fn xms_fall(twap_30m: Decimal, twap_24h: Decimal) -> Vec<Danger> {
    if twap_30m >= twap_24h.saturating_mul(MIN_XMS_RATIO) {
        return vec![];
    }
    let why =
        format!("XMS averages {twap_30m} USD over half an hour, far below its daily average of {twap_24h}");
    REDEMPTION.into_iter().map(|switch| Danger::new(switch, why.clone())).collect()
}

/// Remembers for how long each switch has been in danger, and each coin has failed.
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
    /// Takes all current dangers, and returns the treasury's pauses to send. See [`unpaused`].
    pub fn pauses(&mut self, dangers: Vec<Danger>, paused: &[Switch], now: u64) -> Vec<Danger> {
        unpaused(self.confirmed(dangers, now), paused)
    }

    /// Takes all current dangers, and returns those that have lasted for [`CONFIRMATION`]. A coin's failure must last
    /// that long by itself, even if its switches were already in danger for another reason.
    pub fn confirmed(&mut self, mut dangers: Vec<Danger>, now: u64) -> Vec<Danger> {
        let elapsed = now.saturating_sub(std::mem::replace(&mut self.last_round, now));
        let failure = |coin: &Asset| format!("failure of {}", coin.key());
        let failures = dangers.iter().filter_map(|danger| danger.failed.as_ref().map(failure));
        let seen: Vec<String> =
            dangers.iter().map(|danger| danger.switch.to_string()).chain(failures).collect();
        for subject in &seen {
            self.suspicions.entry(subject.clone()).or_default();
        }
        for (subject, suspicion) in &mut self.suspicions {
            suspicion.update(seen.contains(subject), elapsed);
        }
        let has_lasted =
            |subject: String| self.suspicions.get(&subject).is_some_and(|it| it.seconds >= CONFIRMATION);
        dangers.retain(|danger| has_lasted(danger.switch.to_string()));
        for danger in &mut dangers {
            danger.failed.take_if(|coin| !has_lasted(failure(coin)));
        }
        dangers
    }
}

/// The first danger of each switch, except for the `paused` ones, for which [`needs_pause`] is false.
pub fn unpaused(dangers: Vec<Danger>, paused: &[Switch]) -> Vec<Danger> {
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
    use cosmwasm_std::Addr;
    use mars_types::PriceBand;
    use mars_types::oracle::PoolRules;
    use mars_types::pause::{GUARDIAN_PAUSE, PauseSwitch};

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
            FedAsset {
                name: name.into(),
                entry,
                price: price([reported; 3], 0),
                own: Some(Decimal::one()),
                secures_debt: false,
            }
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
        assert_eq!(switches(failed(&AssetEntry { listed: false, ..coin }, true, "")), all);
    }

    fn coin(denom: &str) -> AssetEntry {
        let (asset, held) = (Asset::Native(denom.into()), Uint128::one());
        AssetEntry { asset, level: Level::Stable, decimals: 6, cap: held, listed: true, held }
    }

    /// Pool 1 sells XMS for `a`, and pool 2 for `b`.
    fn exposed(dangers: &[Danger]) -> Vec<u32> {
        let pools = [(1, "a"), (2, "b")].map(|(id, denom)| XmsPool { id, coins: vec![coin(denom).asset] });
        pool_dangers(dangers, &pools).iter().map(|danger| danger.pool).collect()
    }

    fn fed_wrongly(age: u64) -> Vec<Danger> {
        let asset = FedAsset {
            secures_debt: false,
            name: "A".into(),
            entry: coin("a"),
            price: price(["1"; 3], age),
            own: Some(usd("0.5")),
        };
        dangers(&Observation { assets: vec![asset], user_owned: Uint128::one(), exit_fee: Bps(5) })
    }

    #[test]
    fn only_a_failed_coin_closes_its_xms_pools() {
        assert_eq!(exposed(&depegged("A", &coin("a"), usd("1"), usd("0.9699"))), [1]);
        assert_eq!(exposed(&failed(&coin("b"), false, "frozen")), [2]);
        assert!(exposed(&failed(&coin("c"), true, "frozen")).is_empty());
        for others in [fed_wrongly(0), fed_wrongly(MAX_SILENCE), xms_fall(usd("0.1"), usd("1"))] {
            assert!(!others.is_empty() && exposed(&others).is_empty(), "{others:?}");
        }
    }

    #[test]
    fn a_failure_needs_its_own_minute_to_close_a_pool() {
        let mut guard = Guard::default();
        let mut round = |has_failed: bool, now| {
            let failure = if has_failed { failed(&coin("a"), false, "frozen") } else { vec![] };
            exposed(&guard.confirmed([fed_wrongly(0), failure].concat(), now))
        };
        let rounds = [(false, 0), (false, 60), (true, 70), (true, 129), (true, 130)];
        assert_eq!(rounds.map(|(has_failed, now)| round(has_failed, now).len()), [0, 0, 0, 0, 1]);
    }

    #[test]
    fn xms_pools_are_those_of_the_networks_swap_contract() {
        let twap = |swap: &str, pools: &[u32]| Source::Twap {
            swap: Addr::unchecked(swap),
            pools: pools.into(),
            rules: PoolRules::default(),
        };
        let sources = vec![twap("other", &[2]), Source::Fixed { price: usd("1") }, twap("ours", &[1, 4])];
        assert_eq!(xms_pool_ids(&Source::Guarded { sources, bound: Bps(500) }, "ours"), [1, 4]);
    }

    #[test]
    fn a_pause_is_renewed_unless_it_is_the_owners_or_was_lifted() {
        let needs = |state: PauseSwitch, now| {
            needs_pause(&PauseEntry { switch: (), state, paused: state.paused(now) }, now)
        };
        let (open, day_11) = (PauseSwitch::default(), 11 * 86_400);
        let paused = open.by_guardian(0, GUARDIAN_PAUSE).unwrap();
        assert!(needs(open, 0));
        assert!(!needs(paused, day_11 - 1));
        assert!(needs(paused, day_11));
        assert!(!needs(open.by_owner(0), day_11));
        let lifted = paused.lifted_by_guardian(100).unwrap();
        assert!(!needs(lifted, 90));
        assert!(needs(lifted, 100 + GUARDIAN_LIFT));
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
                let danger = (now % period < wrong).then(|| Danger::new(Switch::Redeem, String::new()));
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
    fn each_switch_is_paused_once_after_its_own_minute() {
        use mars_types::treasury::SwitchBase::{Mint, Redeem};
        let mut guard = Guard::default();
        let mut pauses = |switches: &[Switch], paused: &[Switch], now| {
            let dangers = switches.iter().map(|switch| Danger::new(switch.clone(), String::new()));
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
