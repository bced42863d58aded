//! Extends drops while minting is paused. Both the mint deadline and the allowlist's early access period move
//! back by the time spent paused.
//!
//! A guardian's pause expires without a transaction, so the extension is applied lazily on read. [`settle`]
//! persists it, and must run before any change to the pause state or a drop.

use cosmwasm_std::{Env, Storage};
use mars_types::membership::{Drop, Switch};

use crate::drops;
use crate::error::ContractError;
use crate::state::{DROPS, DROP_COUNT, POSTPONED_UNTIL};

/// The pause interval not yet applied to the stored drops, in Unix seconds.
#[derive(Clone, Copy, Default)]
pub struct PausedTime {
    from: u64,
    to: u64,
}

impl PausedTime {
    pub fn load(storage: &dyn Storage, env: &Env) -> Result<Self, ContractError> {
        let Some(pause) = mars_control::load_switch(storage, &Switch::Mint.to_string())?.pause else {
            return Ok(Self::default());
        };
        let now = env.block.time.seconds();
        Ok(Self {
            from: pause.since.max(POSTPONED_UNTIL.load(storage)?),
            to: pause.until.unwrap_or(now).min(now),
        })
    }

    /// Applies the pause extension to a stored drop.
    pub fn add_to(self, mut details: Drop) -> Drop {
        let list_start = details.list.as_ref().map(|list| list.start);
        let open_start = details.open.map(|open| open.start);
        if let Some(start) = list_start.into_iter().chain(open_start).min() {
            details.end = self.postpone(start, details.end);
        }
        if let (Some(start), Some(open)) = (list_start, &mut details.open) {
            open.start = self.postpone(start, open.start);
        }
        details
    }

    /// The extended end of a period. A period that ended before the pause is not reopened.
    fn postpone(self, start: u64, end: u64) -> u64 {
        let stopped = self.from.max(start);
        if end <= stopped {
            return end;
        }
        end.saturating_add(self.to.saturating_sub(stopped))
    }
}

/// Persists the pause extension for every drop. Bounded by `MAX_DROPS`.
pub fn settle(storage: &mut dyn Storage, env: &Env) -> Result<(), ContractError> {
    let paused = PausedTime::load(storage, env)?;
    if paused.to <= paused.from {
        return Ok(());
    }
    for drop in 1..=DROP_COUNT.load(storage)? {
        let stored = drops::load(storage, drop)?;
        let postponed = paused.add_to(stored.clone());
        if postponed != stored {
            DROPS.save(storage, drop, &postponed)?;
        }
    }
    Ok(POSTPONED_UNTIL.save(storage, &paused.to)?)
}
