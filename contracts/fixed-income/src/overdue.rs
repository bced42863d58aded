//! When a loan is late, and what can happen to it from then on.
//!
//! Nobody is late during a recovery, because USDM cannot be minted. When it ends, the grace period starts again.

use cosmwasm_std::Deps;
use mars_types::fixed_income::{FORECLOSE_AFTER, SALE_AFTER};
use mars_types::treasury::{query_recovery, query_recovery_ended};

use crate::error::ContractError;
use crate::market::Market;
use crate::state::CONFIG;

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
        Ok(Self::Late(market.date.max(ended).saturating_add(market.term.params.grace)))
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

/// For how long the loans of a date have been late.
pub fn seconds_late(deps: Deps, market: &Market) -> Result<u64, ContractError> {
    if market.now <= market.date {
        return Ok(0);
    }
    Ok(Overdue::query(deps, market)?.late_after().map_or(0, |after| market.now.saturating_sub(after)))
}
