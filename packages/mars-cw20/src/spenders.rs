//! The index of allowances by spender. It stores only keys, so spending an allowance never updates it.

use std::collections::BTreeSet;

use cosmwasm_std::{Addr, Empty, Order, StdResult, Storage};
use cw_storage_plus::Bound;

use crate::state::{ALLOWANCES, FIRST_UNINDEXED_KEY, SPENDERS};

/// Maximum number of allowances that a migration indexes. Anyone can create allowances, so indexing all of them
/// would let anyone push the migration over the gas limit.
const MAX_BACKFILL_ENTRIES: usize = 200;

pub fn add(storage: &mut dyn Storage, owner: &Addr, spender: &Addr) -> StdResult<()> {
    SPENDERS.save(storage, (spender, owner), &Empty {})
}

pub fn remove(storage: &mut dyn Storage, owner: &Addr, spender: &Addr) {
    SPENDERS.remove(storage, (spender, owner));
}

/// Lists up to `limit` owners that granted `spender` an allowance, starting after the given
/// address.
pub fn owners(
    storage: &dyn Storage,
    spender: &Addr,
    after: Option<&str>,
    limit: usize,
) -> StdResult<Vec<Addr>> {
    let start = after.map(|owner| Bound::ExclusiveRaw(owner.into()));
    let indexed = SPENDERS.prefix(spender).keys(storage, start, None, Order::Ascending).take(limit);
    let mut owners = indexed.collect::<StdResult<BTreeSet<Addr>>>()?;
    if let Some(first) = FIRST_UNINDEXED_KEY.may_load(storage)? {
        let start = Some(Bound::inclusive((&first.0, &first.1)));
        for key in ALLOWANCES.keys(storage, start, None, Order::Ascending) {
            let (owner, other) = key?;
            if other == *spender && after.is_none_or(|after| owner.as_str() > after) {
                owners.insert(owner);
            }
        }
    }
    Ok(owners.into_iter().take(limit).collect())
}

/// Backfills the index for allowances created before 0.16.0. [`owners`] scans any beyond the
/// migration limit.
pub fn migrate(storage: &mut dyn Storage) -> StdResult<()> {
    let keys =
        ALLOWANCES.keys(storage, None, None, Order::Ascending).take(MAX_BACKFILL_ENTRIES.saturating_add(1));
    let keys = keys.collect::<StdResult<Vec<(Addr, Addr)>>>()?;
    let has_index = keys.first().is_some_and(|(owner, spender)| SPENDERS.has(storage, (spender, owner)));
    if has_index {
        return Ok(());
    }
    for (owner, spender) in keys.iter().take(MAX_BACKFILL_ENTRIES) {
        add(storage, owner, spender)?;
    }
    keys.get(MAX_BACKFILL_ENTRIES).map_or(Ok(()), |first| FIRST_UNINDEXED_KEY.save(storage, first))
}
