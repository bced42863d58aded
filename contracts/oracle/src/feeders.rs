//! Calculates a price from feeder reports.

use cosmwasm_std::{Decimal, Storage, Uint128};
use mars_types::oracle::{AcceptedMedian, FeederRules};
use mars_types::{Asset, Price, PriceBand};

use crate::assessment::Assessment;
use crate::error::ContractError;
use crate::speed;
use crate::state::{Feed, Quote, FEEDS};

/// Gap between accepted medians, in seconds, above which the chain is assumed to have halted.
const HALT_GAP: u64 = 1_800;

/// Aggregates the reports into a price. If too few are fresh, returns the last accepted median with a
/// `NoPrice` failure.
pub fn assess(
    storage: &dyn Storage,
    now: u64,
    asset: &Asset,
    rules: &FeederRules,
) -> Result<Assessment, ContractError> {
    let feed = FEEDS.may_load(storage, &asset.key())?.unwrap_or_default();
    let (last, resumed) = (feed.median, feed.resumed == Some(now));
    let anchor = feed.anchor_at(rules, now);
    let fresh = feed.fresh(rules, now)?;
    if let Some(median) = accepted_median(&fresh, rules) {
        let reported = aggregate_reports(&fresh, now, median);
        let price = speed::apply_rate_limit(reported, anchor);
        return Ok(Assessment { resumed, anchor, reported: Some(reported), ..Assessment::of(price) });
    }
    let failure =
        ContractError::NoPrice { asset: asset.clone(), fresh: fresh.len(), min_fresh: rules.min_fresh };
    let price = last.map(|AcceptedMedian { price, time }| Price {
        band: PriceBand::exact(price),
        median: price,
        age: now.saturating_sub(time),
    });
    let price = price.map(|price| speed::apply_rate_limit(price, anchor));
    Ok(Assessment { price, anchor, failures: vec![failure], ..Assessment::default() })
}

/// The median of the `fresh` reports, or `None` if there are fewer than `min_fresh`.
pub fn accepted_median(fresh: &[Quote], rules: &FeederRules) -> Option<Decimal> {
    if fresh.len() < usize::from(rules.min_fresh) {
        return None;
    }
    let prices: Vec<u128> = fresh.iter().map(|quote| quote.price.atomics().u128()).collect();
    mars_math::median(&prices).map(|median| Decimal::new(Uint128::new(median)))
}

impl Feed {
    /// Stores an accepted median.
    pub fn accept(&mut self, rules: &FeederRules, median: AcceptedMedian) {
        let now = median.time;
        self.anchor = self.anchor_at(rules, now).filter(|anchor| *anchor != median.price);
        self.held_until = self.held_until.filter(|until| *until > now);
        let last = self.median.replace(median).map(|last| last.time);
        if last != Some(now) {
            let gap = last.is_none_or(|last| now.saturating_sub(last) > HALT_GAP);
            self.resumed = gap.then_some(now);
        }
    }

    /// The reports that count: unexpired, and within `deviation` of the median of all unexpired reports.
    pub fn fresh(&self, rules: &FeederRules, now: u64) -> Result<Vec<Quote>, ContractError> {
        let is_unexpired = |quote: &Quote| now.saturating_sub(quote.time) <= rules.max_age;
        let unexpired: Vec<Quote> = self.quotes.iter().flatten().copied().filter(is_unexpired).collect();
        let Some(median) = accepted_median(&unexpired, rules) else {
            return Ok(unexpired);
        };
        let (median, mut fresh) = (median.atomics().u128(), vec![]);
        for quote in unexpired {
            if !mars_math::deviates(quote.price.atomics().u128(), median, rules.deviation.u128())? {
                fresh.push(quote);
            }
        }
        Ok(fresh)
    }
}

/// The price band spanned by `quotes`.
fn aggregate_reports(quotes: &[Quote], now: u64, median: Decimal) -> Price {
    let prices = || quotes.iter().map(|quote| quote.price);
    let oldest = quotes.iter().map(|quote| quote.time).min().unwrap_or(now);
    Price {
        band: PriceBand { low: prices().min().unwrap_or(median), high: prices().max().unwrap_or(median) },
        median,
        age: now.saturating_sub(oldest),
    }
}
