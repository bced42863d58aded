//! The speed limit on prices from feeders.
//!
//! An anchor trails the accepted median at a limited speed. While the reports are far from it, what the
//! protocol receives is valued at no more, and what it pays out at no less, than the anchor allows. So
//! colluding feeders need hours to set a price that is far off, and a guardian has time to pause it. Silence
//! gains them nothing, because the anchor only moves towards a median that they have published.
//!
//! The anchor stands still while the price is paused, because exits go on using the last known price.
//!
//! Liquidations use the reports as they are, so they do not wait in a crash.

use cosmwasm_std::{Decimal, Storage};
use mars_math::mul_div_floor;
use mars_types::{Price, PriceBand};

use crate::error::ContractError;
use crate::state::{Feed, FEEDS};

const BPS: u128 = 10_000;
/// How far a price can be above the anchor, and how fast the anchor rises per minute, in basis points.
const RISE_AT_ONCE: u128 = 500;
const RISE_PER_MINUTE: u128 = 20;
/// The same for falls. Real ones are faster than real rises, and exits pay too little while the anchor lags.
const FALL_AT_ONCE: u128 = 1_000;
const FALL_PER_MINUTE: u128 = 100;

impl Feed {
    /// The anchor at a block time; none before the first median.
    pub fn anchor_at(&self, now: u64) -> Option<Decimal> {
        let median = self.median?;
        let anchor = self.anchor.unwrap_or(median.price);
        let elapsed = u128::from(now.saturating_sub(median.time.max(self.held_until.unwrap_or(0))));
        let minute = BPS * 60;
        let grown = |per_minute: u128| minute.saturating_add(per_minute.saturating_mul(elapsed));
        let highest = scaled(anchor, grown(RISE_PER_MINUTE), minute);
        let lowest = scaled(anchor, minute, grown(FALL_PER_MINUTE));
        Some(median.price.min(highest).max(lowest))
    }
}

/// Call after the switch of an asset has changed. Holds its anchor where it is now until the pause ends.
pub fn follow_switch(storage: &mut dyn Storage, now: u64, key: &str) -> Result<(), ContractError> {
    let Some(mut feed) = FEEDS.may_load(storage, key)? else {
        return Ok(());
    };
    let pause = mars_control::load_switch(storage, key)?.pause;
    feed.anchor = feed.anchor_at(now);
    feed.held_until = Some(pause.map_or(now, |pause| pause.until.unwrap_or(u64::MAX)));
    Ok(FEEDS.save(storage, key, &feed)?)
}

/// Widens the band, and holds back the median, as far as the reports are ahead of the limit.
pub fn limited(reported: Price, anchor: Option<Decimal>) -> Price {
    let Some(anchor) = anchor else {
        return reported;
    };
    let ceiling = scaled(anchor, BPS + RISE_AT_ONCE, BPS);
    let floor = scaled(anchor, BPS - FALL_AT_ONCE, BPS);
    Price {
        band: PriceBand { low: reported.band.low.min(ceiling), high: reported.band.high.max(floor) },
        median: reported.median.min(ceiling).max(floor),
        ..reported
    }
}

/// Rounded down, and saturating, so that an absurd report cannot make later ones fail.
fn scaled(price: Decimal, numerator: u128, denominator: u128) -> Decimal {
    mul_div_floor(price.atomics().u128(), numerator, denominator).map_or(Decimal::MAX, Decimal::raw)
}
