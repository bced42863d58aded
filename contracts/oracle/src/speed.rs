//! Rate limiting of feeder price changes (the "speed limit").
//!
//! An anchor price trails the accepted median at a limited rate. It caps the price at which deposits are
//! valued and sets a floor on the price for payouts and liquidations. Colluding feeders therefore need an hour
//! to halve a price, which gives the guardian time to pause it. Withholding reports does not help them, because
//! the anchor only moves towards a published median, and stops when that expires.
//!
//! Liquidations accept a price up to 10% below the anchor. Exits and XMS payouts accept none below it.
//!
//! The anchor is frozen while the price is paused, because exits keep using the last known price.

use cosmwasm_std::{Decimal, Storage};
use mars_math::mul_div_floor;
use mars_types::oracle::{FeederRules, Source};
use mars_types::{Price, PriceBand};

use crate::error::ContractError;
use crate::state::{Feed, FEEDS};

const BPS: u128 = 10_000;
/// Maximum deviation of a price above the anchor price, in basis points.
const MAX_INSTANT_RISE: u128 = 500;
/// Maximum increase of the anchor price per minute, in basis points.
const RISE_PER_MINUTE: u128 = 20;
/// Maximum deviation of a price below the anchor price, in basis points. Downward limits are looser because
/// markets fall faster than they rise, and exits underpay while the anchor lags.
const MAX_INSTANT_FALL: u128 = 1_000;
/// Maximum rate at which the anchor price falls, in basis points per minute.
const FALL_PER_MINUTE: u128 = 100;

impl Feed {
    /// Returns the rate limiter's anchor price at `now`, or `None` if no median has been accepted yet.
    pub fn anchor_at(&self, rules: &FeederRules, now: u64) -> Option<Decimal> {
        let median = self.median?;
        let anchor = self.anchor.unwrap_or(median.price);
        let end = now.min(median.time.saturating_add(rules.max_age));
        let elapsed = u128::from(end.saturating_sub(median.time.max(self.held_until.unwrap_or(0))));
        let minute = BPS * 60;
        let growth_factor = |per_minute: u128| minute.saturating_add(per_minute.saturating_mul(elapsed));
        let highest = scale_price(anchor, growth_factor(RISE_PER_MINUTE), minute);
        let lowest = scale_price(anchor, minute, growth_factor(FALL_PER_MINUTE));
        Some(median.price.min(highest).max(lowest))
    }
}

/// Freezes an asset's anchor until its pause ends. Call this whenever its switch or its source changes.
pub fn sync_pause(
    storage: &mut dyn Storage,
    now: u64,
    key: &str,
    source: &Source,
) -> Result<(), ContractError> {
    let Some((feeders, rules)) = source.feeders() else {
        return Ok(());
    };
    let mut feed = FEEDS.may_load(storage, key)?.unwrap_or_default();
    let pause = mars_access::load_switch(storage, key)?.pause;
    let until = pause.map_or(now, |pause| pause.until.unwrap_or(u64::MAX)).max(now);
    if until != feed.held_until.unwrap_or(now).max(now) {
        feed.quotes.resize(feeders.len(), None);
        feed.anchor = feed.anchor_at(rules, now);
        feed.held_until = Some(until);
        FEEDS.save(storage, key, &feed)?;
    }
    Ok(())
}

/// Applies the speed limit: clamps the median to the allowed range and widens the band to reach that range.
pub fn apply_rate_limit(reported: Price, anchor: Option<Decimal>) -> Price {
    let Some(anchor) = anchor else {
        return reported;
    };
    let ceiling = scale_price(anchor, BPS + MAX_INSTANT_RISE, BPS);
    let floor = scale_price(anchor, BPS - MAX_INSTANT_FALL, BPS);
    Price {
        band: PriceBand { low: reported.band.low.min(ceiling), high: reported.band.high.max(floor) },
        median: reported.median.min(ceiling).max(floor),
        ..reported
    }
}

/// Scales a price, rounding down. Saturates so that an extreme report cannot make later reports fail.
fn scale_price(price: Decimal, numerator: u128, denominator: u128) -> Decimal {
    mul_div_floor(price.atomics().u128(), numerator, denominator).map_or(Decimal::MAX, Decimal::raw)
}
