//! Decides when a missing amount has grown enough for another notice.

use cosmwasm_std::Uint256;

use super::Sizes;

/// Transfers in flight repeatedly hide a small loss. So an amount that has fallen and then doubled repeats
/// its alert at most this often, in seconds.
const REBOUND_PERIOD: u64 = 600;

#[derive(Debug, Default)]
pub struct Growth {
    latest: Sizes,
    /// As of the last notice in which each node found a loss.
    announced: Sizes,
    /// Since the last notice.
    lowest: Sizes,
}

impl Growth {
    pub fn new(latest: Sizes) -> Self {
        Self { latest, ..Self::default() }
    }

    /// Takes in a round, and returns whether an amount has doubled. The last notice is `age` seconds old.
    pub fn follow(&mut self, sizes: &Sizes, age: u64) -> bool {
        self.latest.clone_from(sizes);
        for (node, size) in sizes {
            let lowest = self.lowest.entry(*node).or_insert(*size);
            *lowest = (*lowest).min(*size);
        }
        let is_twice = |earlier: &Sizes| {
            let mut losses = sizes.iter().filter(|(_, size)| !size.is_zero());
            losses.any(|(node, size)| earlier.get(node).is_none_or(|earlier| *size >> 1 >= *earlier))
        };
        is_twice(&self.announced) || (age >= REBOUND_PERIOD && is_twice(&self.lowest))
    }

    /// A round has found no loss at all.
    pub fn was_gone(&mut self) {
        self.lowest.values_mut().for_each(|lowest| *lowest = Uint256::zero());
    }

    pub fn announced(&mut self) {
        self.announced.extend(self.latest.iter().filter(|(_, size)| !size.is_zero()));
        self.lowest.extend(&self.latest);
    }
}
