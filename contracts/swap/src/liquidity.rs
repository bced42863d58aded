//! A pool's 30-minute average liquidity. Other contracts use the average, so adding or withdrawing liquidity
//! for one block barely affects them.
//!
//! The LP supply is not a safe measure of liquidity, because fees can inflate the value of an LP token in a
//! nearly empty pool.

use cosmwasm_std::Storage;
use mars_math::{follow, mul_div_floor, MathError};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;
use crate::market::curve;
use crate::state::{self, Book, StoredPoolState, Terms};

/// Averaging window, in seconds.
pub const WINDOW: u64 = 1_800;

/// A pool's liquidity, measured by its invariant and its quote reserve.
#[derive(Serialize, Deserialize, Clone, Copy, Default)]
pub struct Liquidity {
    /// Curve invariant: √k for a constant-product pool, D for a stable pool.
    pub invariant: u128,
    /// Reserve of the quote asset, in base units.
    pub quote: u128,
}

impl Liquidity {
    /// Computes liquidity from the reserves. The invariant falls back to 0 if it cannot be computed, so that
    /// withdrawals still work.
    pub fn from_reserves(terms: &Terms, reserves: &[u128], now: u64) -> Self {
        Self {
            invariant: curve(terms, now).invariant(reserves).unwrap_or_default(),
            quote: reserves.get(1).copied().unwrap_or_default(),
        }
    }

    /// The pool's average liquidity as of the end of the previous block.
    pub(crate) fn average(
        storage: &dyn Storage,
        pool: u32,
        terms: &Terms,
        stored: &StoredPoolState,
        now: u64,
    ) -> Result<Self, ContractError> {
        let book = &stored.book;
        let average = match stored.average {
            Some(average) => average,
            None => Self::initial_average(storage, pool, terms, book)?,
        };
        let (current, elapsed) =
            (Self::from_reserves(terms, &book.reserves, now), now.saturating_sub(book.changed));
        Ok(Self {
            invariant: follow(average.invariant, current.invariant, elapsed, WINDOW)?,
            quote: follow(average.quote, current.quote, elapsed, WINDOW)?,
        })
    }

    /// Seeds the average for pool state written before 0.16.0: the liquidity before its last update,
    /// excluding deposits too recent to count.
    fn initial_average(
        storage: &dyn Storage,
        pool: u32,
        terms: &Terms,
        book: &Book,
    ) -> Result<Self, ContractError> {
        let shares = state::shares(storage, pool)?;
        let supply = if shares.changed < book.changed { shares.supply } else { shares.before };
        if supply == 0 {
            return Ok(Self::default());
        }
        let average_supply = shares.average_until(book.changed)?.min(supply);
        let previous = Self::from_reserves(terms, &book.before, book.changed);
        Ok(Self {
            invariant: mul_div_floor(previous.invariant, average_supply, supply)?,
            quote: mul_div_floor(previous.quote, average_supply, supply)?,
        })
    }

    /// Converts this liquidity to LP tokens, rounding down, given the pool's `total` liquidity and LP
    /// `supply`.
    ///
    /// The quote reserve limits the result, because the same √k is worth more at a higher price, and anyone
    /// can set the price of a nearly empty pool. A `total.quote` of 0 disables this limit.
    pub fn to_lp_tokens(self, total: Self, supply: u128) -> Result<u128, MathError> {
        if total.invariant == 0 {
            return Ok(0);
        }
        let units = mul_div_floor(self.invariant, supply, total.invariant)?;
        Ok(mul_div_floor(self.quote, supply, total.quote).map_or(units, |limit| units.min(limit)))
    }
}
