//! When a loan is late, and what can happen to it from then on.
//!
//! Nobody is late during a recovery, because USDM cannot be minted, nor while trading is paused, because loans cannot
//! be rolled. When either ends, the grace period starts again.

use cosmwasm_std::{Deps, Storage};
use mars_control::load_switch;
use mars_types::fixed_income::{Switch, FORECLOSE_AFTER, SALE_AFTER};
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::treasury::{query_recovery, query_recovery_ended};

use crate::error::ContractError;
use crate::market::Market;
use crate::state::{CONFIG, TRADE_RESUMED};

/// The last block time at which the unpaid loans of a date are left alone.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Overdue {
    /// Afterwards they are late.
    Late(u64),
    /// A recovery is running. Afterwards they can be foreclosed.
    Recovery(u64),
}

impl Overdue {
    pub fn query(deps: Deps, market: &Market) -> Result<Self, ContractError> {
        let treasury = CONFIG.load(deps.storage)?.treasury;
        if let Some(recovery) = query_recovery(&deps.querier, &treasury)? {
            return Ok(Self::Recovery(market.date.max(recovery.since).saturating_add(FORECLOSE_AFTER)));
        }
        let ended = query_recovery_ended(&deps.querier, &treasury)?.unwrap_or_default();
        // No longer than one pause of a guardian, who could otherwise keep lenders waiting for ever.
        let resumed = trade_resumes(deps.storage)?.min(market.date.saturating_add(GUARDIAN_PAUSE.lapse));
        Ok(Self::Late(market.date.max(ended).max(resumed).saturating_add(market.term.params.grace)))
    }

    pub fn late_after(self) -> Option<u64> {
        match self {
            Self::Late(after) => Some(after),
            Self::Recovery(_) => None,
        }
    }

    /// First block time at which collateral without a price can be auctioned.
    pub fn auction_from(self) -> u64 {
        let (Self::Late(after) | Self::Recovery(after)) = self;
        after.saturating_add(SALE_AFTER)
    }
}

/// Block time at which the last pause of trading ended or will end; 0 if there was none.
fn trade_resumes(storage: &dyn Storage) -> Result<u64, ContractError> {
    Ok(match load_switch(storage, &Switch::Trade.to_string())?.pause {
        Some(pause) => pause.until.unwrap_or(u64::MAX),
        None => TRADE_RESUMED.may_load(storage)?.unwrap_or_default(),
    })
}

/// Call before the owner lifts a pause of trading, after which the switch no longer says when it ended.
pub fn record_unpause(storage: &mut dyn Storage, now: u64) -> Result<(), ContractError> {
    let resumed = trade_resumes(storage)?.min(now);
    Ok(TRADE_RESUMED.save(storage, &resumed)?)
}

/// For how long the loans of a date have been late.
pub fn seconds_late(deps: Deps, market: &Market) -> Result<u64, ContractError> {
    if market.now <= market.date {
        return Ok(0);
    }
    Ok(Overdue::query(deps, market)?.late_after().map_or(0, |after| market.now.saturating_sub(after)))
}
