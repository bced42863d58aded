//! Deadlines for late fees, auctions and foreclosure.
//!
//! Loans are not late during a recovery, when USDM cannot be minted, or during a trading pause, when loans
//! cannot be rolled over. The grace period restarts when either ends.

use cosmwasm_std::{Deps, Storage};
use mars_access::load_switch;
use mars_types::fixed_income::{Switch, FORECLOSE_AFTER, SALE_AFTER};
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::treasury::{query_recovery, query_recovery_ended};

use crate::error::ContractError;
use crate::market::Market;
use crate::state::{CONFIG, TRADE_RESUMED};

/// The repayment deadline for a maturity's loans, in Unix seconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Overdue {
    /// Unpaid loans are late after this time.
    Late(u64),
    /// The protocol is in recovery, and unpaid loans can be foreclosed from this time.
    Recovery(u64),
}

impl Overdue {
    pub fn query(deps: Deps, market: &Market) -> Result<Self, ContractError> {
        let treasury = CONFIG.load(deps.storage)?.treasury;
        if let Some(recovery) = query_recovery(&deps.querier, &treasury)? {
            return Ok(Self::Recovery(market.date.max(recovery.since).saturating_add(FORECLOSE_AFTER)));
        }
        let recovery_end = query_recovery_ended(&deps.querier, &treasury)?.unwrap_or_default();
        // Limit the extension to the maximum length of a guardian pause, so that the guardian cannot delay
        // repayment indefinitely.
        let resumed = trading_pause_end(deps.storage)?.min(market.date.saturating_add(GUARDIAN_PAUSE.lapse));
        Ok(Self::Late(market.date.max(recovery_end).max(resumed).saturating_add(market.term.params.grace)))
    }

    /// Time after which unpaid loans are late, or `None` in recovery mode.
    pub fn late_after(self) -> Option<u64> {
        match self {
            Self::Late(after) => Some(after),
            Self::Recovery(_) => None,
        }
    }

    /// First block time at which a loan can be foreclosed at the oracle price.
    pub fn earliest_foreclosure_time(self) -> u64 {
        match self {
            Self::Late(after) => after.saturating_add(FORECLOSE_AFTER),
            Self::Recovery(from) => from,
        }
    }

    /// First block time at which collateral without a price can be auctioned.
    pub fn earliest_auction_time(self) -> u64 {
        let (Self::Late(after) | Self::Recovery(after)) = self;
        after.saturating_add(SALE_AFTER)
    }
}

/// End time of the latest trading pause, or 0 if trading has never been paused.
pub fn trading_pause_end(storage: &dyn Storage) -> Result<u64, ContractError> {
    Ok(match load_switch(storage, &Switch::Trade.to_string())?.pause {
        Some(pause) => pause.until.unwrap_or(u64::MAX),
        None => TRADE_RESUMED.may_load(storage)?.unwrap_or_default(),
    })
}

/// Records the end of a trading pause. Call this before unpausing, which erases the pause record.
pub fn record_unpause(storage: &mut dyn Storage, now: u64) -> Result<(), ContractError> {
    let resumed = trading_pause_end(storage)?.min(now);
    Ok(TRADE_RESUMED.save(storage, &resumed)?)
}

/// Seconds since this maturity's unpaid loans became late.
pub fn seconds_late(deps: Deps, market: &Market) -> Result<u64, ContractError> {
    if market.now <= market.date {
        return Ok(0);
    }
    Ok(Overdue::query(deps, market)?.late_after().map_or(0, |after| market.now.saturating_sub(after)))
}
