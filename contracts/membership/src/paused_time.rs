//! Extends drops while minting is paused. Both the mint deadline and the allowlist's early access period move
//! back by the time spent paused.
//!
//! A guardian's pause expires without a transaction, so the extension is applied lazily on read.
//! [`save_extensions`] persists it, and must run before any change to the pause state or a drop.

use cosmwasm_std::{Env, Storage};
use mars_types::membership::{Drop, Switch};

use crate::drops;
use crate::error::ContractError;
use crate::state::{DROPS, DROP_COUNT, PAUSES_APPLIED_UNTIL};

/// The pause interval not yet applied to the stored drops, in Unix seconds.
#[derive(Clone, Copy, Default)]
pub struct PausedTime {
    from: u64,
    to: u64,
}

impl PausedTime {
    pub fn load(storage: &dyn Storage, env: &Env) -> Result<Self, ContractError> {
        let Some(pause) = mars_access::load_switch(storage, &Switch::Mint.to_string())?.pause else {
            return Ok(Self::default());
        };
        let now = env.block.time.seconds();
        Ok(Self {
            from: pause.since.max(PAUSES_APPLIED_UNTIL.load(storage)?),
            to: pause.until.unwrap_or(now).min(now),
        })
    }

    /// Applies the pause extension to a stored drop.
    pub fn extend_drop(self, mut details: Drop) -> Drop {
        let list_start = details.list.as_ref().map(|list| list.start);
        let open_start = details.open.map(|open| open.start);
        if let Some(start) = list_start.into_iter().chain(open_start).min() {
            details.end = self.extend_deadline(start, details.end);
        }
        if let (Some(start), Some(open)) = (list_start, &mut details.open) {
            open.start = self.extend_deadline(start, open.start);
        }
        details
    }

    /// Extends a period's end by the time spent paused. A period that ended before the pause is not reopened.
    fn extend_deadline(self, start: u64, end: u64) -> u64 {
        let pause_start = self.from.max(start);
        if end <= pause_start {
            return end;
        }
        end.saturating_add(self.to.saturating_sub(pause_start))
    }
}

/// Persists the pause extension for every drop. Bounded by `MAX_DROPS`.
pub fn save_extensions(storage: &mut dyn Storage, env: &Env) -> Result<(), ContractError> {
    let paused = PausedTime::load(storage, env)?;
    if paused.to <= paused.from {
        return Ok(());
    }
    for drop in 1..=DROP_COUNT.load(storage)? {
        let stored = drops::load(storage, drop)?;
        let postponed = paused.extend_drop(stored.clone());
        if postponed != stored {
            DROPS.save(storage, drop, &postponed)?;
        }
    }
    Ok(PAUSES_APPLIED_UNTIL.save(storage, &paused.to)?)
}
