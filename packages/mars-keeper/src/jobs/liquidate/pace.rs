//! How many loans a batch may have.

use mars_client::{Error, Kind, Refused};

/// Loans in one transaction. Their gas limit of about 20 million leaves half of the Mars chain's block to prices and
/// trades.
pub const MAX_BATCH: usize = 40;

/// A failure halves the batches, and only a success lets them grow. That isolates a loan that keeps failing, and
/// bounds the fees of lost races: a rival who wins them all costs the fee of one loan each time.
#[derive(Clone, Copy)]
pub struct Pace {
    size: usize,
    /// Lower than [`MAX_BATCH`] if the node has too little gas for a simulation.
    max: usize,
    /// Whether even a single loan was lost in a block, as it is to a rival who reads the mempool.
    is_contested: bool,
}

impl Default for Pace {
    fn default() -> Self {
        Self { size: MAX_BATCH, max: MAX_BATCH, is_contested: false }
    }
}

impl Pace {
    /// The pace of the next series, which may have another node, and come days later.
    pub fn resumed(self) -> Self {
        Self { max: MAX_BATCH, is_contested: false, ..self }
    }

    pub fn size(self) -> usize {
        if self.is_contested { 1 } else { self.size.min(self.max).max(1) }
    }

    pub fn is_contested(self) -> bool {
        self.is_contested
    }

    /// Only another lost loan continues the contest.
    pub fn end_contest(&mut self) {
        self.is_contested = false;
    }

    pub fn succeeded(&mut self, loans: usize) {
        self.size = self.size.max(loans.saturating_mul(2));
    }

    pub fn halve(&mut self, loans: usize) {
        self.size = loans / 2;
    }

    pub fn failed(&mut self, loans: usize, error: &Error) {
        if loans > 1 && error.refused().is_some_and(Refused::is_out_of_gas) {
            self.max = loans.saturating_mul(2) / 3;
        }
        self.is_contested |= loans == 1 && error.kind() == Kind::Failed;
        self.halve(loans);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_successes_undo_lost_races() {
        let mut pace = Pace::default();
        let lost = [(); 8].map(|()| {
            let size = pace.size();
            pace.halve(size);
            pace = pace.resumed();
            size
        });
        assert_eq!(lost, [40, 20, 10, 5, 2, 1, 1, 1]);
        // Small successes prove nothing about large batches.
        (0..10).for_each(|_| pace.succeeded(1));
        let won = [(); 7].map(|()| {
            let size = pace.size();
            pace.succeeded(size);
            size
        });
        assert_eq!(won, [2, 4, 8, 16, 32, 40, 40]);
    }
}
