//! What was in a pool on average over half an hour. Others rely on this average, so adding or withdrawing
//! liquidity for one block has almost no effect on them.
//!
//! The number of LP units is no measure of it, because fees can multiply what a unit is worth in a nearly
//! empty pool.

use cosmwasm_std::Storage;
use mars_math::{follow, mul_div_floor, MathError};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;
use crate::market::curve;
use crate::state::{self, Book, StoredBook, Terms};

/// Window of the averages, seconds.
pub const WINDOW: u64 = 1_800;

/// The size of a pool.
#[derive(Serialize, Deserialize, Clone, Copy, Default)]
pub struct Liquidity {
    /// √k, or D in a stable pool.
    pub invariant: u128,
    /// Reserve of the second asset, base units.
    pub quote: u128,
}

impl Liquidity {
    /// If the curve of a stable pool has no invariant, it counts as 0, so that withdrawals still work.
    pub fn of(terms: &Terms, reserves: &[u128], now: u64) -> Self {
        Self {
            invariant: curve(terms, now).invariant(reserves).unwrap_or_default(),
            quote: reserves.get(1).copied().unwrap_or_default(),
        }
    }

    /// The average as of the end of the previous block.
    pub(crate) fn average(
        storage: &dyn Storage,
        pool: u32,
        terms: &Terms,
        stored: &StoredBook,
        now: u64,
    ) -> Result<Self, ContractError> {
        let book = &stored.book;
        let average = match stored.average {
            Some(average) => average,
            None => Self::first_average(storage, pool, terms, book)?,
        };
        let (held, elapsed) = (Self::of(terms, &book.reserves, now), now.saturating_sub(book.changed));
        Ok(Self {
            invariant: follow(average.invariant, held.invariant, elapsed, WINDOW)?,
            quote: follow(average.quote, held.quote, elapsed, WINDOW)?,
        })
    }

    /// The average at the last change of a book from before 0.16.0: what the pool held before that block, less
    /// the part that had been provided too recently to count.
    fn first_average(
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
        let lasting = shares.average_until(book.changed)?.min(supply);
        let held = Self::of(terms, &book.before, book.changed);
        Ok(Self {
            invariant: mul_div_floor(held.invariant, lasting, supply)?,
            quote: mul_div_floor(held.quote, lasting, supply)?,
        })
    }

    /// This much liquidity in LP units, where `supply` units stand for `whole`. Rounded down.
    ///
    /// The quote side limits the result, because the same √k is worth more at a higher price, and anyone can
    /// set the price of a nearly empty pool. `whole.quote` is 0 if that does not apply.
    pub fn in_lp_units(self, whole: Self, supply: u128) -> Result<u128, MathError> {
        if whole.invariant == 0 {
            return Ok(0);
        }
        let units = mul_div_floor(self.invariant, supply, whole.invariant)?;
        Ok(mul_div_floor(self.quote, supply, whole.quote).map_or(units, |limit| units.min(limit)))
    }
}
