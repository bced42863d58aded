//! The burns that Mars has yet to pay. Missing one can hide a theft, but never feigns one.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::{Range, RangeBounds};

use futures_util::future::try_join_all;
use mars_types::hyperlane::Word;

use super::chains::{Burn, Escrow};
use super::error::Result;

/// How many unpaid burns are kept between rounds.
pub const MAX_KEPT: usize = 1_000;
/// A round stops reading logs once it holds this many burns.
const MAX_HELD: usize = 5_000;
const CONCURRENT_QUERIES: usize = 8;

#[derive(Clone, Default)]
pub struct Burns {
    debts: BTreeMap<Word, Debt>,
    /// What [`Burns::refresh`] has dropped, by block, because the newest blocks are read again.
    dropped: BTreeMap<u64, u128>,
    /// The same for all older blocks.
    dropped_earlier: u128,
}

#[derive(Clone, Copy)]
struct Debt {
    block: u64,
    /// An upper bound, until it is refreshed.
    rest: u128,
    /// The route's `returned` when `rest` was queried. While that is the same, nothing has been paid.
    queried_at: Option<u128>,
    /// Just after a reorganization, a node may serve the old fork's logs, and then throttle the read that would
    /// correct them.
    is_confirmed: bool,
}

impl Burns {
    /// Takes in a new read of some blocks. A burn in a `replaced` block counts only from its second read.
    pub fn replace(&mut self, blocks: Range<u64>, burns: Vec<Burn>, replaced: Range<u64>) {
        let debt = |Burn { id, block, amount }| {
            let is_confirmed = !replaced.contains(&block) || self.debts.contains_key(&id);
            (id, Debt { block, rest: amount, queried_at: None, is_confirmed })
        };
        let debts: Vec<_> = burns.into_iter().filter(|burn| burn.amount > 0).map(debt).collect();
        self.forget(blocks);
        self.debts.extend(debts);
    }

    pub fn forget(&mut self, blocks: impl RangeBounds<u64>) {
        self.debts.retain(|_, debt| !blocks.contains(&debt.block));
        self.dropped.retain(|block, _| !blocks.contains(block));
    }

    /// Bounds the memory for dropped burns. If older blocks are read again after all, theirs count twice.
    pub fn settle_before(&mut self, block: u64) {
        let newer = self.dropped.split_off(&block);
        self.dropped_earlier = self.uncounted();
        self.dropped = newer;
    }

    /// The most that the dropped burns are owed. They are not queried again, so only a reload sees their payment.
    pub fn uncounted(&self) -> u128 {
        self.dropped.values().copied().fold(self.dropped_earlier, u128::saturating_add)
    }

    pub fn has_room(&self) -> bool {
        self.debts.len() < MAX_HELD
    }

    /// Keeps the largest unpaid rests, and returns their sum. A burn is dropped only in favor of those that are known
    /// to be unpaid, so that paid ones cannot crowd it out.
    pub async fn refresh(&mut self, escrow: &impl Escrow) -> Result<u128> {
        let largest_first = |(_, debt): &(Word, Debt)| Reverse(debt.rest);
        let mut all = Vec::from_iter(self.debts.clone());
        all.sort_by_key(largest_first);
        let (mut kept, mut dropped): (Vec<(Word, Debt)>, _) = (vec![], vec![]);
        for batch in all.chunks(CONCURRENT_QUERIES) {
            let floor = kept.get(MAX_KEPT - 1).map_or(0, |(_, debt)| debt.rest);
            if batch.iter().all(|(_, debt)| debt.rest <= floor) {
                dropped.extend_from_slice(batch);
                continue;
            }
            let current = try_join_all(batch.iter().map(|(id, debt)| refreshed(*id, *debt, escrow))).await?;
            kept.extend(current.into_iter().filter(|(_, debt)| debt.rest > 0));
            kept.sort_by_key(largest_first);
            dropped.extend(kept.drain(kept.len().min(MAX_KEPT)..));
        }
        for (_, Debt { block, rest, .. }) in dropped {
            let sum = self.dropped.entry(block).or_default();
            *sum = sum.saturating_add(rest);
        }
        self.debts = kept.into_iter().collect();
        Ok(self
            .debts
            .values()
            .filter(|debt| debt.is_confirmed)
            .map(|debt| debt.rest)
            .fold(0, u128::saturating_add))
    }
}

async fn refreshed(id: Word, mut debt: Debt, escrow: &impl Escrow) -> Result<(Word, Debt)> {
    let returned = escrow.totals().returned;
    if debt.queried_at.replace(returned) != Some(returned) {
        debt.rest = escrow.unpaid(id).await?.unwrap_or(debt.rest);
    }
    Ok((id, debt))
}
