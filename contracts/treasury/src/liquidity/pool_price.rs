//! Checks the pool price against the oracle, so that the treasury never adds liquidity at a manipulated
//! price.

use cosmwasm_std::{Decimal, Deps};
use mars_types::treasury::{Position, ALLOCATE_BPS};
use mars_types::PriceBand;

use crate::error::ContractError;
use crate::valuation::swap::{self, Pool};

/// Queries the pool, failing if its price deviates from the oracle price either now or at the end of the
/// previous block (R47).
pub fn at_oracle(
    deps: Deps,
    position: &Position,
    own_is_base: bool,
    paired_price: Decimal,
    oracle: Decimal,
) -> Result<Pool, ContractError> {
    let Position { swap, pool, .. } = position;
    let observed = swap::observe(deps.querier, swap, &[*pool], &[])?;
    let live = swap::pool(deps.querier, swap, *pool)?;
    let before = observed.pools.first().and_then(|pool| pool.prices.first()).map(|price| price.spot);
    let (one, paired18, oracle18) =
        (mars_math::PRICE_ONE, paired_price.atomics().u128(), oracle.atomics().u128());
    let price_mismatch = |price| ContractError::PoolPrice { pool: *pool, price, oracle };
    for spot in [before, live.prices.first().copied()] {
        let PriceBand { low, high } = spot.ok_or_else(|| price_mismatch(None))?;
        let (low, high) = (low.atomics().u128(), high.atomics().u128());
        // The pool's implied USD price of USDM or XMS. Both bounds are checked, so that rounding cannot widen
        // the tolerance.
        let bounds = match own_is_base {
            true => {
                [mars_math::mul_div_floor(low, paired18, one)?, mars_math::mul_div_ceil(high, paired18, one)?]
            }
            false => {
                [mars_math::mul_div_floor(paired18, one, high)?, mars_math::mul_div_ceil(paired18, one, low)?]
            }
        };
        for price18 in bounds {
            if mars_math::deviates(price18, oracle18, ALLOCATE_BPS)? {
                return Err(price_mismatch(Some(Decimal::raw(price18))));
            }
        }
    }
    Ok(live)
}
