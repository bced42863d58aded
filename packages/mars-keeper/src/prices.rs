//! Combines the prices of several sources, and decides when to report them.

use mars_math::{deviates, median};

/// Maximum deviation of a source from the median, bp.
const AGREEMENT: u128 = 100;
/// A larger change since the last report must be confirmed by a second round, bp.
const JUMP: u128 = 500;
/// A larger change is reported at once, bp.
pub const MOVE: u128 = 25;
/// Seconds after which a price is reported again.
const INTERVAL: u64 = 30;

/// Returns the median of the sources that are near the median of all, or none if there are fewer than `min`. Prices are
/// in units of 10^-18 US dollars.
pub fn agreed(prices: &[u128], min: usize) -> Option<u128> {
    let middle = median(prices)?;
    let near: Vec<u128> =
        prices.iter().copied().filter(|price| !is_beyond(*price, middle, AGREEMENT)).collect();
    if near.len() < min { None } else { median(&near) }
}

/// The lowest price that most sources do not exceed, whether or not they agree. None if there are fewer than `min`.
pub(crate) fn ceiling(prices: &[u128], min: usize) -> Option<u128> {
    let mut sorted = prices.to_vec();
    sorted.sort_unstable();
    sorted.get(sorted.len() / 2).copied().filter(|_| sorted.len() >= min)
}

/// This feeder's latest report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LastReport {
    pub price: u128,
    /// Seconds since 1970.
    pub time: u64,
}

impl LastReport {
    pub fn is_due(&self, price: u128, now: u64) -> bool {
        now.saturating_sub(self.time) >= INTERVAL || is_beyond(price, self.price, MOVE)
    }
}

/// The price of one asset in this round and in the one before.
#[derive(Clone, Copy, Debug)]
pub struct Quote {
    pub price: u128,
    pub previous: Option<u128>,
}

impl Quote {
    /// Whether a feeder can report the price. After a jump, two rounds must show it; then the full price is reported,
    /// never a step towards it.
    pub fn is_confirmed(&self, reported: Option<LastReport>) -> bool {
        let is_near = |other: u128| !is_beyond(self.price, other, JUMP);
        reported.is_none_or(|last| is_near(last.price)) || self.previous.is_some_and(is_near)
    }
}

pub fn is_beyond(price: u128, reference: u128, bps: u128) -> bool {
    deviates(price, reference, bps).unwrap_or(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sources_must_agree() {
        assert_eq!(agreed(&[1_000, 1_004, 9_999], 2), Some(1_002));
        assert_eq!(agreed(&[1_000, 1_004, 0], 2), Some(1_002));
        assert_eq!(agreed(&[1_000, 1_004, 9_999], 3), None);
        assert_eq!(agreed(&[1_000, 1_100], 1), None, "it is unknown which of the two is right");
        assert_eq!(agreed(&[], 1), None);
    }

    #[test]
    fn a_ceiling_takes_a_majority_but_no_agreement() {
        assert_eq!(ceiling(&[810, 790, 800], 2), Some(800));
        assert_eq!(ceiling(&[1_000, 5], 1), Some(1_000));
        assert_eq!(ceiling(&[800], 2), None);
        assert_eq!(ceiling(&[], 0), None);
    }

    #[test]
    fn a_report_is_due_by_time_or_by_a_quarter_percent() {
        let last = LastReport { price: 10_000, time: 100 };
        let due = |price, now| last.is_due(price, now);
        assert_eq!(
            [due(10_000, 129), due(10_000, 130), due(10_025, 101), due(10_026, 101)],
            [false, true, false, true]
        );
    }

    #[test]
    fn a_jump_must_show_twice() {
        let reported = Some(LastReport { price: 1_000, time: 0 });
        let confirmed = |previous, price| Quote { price, previous }.is_confirmed(reported);
        assert!(confirmed(None, 1_050));
        assert!(!confirmed(None, 1_200), "the first round after a start");
        assert!(!confirmed(Some(1_000), 1_200), "the first round");
        assert!(confirmed(Some(1_200), 1_210), "the second round");
        assert!(!confirmed(Some(1_210), 500), "another jump");
        assert!(Quote { price: 7, previous: None }.is_confirmed(None), "nothing was reported before");
    }
}
