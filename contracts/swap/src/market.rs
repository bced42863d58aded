//! In-memory pool state, loaded and saved once per call.

use cosmwasm_std::{Storage, Uint128};
use mars_math::{Curve, MathError, PoolFee};
use mars_types::swap::Ramp;
use mars_types::Asset;

use crate::error::ContractError;
use crate::liquidity::Liquidity;
use crate::rings::{self, NewPoints};
use crate::state::{self, Book, Kind, Series, StoredPoolState, Terms};

/// Idle seconds per 10% step of the recorded price.
const STEP_TIME: u64 = 5;
/// Idle seconds from which the spot price is recorded in full.
const SETTLE_TIME: u64 = 60;

pub struct Market {
    pub pool: u32,
    pub terms: Terms,
    pub book: Book,
    idle: u64,
    average: Liquidity,
    now: u64,
    points: NewPoints,
}

impl Market {
    /// Loads a pool and brings its price accumulators and average liquidity up to date. Fails if the pool is
    /// empty.
    pub fn open(storage: &dyn Storage, pool: u32, now: u64) -> Result<Self, ContractError> {
        let terms = state::terms(storage, pool)?;
        let stored = state::load_pool_state(storage, pool)?.ok_or(ContractError::EmptyPool { pool })?;
        let average = Liquidity::average(storage, pool, &terms, &stored, now)?;
        let StoredPoolState { book, idle, .. } = stored;
        let mut market = Self { pool, terms, book, idle, average, now, points: NewPoints::default() };
        market.record_price()?;
        Ok(market)
    }

    /// Initializes a pool's state from its first deposit.
    pub fn first(pool: u32, terms: Terms, amounts: &[u128], now: u64) -> Self {
        let zero = vec![0; amounts.len()];
        let series = vec![Series::default(); amounts.len().saturating_sub(1)];
        let mut book = Book {
            reserves: amounts.to_vec(),
            owed: zero.clone(),
            before: zero,
            changed: now,
            series,
            fast: Default::default(),
            slow: Default::default(),
        };
        let points = rings::push(&mut book, now);
        Self { pool, terms, book, idle: 0, average: Liquidity::default(), now, points }
    }

    pub fn save(self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        rings::save(storage, self.pool, self.points)?;
        let stored = StoredPoolState { book: self.book, idle: self.idle, average: Some(self.average) };
        Ok(state::save_pool_state(storage, self.pool, &stored)?)
    }

    /// Updates the price accumulators and snapshots the reserves, once per block.
    fn record_price(&mut self) -> Result<(), ContractError> {
        if self.now <= self.book.changed {
            return Ok(());
        }
        self.book.series = series_until(&self.terms, &self.book, self.now)?;
        self.book.before.clone_from(&self.book.reserves);
        self.idle = self.now.saturating_sub(self.book.changed);
        self.book.changed = self.now;
        self.points = rings::push(&mut self.book, self.now);
        Ok(())
    }

    pub fn curve(&self) -> mars_math::Pool<'_> {
        curve(&self.terms, self.now)
    }

    pub fn fee(&self) -> PoolFee {
        PoolFee { total_bps: self.terms.fee.total.u128(), protocol_bps: self.terms.fee.protocol.u128() }
    }

    /// Index of an asset in the pool.
    pub fn index_of(&self, asset: &Asset) -> Result<usize, ContractError> {
        let index = self.terms.assets.iter().position(|own| own == asset);
        index.ok_or_else(|| ContractError::not_in_pool(self.pool, asset))
    }

    pub fn reserve(&self, index: usize) -> Result<u128, ContractError> {
        Ok(self.book.reserves.get(index).copied().ok_or(MathError::NoAsset { index })?)
    }

    /// Checks the share limits, then updates the reserves and accrues protocol fees.
    pub fn trade(&mut self, reserves: Vec<u128>, protocol: &[u128]) -> Result<(), ContractError> {
        check_share_limits(&self.terms, self.pool, &self.book.reserves, &reserves)?;
        self.settle(reserves, protocol)
    }

    /// Updates the reserves and accrues protocol fees without checking the share limits.
    pub fn settle(&mut self, reserves: Vec<u128>, protocol: &[u128]) -> Result<(), ContractError> {
        for (owed, fee) in self.book.owed.iter_mut().zip(protocol) {
            let formula = || format!("{owed} + {fee}");
            *owed = owed.checked_add(*fee).ok_or_else(|| MathError::Overflow { formula: formula() })?;
        }
        self.book.reserves = reserves;
        Ok(())
    }
}

/// The pool's curve at a given time.
pub fn curve(terms: &Terms, now: u64) -> mars_math::Pool<'_> {
    let curve = match &terms.kind {
        Kind::ConstantProduct => Curve::ConstantProduct,
        Kind::Stable { ramp, .. } => Curve::Stable { amplification: amplification(ramp, now) },
    };
    mars_math::Pool { curve, decimals: &terms.decimals }
}

/// Amplification × 100 at a given time, interpolated along the ramp.
pub fn amplification(ramp: &Ramp, now: u64) -> u32 {
    let length = ramp.end.saturating_sub(ramp.start);
    let elapsed = now.saturating_sub(ramp.start).min(length);
    let distance = u64::from(ramp.to.abs_diff(ramp.from));
    // A zero-length ramp jumps straight to its target.
    let moved = distance.saturating_mul(elapsed).checked_div(length).unwrap_or(distance);
    let moved = u32::try_from(moved).unwrap_or(u32::MAX);
    if ramp.to > ramp.from {
        ramp.from.saturating_add(moved)
    } else {
        ramp.from.saturating_sub(moved)
    }
}

/// Extrapolates the cumulative prices from the pool's last update to `now`.
///
/// If a stable pool's price cannot be computed, the last price is carried forward, so that withdrawals still
/// work.
pub fn series_until(terms: &Terms, book: &Book, now: u64) -> Result<Vec<Series>, ContractError> {
    let curve = curve(terms, now);
    let idle = now.saturating_sub(book.changed);
    let extrapolate = |(quote, series): (usize, &Series)| {
        let spot = curve.price18(&book.reserves, 0, quote.saturating_add(1));
        let price = spot.map_or(series.last, |(floor, _)| recorded_price(floor, series.last, idle));
        let point = mars_math::Point { time: book.changed, cumulative: series.cumulative };
        Ok(Series { cumulative: point.later(price, now)?.cumulative, last: price })
    };
    book.series.iter().enumerate().map(extrapolate).collect()
}

/// The price to record for `idle` seconds at `spot`. Steps follow time, so that neither silence nor dust
/// trades can preserve a pushed price. `last` is 0 in a new pool.
fn recorded_price(spot: u128, last: u128, idle: u64) -> u128 {
    if last == 0 || idle >= SETTLE_TIME {
        return spot;
    }
    (0..idle.div_ceil(STEP_TIME)).fold(last, |price, _| mars_math::limited_step(spot, Some(price)))
}

/// Rejects a trade that raises the share of an asset in a stable pool above its maximum. Shares are compared
/// in whole basis points, so smaller increases are ignored. `before` is empty for the initial liquidity.
pub fn check_share_limits(
    terms: &Terms,
    pool: u32,
    before: &[u128],
    after: &[u128],
) -> Result<(), ContractError> {
    let Kind::Stable { share_limits, .. } = &terms.kind else {
        return Ok(());
    };
    for (index, (asset, limit)) in terms.assets.iter().zip(share_limits).enumerate() {
        let share_of = |reserves: &[u128]| mars_math::pool_share_bps_ceil(reserves, &terms.decimals, index);
        let share = share_of(after)?;
        if share > limit.u128() && (before.is_empty() || share > share_of(before)?) {
            return Err(ContractError::ShareLimit {
                pool,
                asset: asset.to_string(),
                share: Uint128::new(share),
                limit: *limit,
            });
        }
    }
    Ok(())
}
