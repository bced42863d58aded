//! Compares the price of a pool with the oracle's, so that nobody can move a pool for the treasury to trade
//! with.

use cosmwasm_std::{Decimal, Deps};
use mars_types::treasury::{Position, ALLOCATE_BPS};
use mars_types::PriceBand;

use crate::error::ContractError;
use crate::liquidity::swap::{self, Pool};

/// The current state of the pool, if its price matches the oracle's now and as of the end of the previous
/// block (R47).
pub fn at_oracle(
    deps: Deps,
    position: &Position,
    own_is_base: bool,
    unit: Decimal,
    oracle: Decimal,
) -> Result<Pool, ContractError> {
    let Position { swap, pool, .. } = position;
    let observed = swap::observe(deps.querier, swap, &[*pool], &[])?;
    let live = swap::pool(deps.querier, swap, *pool)?;
    let before = observed.pools.first().and_then(|pool| pool.prices.first()).map(|price| price.spot);
    let (one, unit18, oracle18) = (mars_math::PRICE_ONE, unit.atomics().u128(), oracle.atomics().u128());
    let off = |price| ContractError::PoolPrice { pool: *pool, price, oracle };
    for spot in [before, live.prices.first().copied()] {
        let PriceBand { low, high } = spot.ok_or_else(|| off(None))?;
        let (low, high) = (low.atomics().u128(), high.atomics().u128());
        // Price of the own token in US dollars, according to the pool. Both ends must be within the limit, so
        // that rounding cannot widen it.
        let ends = match own_is_base {
            true => {
                [mars_math::mul_div_floor(low, unit18, one)?, mars_math::mul_div_ceil(high, unit18, one)?]
            }
            false => {
                [mars_math::mul_div_floor(unit18, one, high)?, mars_math::mul_div_ceil(unit18, one, low)?]
            }
        };
        for price18 in ends {
            if mars_math::deviates(price18, oracle18, ALLOCATE_BPS)? {
                return Err(off(Some(Decimal::raw(price18))));
            }
        }
    }
    Ok(live)
}
