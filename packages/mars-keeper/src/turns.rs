//! Delays that differ between keepers, so that a job is usually done only once.

use std::collections::BTreeMap;

use mars_types::Epoch;
use sha2::{Digest, Sha256};

use crate::jobs::Job;

/// Maximum delay in addition to the operator's, seconds.
const SPREAD: u64 = 60;

/// When each job was first seen to be due.
#[derive(Debug, Default)]
pub struct Turns {
    since: BTreeMap<Job, u64>,
}

impl Turns {
    /// Whether it is this keeper's turn.
    pub fn is_mine(&mut self, job: Job, address: &str, wait: u64, now: u64) -> bool {
        let since = *self.since.entry(job).or_insert(now);
        let delay = match job {
            // The harm lasts for as long as the keeper waits.
            Job::Peg | Job::Liquidate => 0,
            // Feeders could restart a standby keeper's wait with one true report.
            Job::Guard => return true,
            // The next round may look into other outboxes.
            Job::Refund => return true,
            _ => spread(job, address, Epoch::at(since)),
        };
        now >= since.saturating_add(wait).saturating_add(delay)
    }

    /// Forgets a job that is done.
    pub fn end(&mut self, job: Job) {
        self.since.remove(&job);
    }
}

fn spread(job: Job, address: &str, epoch: Epoch) -> u64 {
    let digest = Sha256::digest(format!("{address} {job} {epoch}"));
    let number = digest.iter().take(4).fold(0u64, |number, byte| number.rotate_left(8) | u64::from(*byte));
    number.checked_rem(SPREAD).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keepers_take_turns_that_change_with_the_epoch() {
        let of = |address: &str, epoch| spread(Job::Poke, address, Epoch(epoch));
        let turns: Vec<u64> = (0..200).map(|epoch| of("mars1a", epoch)).collect();
        assert!(turns.iter().all(|turn| *turn < SPREAD));
        let firsts = (0..200).filter(|epoch| of("mars1a", *epoch) < of("mars1b", *epoch)).count();
        assert!((60..140).contains(&firsts), "each is first about half of the time, not {firsts}");
    }

    #[test]
    fn trades_liquidations_and_pauses_do_not_wait_for_other_keepers() {
        let mut turns = Turns::default();
        assert!(turns.is_mine(Job::Peg, "mars1a", 0, 1_000));
        assert!(turns.is_mine(Job::Liquidate, "mars1a", 0, 1_000));
        assert!(turns.is_mine(Job::Guard, "mars1a", 60, 1_000));
    }

    #[test]
    fn a_job_waits_from_when_it_was_due() {
        let mut turns = Turns::default();
        let spread = spread(Job::Settle, "mars1a", Epoch::at(1_000));
        let mut at = |now| turns.is_mine(Job::Settle, "mars1a", 30, now);
        assert!(!at(1_000));
        assert!(!at(1_029 + spread));
        assert!(at(1_030 + spread));
        turns.end(Job::Settle);
        assert!(!turns.is_mine(Job::Settle, "mars1a", 30, 5_000));
    }
}
