//! Closes in on the first block from a given time, with many probes in each step.

use std::collections::BTreeSet;
use std::ops::Range;

use super::HEADERS;

/// Into how many parts a step cuts the heights, whatever the chain's pace.
const PARTS: u64 = 12;
/// How much closer to the estimate each pair of probes is than the one before.
const CLOSER: u64 = 8;

pub struct Bracket {
    time: i64,
    /// The blocks that may be before `time` or not.
    pub open: Range<u64>,
    /// The times of the blocks just before and after those.
    before: Option<u64>,
    after: Option<u64>,
}

impl Bracket {
    pub fn new(time: i64, heights: Range<u64>) -> Self {
        Self { time, open: heights, before: None, after: None }
    }

    /// The blocks whose times to read next. None once `open` is empty, and so starts at the wanted block.
    pub fn probes(&self) -> BTreeSet<u64> {
        let (start, count) = (self.open.start, self.open.end.saturating_sub(self.open.start));
        if count <= HEADERS * PARTS / 2 {
            return self.open.clone().collect();
        }
        let mut probes: BTreeSet<u64> = (0..PARTS).map(|part| start + count / PARTS * part).collect();
        probes.insert(self.open.end - 1);
        if let Some(estimate) = self.estimate() {
            let mut distance = count / PARTS;
            while distance >= CLOSER {
                distance /= CLOSER;
                probes.extend([estimate.saturating_sub(distance), estimate.saturating_add(distance)]);
            }
            probes.extend(estimate.saturating_sub(HEADERS / 2)..estimate.saturating_add(HEADERS / 2));
        }
        probes.retain(|height| self.open.contains(height));
        probes
    }

    pub fn learn(&mut self, height: u64, time: u64) {
        if !self.open.contains(&height) {
            return;
        }
        if i128::from(time) < i128::from(self.time) {
            (self.open.start, self.before) = (height + 1, Some(time));
        } else {
            (self.open.end, self.after) = (height, Some(time));
        }
    }

    /// Where the block is if the chain has kept an even pace.
    fn estimate(&self) -> Option<u64> {
        let (before, after) = (self.before?, self.after?);
        let passed = u64::try_from(self.time).ok()?.checked_sub(before)?;
        let blocks = (self.open.end - self.open.start + 1).checked_mul(passed)?;
        Some(self.open.start + blocks.checked_div(after.checked_sub(before)?)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BLOCKS: Range<u64> = 7..10_000_000;

    /// Checks the result for many times, and returns the most steps that one took.
    fn steps(time_of: impl Fn(u64) -> u64) -> usize {
        let edges = [0, BLOCKS.start, BLOCKS.start + 1, BLOCKS.end - 1, BLOCKS.end + 9];
        let heights = BLOCKS.step_by(99_991).chain(edges);
        let steps_to = |time: u64| {
            let (mut bracket, mut steps) = (Bracket::new(time.try_into().unwrap(), BLOCKS), 0);
            while !bracket.open.is_empty() {
                bracket.probes().into_iter().for_each(|height| bracket.learn(height, time_of(height)));
                steps += 1;
            }
            let found = bracket.open.start;
            assert!(found == BLOCKS.start || time_of(found - 1) < time, "{found} is too late for {time}");
            assert!(found == BLOCKS.end || time_of(found) >= time, "{found} is too early for {time}");
            steps
        };
        heights.flat_map(|height| [0, 1].map(|later| steps_to(time_of(height) + later))).max().unwrap()
    }

    #[test]
    fn an_even_pace_takes_two_steps() {
        assert_eq!(steps(|height| height * 5), 2);
        assert_eq!(steps(|height| height / 3), 2, "several blocks share a second");
    }

    #[test]
    fn a_changing_pace_and_halts_take_a_few_more() {
        let drifting = steps(|height| height * 4 + height * height / 20_000_000 + height * 7_919 % 3);
        assert!(drifting <= 4, "{drifting}");
        let halting = steps(|height| height + height / 1_234_567 * 90_000_000 + height / 99_991 * 86_400);
        assert!(halting <= 6, "{halting}");
    }
}
