//! Finds prices that jump and return, free of I/O so that simulations can find them too.
//!
//! Feeders can report a false price, use it, and report the true one again, even within one transaction. The guard
//! samples the oracle's state, so it sees only lies that last.

use std::collections::VecDeque;

use cosmwasm_std::Decimal;
use mars_types::treasury::EXIT_PRICE_MARGIN;

use crate::guard::{CONFIRMATION, STABLE_TOLERANCE};
use crate::prices::is_beyond;

/// How long a spike can last, in seconds. Feeders can backdate a report by two minutes.
const WINDOW: u64 = CONFIRMATION + 120;

/// Three medians in US dollars. The `peak` is far above both others, or far below them.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spike {
    pub before: Decimal,
    pub peak: Decimal,
    pub after: Decimal,
}

/// The recent medians of one asset, each with the time from which it applied.
#[derive(Clone, Debug, Default)]
pub struct Spikes(VecDeque<(u64, Decimal)>);

impl Spikes {
    /// Takes the next median and the time of its report. Returns the spike that it ends.
    pub fn see(&mut self, median: Decimal, time: u64, is_stable: bool) -> Option<Spike> {
        let time = self.0.back().map_or(time, |(last, _)| time.max(*last));
        while self.0.get(1).is_some_and(|(replaced, _)| replaced.saturating_add(WINDOW) < time) {
            self.0.pop_front();
        }
        let spike =
            self.ended_by(median, if is_stable { STABLE_TOLERANCE } else { EXIT_PRICE_MARGIN.u128() });
        if spike.is_some() {
            self.0.clear();
        }
        self.0.push_back((time, median));
        spike
    }

    fn ended_by(&self, after: Decimal, tolerance: u128) -> Option<Spike> {
        let (mut lowest, mut highest) = (Decimal::MAX, Decimal::zero());
        let spikes = self.0.iter().filter_map(|&(_, peak)| {
            (lowest, highest) = (lowest.min(peak), highest.max(peak));
            let before = if peak < after { highest } else { lowest };
            let is_far = |other: Decimal| is_beyond(peak.atomics().u128(), other.atomics().u128(), tolerance);
            (is_far(before) && is_far(after)).then_some(Spike { before, peak, after })
        });
        spikes.max_by_key(|spike| spike.peak.abs_diff(after))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The peaks among these times and medians.
    fn peaks(medians: &[(u64, u128)], is_stable: bool) -> Vec<u128> {
        let mut spikes = Spikes::default();
        let found =
            medians.iter().filter_map(|(time, median)| spikes.see(Decimal::raw(*median), *time, is_stable));
        found.map(|spike| spike.peak.atomics().u128()).collect()
    }

    #[test]
    fn a_price_that_returns_is_found_once() {
        assert_eq!(peaks(&[(0, 1_000), (900, 900), (901, 1_000), (902, 1_000)], false), [900]);
        assert_eq!(peaks(&[(0, 1_000), (30, 1_050), (35, 1_000)], false), [1_050]);
        assert_eq!(peaks(&[(0, 1_000), (30, 996), (35, 1_000)], true), [996]);
    }

    #[test]
    fn small_steps_and_false_times_hide_nothing() {
        assert_eq!(peaks(&[(0, 1_000), (1, 985), (2, 970), (3, 985), (4, 1_000)], false), [970]);
        assert_eq!(peaks(&[(500, 1_000), (1, 900), (680, 1_000)], false), [900]);
    }

    #[test]
    fn markets_may_crash_wobble_and_recover() {
        assert!(peaks(&[(0, 1_000), (5, 800), (10, 810), (15, 500)], false).is_empty());
        assert!(peaks(&[(0, 1_000), (5, 980), (10, 1_000)], false).is_empty());
        assert!(peaks(&[(0, 1_000), (5, 800), (186, 1_000)], false).is_empty());
    }
}
