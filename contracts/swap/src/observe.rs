use cosmwasm_std::{Decimal, Deps, Env, Uint128, Uint256};
use mars_math::{Average, MathError, Point};
use mars_types::swap::{
    BasePrice, ObserveResponse, PoolAsset, PoolInvariant, PoolObservation, Switch, MAX_POOLS_PER_CALL,
    MAX_WINDOW, MAX_WINDOWS,
};
use mars_types::{Asset, InvalidInput, ListError, PriceBand};

use crate::error::ContractError;
use crate::liquidity::{Liquidity, WINDOW};
use crate::market::{curve, series_until};
use crate::rings;
use crate::state::{self, uints, Book, Kind, Series, StoredPoolState, Terms};

/// Returns each pool's reserves, prices and TWAPs as of the end of the previous block.
pub fn pools(
    deps: Deps,
    env: &Env,
    pools: &[u32],
    windows: &[u64],
) -> Result<ObserveResponse, ContractError> {
    ListError::unless_at_most("pools", pools.len(), MAX_POOLS_PER_CALL)?;
    ListError::unless_at_most("windows", windows.len(), MAX_WINDOWS)?;
    for window in windows {
        InvalidInput::unless_within("window", *window, 1, MAX_WINDOW)?;
    }
    let time = env.block.time.seconds();
    let pools =
        pools.iter().map(|pool| observe_pool(deps, time, *pool, windows)).collect::<Result<_, _>>()?;
    Ok(ObserveResponse { time, pools })
}

fn observe_pool(deps: Deps, now: u64, pool: u32, windows: &[u64]) -> Result<PoolObservation, ContractError> {
    let terms = state::terms(deps.storage, pool)?;
    let shares = state::shares(deps.storage, pool)?;
    let mut observation = PoolObservation {
        pool,
        assets: assets(&terms),
        reserves: vec![Uint128::zero(); terms.assets.len()],
        lp_supply: Uint128::new(if shares.changed < now { shares.supply } else { shares.before }),
        average_lp_supply: Some(Uint128::zero()),
        invariant: match terms.kind {
            Kind::ConstantProduct => PoolInvariant::ConstantProduct(Uint256::zero()),
            Kind::Stable { .. } => PoolInvariant::Stable(Uint256::zero()),
        },
        age: 0,
        changed: None,
        prices: vec![],
        paused: mars_access::load_switch(deps.storage, &Switch::Swap(pool).to_string())?.paused(now),
    };
    let Some(stored) = state::load_pool_state(deps.storage, pool)? else {
        return Ok(observation);
    };
    let average = Liquidity::average(deps.storage, pool, &terms, &stored, now)?;
    let (book, end) = state_at_previous_block(&terms, stored, now)?;
    observation.reserves = uints(&book.reserves);
    if book.reserves.contains(&0) {
        return Ok(observation);
    }
    let history = PriceHistory { deps, now, pool, terms: &terms, book: &book, opened: shares.opened };
    let invariant = curve(&terms, now).invariant(&book.reserves)?;
    observation.invariant = match (&terms.kind, observation.reserves.as_slice()) {
        (Kind::ConstantProduct, [x, y]) => PoolInvariant::ConstantProduct(x.full_mul(*y)),
        _ => PoolInvariant::Stable(Uint256::from_u128(invariant)),
    };
    observation.age = now.saturating_sub(shares.opened);
    observation.changed = Some(book.changed);
    observation.prices = history.prices(&end, windows)?;
    let quote = match terms.kind {
        Kind::ConstantProduct => history.fair_quote_reserve(&observation, &end, windows)?,
        Kind::Stable { .. } => 0,
    };
    let units = average.to_lp_tokens(Liquidity { invariant, quote }, observation.lp_supply.u128())?;
    observation.average_lp_supply = Some(units.into());
    Ok(observation)
}

/// The reserves and the price history at the end of the previous block, and the cumulative prices up to now.
fn state_at_previous_block(
    terms: &Terms,
    stored: StoredPoolState,
    now: u64,
) -> Result<(Book, Vec<Series>), ContractError> {
    let StoredPoolState { mut book, idle, .. } = stored;
    let end = series_until(terms, &book, now)?;
    if book.changed < now {
        return Ok((book, end));
    }
    book.reserves.clone_from(&book.before);
    book.changed = now.saturating_sub(idle);
    for series in &mut book.series {
        // Undo this block's accumulator update. The same amount was added, so this cannot underflow.
        series.cumulative = series.cumulative.saturating_sub(series.last.saturating_mul(idle.into()));
    }
    for ring in [&mut book.fast, &mut book.slow].into_iter().filter(|ring| ring.time == now) {
        ring.count = ring.count.saturating_sub(1);
    }
    Ok((book, end))
}

/// The price history of a pool.
struct PriceHistory<'a> {
    deps: Deps<'a>,
    now: u64,
    pool: u32,
    terms: &'a Terms,
    book: &'a Book,
    opened: u64,
}

impl PriceHistory<'_> {
    /// Returns the previous block's spot price and the TWAPs for each quote asset. `end` holds the current
    /// cumulative prices.
    fn prices(&self, end: &[Series], windows: &[u64]) -> Result<Vec<BasePrice>, ContractError> {
        let curve = curve(self.terms, self.now);
        let quotes = self.terms.assets.iter().skip(1).zip(end).enumerate();
        let price = |(series, (quote, end)): (usize, (&Asset, &Series))| {
            let (floor, ceil) = curve.price18(&self.book.reserves, 0, series.saturating_add(1))?;
            Ok(BasePrice {
                quote: quote.clone(),
                spot: band(floor, ceil),
                twaps: windows
                    .iter()
                    .map(|window| self.twap(series, end.cumulative, *window))
                    .collect::<Result<_, _>>()?,
            })
        };
        quotes.map(price).collect()
    }

    /// The quote reserve of a constant-product pool at the lower of spot and the 30-minute TWAP, which is how
    /// the oracle values it.
    fn fair_quote_reserve(
        &self,
        snapshot: &PoolObservation,
        end: &[Series],
        windows: &[u64],
    ) -> Result<u128, ContractError> {
        let (Some(price), Some(end)) = (snapshot.prices.first(), end.first()) else {
            return Ok(0);
        };
        let twap_30m = match windows.iter().zip(&price.twaps).find(|(window, _)| **window == WINDOW) {
            Some((_, known)) => *known,
            None => self.twap(0, end.cumulative, WINDOW)?,
        };
        Ok(snapshot.side_floor(1, PriceBand::exact(twap_30m.low.min(price.spot.low)))?)
    }

    /// Computes the TWAP over the last `window` seconds. `end` is the current cumulative price.
    fn twap(&self, series: usize, end: u128, window: u64) -> Result<PriceBand, ContractError> {
        let start = self.now.saturating_sub(window).max(self.opened);
        let average = mars_math::average(
            self.cumulative_price_at(series, end, start)?,
            end,
            self.now.saturating_sub(start),
        )?;
        Ok(band(average.floor, average.ceil))
    }

    /// The cumulative price at an earlier `time`. Interpolates from the last update, or from the ring buffers
    /// if `time` precedes it.
    fn cumulative_price_at(&self, series: usize, end: u128, time: u64) -> Result<Average, ContractError> {
        let stored = self.book.series.get(series).ok_or(MathError::NoAsset { index: series })?;
        let latest = Point { time: self.book.changed, cumulative: stored.cumulative };
        if time < latest.time {
            return rings::at(self.deps.storage, self.pool, self.book, series, latest, time);
        }
        if time == latest.time {
            return Ok(Average { floor: latest.cumulative, ceil: latest.cumulative });
        }
        Ok(mars_math::point_between(latest, Point { time: self.now, cumulative: end }, time)?)
    }
}

/// Builds a price band from raw 18-decimal prices.
pub fn band(low: u128, high: u128) -> PriceBand {
    PriceBand { low: Decimal::raw(low), high: Decimal::raw(high) }
}

pub fn assets(terms: &Terms) -> Vec<PoolAsset> {
    let assets = terms.assets.iter().cloned().zip(&terms.decimals);
    assets.map(|(asset, decimals)| PoolAsset { asset, decimals: *decimals }).collect()
}
