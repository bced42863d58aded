//! The time of blocks.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

/// The source of block times.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClockSource {
    /// The computer's clock.
    System,
    /// Each block is this long after the previous one, so that the same transactions always give the same
    /// chain.
    Steps(Duration),
}

/// Determines the time of the next block.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Clock {
    pub source: ClockSource,
    /// The developer's offset from the source, in nanoseconds. Negative if the chain is behind.
    pub ahead: i64,
    /// An explicit time for the next block only.
    pub next: Option<u64>,
    /// When the latest block became the latest one.
    pub since: Instant,
}

/// The maximum block time, in nanoseconds since 1970: 2262-01-01T00:00:00Z. Clients that use signed 64-bit
/// nanoseconds support times up to April 2262.
pub const MAX_TIME: u64 = 9_214_646_400_000_000_000;

pub(crate) fn nanos(duration: Duration) -> u64 {
    u64::try_from(duration.as_nanos()).unwrap_or(u64::MAX)
}

pub(crate) fn system_time() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, nanos)
}

/// The offset of `time` from the computer's clock.
fn ahead_of_system(time: u64) -> i64 {
    i64::try_from(i128::from(time) - i128::from(system_time())).unwrap_or(i64::MAX)
}

impl Clock {
    pub fn new(source: ClockSource) -> Self {
        Self { source, ahead: 0, next: None, since: Instant::now() }
    }

    /// Continues from a new latest block, after producing one or reverting the chain.
    pub fn go_on(&mut self) {
        self.since = Instant::now();
    }

    /// Updates the clock after a block was produced.
    pub fn tick(&mut self) {
        self.next = None;
        if self.source != ClockSource::System {
            self.ahead = 0;
        }
        self.go_on();
    }

    /// The time of a block produced now, after a block at `last`. It is always later than `last`. If the
    /// source is behind, time continues from `last`.
    pub fn next_time(&self, last: u64) -> u64 {
        self.next_time_in(Duration::ZERO, last)
    }

    /// Like [`Clock::next_time`], for a block that is produced after `wait`.
    pub fn next_time_in(&self, wait: Duration, last: u64) -> u64 {
        let system = system_time().saturating_add(nanos(wait));
        let time = self.time_at(system, self.since.elapsed().saturating_add(wait), last);
        self.next.unwrap_or(time).max(last.saturating_add(1))
    }

    fn time_at(&self, system: u64, elapsed: Duration, last: u64) -> u64 {
        match self.source {
            ClockSource::System => {
                system.saturating_add_signed(self.ahead).max(last.saturating_add(nanos(elapsed)))
            }
            ClockSource::Steps(step) => last.saturating_add(nanos(step)).saturating_add_signed(self.ahead),
        }
        .max(last.saturating_add(1))
    }

    /// Moves the time of all later blocks forward by `by`. The latest block is at `last`.
    pub fn shift(&mut self, last: u64, by: Duration) {
        self.ahead = match self.source {
            ClockSource::System => {
                let now = self.time_at(system_time(), self.since.elapsed(), last);
                ahead_of_system(now.saturating_add(nanos(by)))
            }
            ClockSource::Steps(_) => self.ahead.saturating_add_unsigned(nanos(by)),
        };
    }

    /// Sets the time of the next block. The clock continues from there.
    pub fn set(&mut self, time: u64) {
        self.next = Some(time);
        if self.source == ClockSource::System {
            self.ahead = ahead_of_system(time);
        }
    }

    /// The offset of the next block from the source, in nanoseconds. The latest block is at `last`.
    pub fn offset(&self, last: u64) -> i64 {
        match self.source {
            ClockSource::System => {
                let system = system_time();
                let next = self.next.unwrap_or_else(|| self.time_at(system, self.since.elapsed(), last));
                i64::try_from(i128::from(next) - i128::from(system)).unwrap_or(i64::MAX)
            }
            ClockSource::Steps(_) => self.ahead,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::{Just, Strategy, any, prop_assert_eq, prop_oneof, proptest};

    const DAY: u64 = 86_400_000_000_000;
    const NOW: u64 = 1_795_561_995_000_000_000;

    /// A change of the computer's clock between two blocks.
    fn jump() -> impl Strategy<Value = i64> {
        let day = i64::try_from(DAY).unwrap_or_default();
        prop_oneof![0..2_000_000_000_i64, Just(0), -day..day, any::<i64>()]
    }

    proptest! {
        /// Even if the computer's clock jumps, the time between two blocks is at least the elapsed time. When
        /// the clock has caught up, blocks use its time again.
        #[test]
        fn time_always_advances(
            jumps in proptest::collection::vec((jump(), 0..10_000_000_000_u64), 1..50),
            ahead in prop_oneof![Just(0), -3_600_000_000_000..3_600_000_000_000_i64],
        ) {
            let clock = Clock { ahead, ..Clock::new(ClockSource::System) };
            let (mut system, mut last) = (NOW, NOW);
            for (jump, elapsed) in jumps {
                // Up to a century from now, within the maximum block time.
                system = system.saturating_add_signed(jump).clamp(0, NOW + 36_500 * DAY);
                let time = clock.time_at(system, Duration::from_nanos(elapsed), last);
                let chain_time = system.saturating_add_signed(ahead);
                prop_assert_eq!(time, chain_time.max(last + elapsed.max(1)));
                last = time;
            }
        }

        /// A chain with fixed steps does not depend on the computer's clock.
        #[test]
        fn fixed_steps_do_not_depend_on_the_clock(clocks in proptest::collection::vec(any::<u64>(), 1..20)) {
            let clock = Clock::new(ClockSource::Steps(Duration::from_secs(5)));
            let mut last = NOW;
            for system in clocks {
                let time = clock.time_at(system, Duration::from_nanos(system), last);
                prop_assert_eq!(time - last, 5_000_000_000);
                last = time;
            }
        }
    }
}
