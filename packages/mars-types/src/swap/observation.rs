//! Pool snapshots as of the end of the previous block, for contracts that value assets.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Uint128, Uint256};
use mars_math::{FairPool, MathError};

use super::PoolAsset;
use crate::asset::Asset;
use crate::price::PriceBand;

#[cw_serde]
pub struct ObserveResponse {
    /// Current block time, in Unix seconds.
    pub time: u64,
    /// One observation per pool, in request order.
    pub pools: Vec<PoolObservation>,
}

/// A pool snapshot as of the end of the previous block. Blocks within the same second are treated as one
/// block.
#[cw_serde]
pub struct PoolObservation {
    pub pool: u32,
    pub assets: Vec<PoolAsset>,
    pub reserves: Vec<Uint128>,
    /// LP token supply, in base units, including the permanently locked amount.
    pub lp_supply: Uint128,
    /// The pool's 30-minute average liquidity (√k, or D in a stable pool), expressed in LP token base units
    /// at their current value. Not returned by version 0.1.0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub average_lp_supply: Option<Uint128>,
    pub invariant: PoolInvariant,
    /// Age of the pool, in seconds since it first received liquidity; 0 if that was in this block.
    pub age: u64,
    /// Time of the pool's last update before this block, in Unix seconds. Donations do not count.
    pub changed: Option<u64>,
    /// Price of the base asset in each other asset, in pool order. Empty if the pool had no liquidity before
    /// this block.
    pub prices: Vec<BasePrice>,
    /// Whether swaps are paused, in which case arbitrage cannot correct the price.
    pub paused: bool,
}

impl PoolObservation {
    /// Fair reserve of the asset at `index`: the smallest amount that the pool would hold at any base price
    /// within `prices`, rounded down. In a constant-product pool this is √(k ÷ high) for the base and √(k ×
    /// low) for the quote. In a stable pool it is D ÷ n at any price. `index` must refer to one of the
    /// pool's assets.
    ///
    /// # Errors
    /// `Overflow`; `DivisionByZero` for the base at a price of 0.
    pub fn side_floor(&self, index: usize, prices: PriceBand) -> Result<u128, MathError> {
        let overflow = || MathError::Overflow { formula: format!("the fair reserve of pool {}", self.pool) };
        match (self.invariant, self.reserves.as_slice(), self.assets.as_slice()) {
            (PoolInvariant::ConstantProduct(_), [x, y], [base, quote]) => {
                let pool_at = |price18| FairPool {
                    reserves: [x.u128(), y.u128()],
                    decimals: [base.decimals, quote.decimals],
                    price18,
                };
                match index {
                    0 => pool_at(prices.high18()).base_floor(),
                    _ => pool_at(prices.low18()).quote_floor(),
                }
            }
            (PoolInvariant::Stable(d), _, assets) => {
                let Some(asset) = assets.get(index) else { return Ok(0) };
                let asset_count = u64::try_from(assets.len()).map_err(|_| overflow())?;
                let unit = Uint256::from_u128(10).checked_pow(asset.decimals.into());
                let divisor = Uint256::from_u128(mars_math::PRICE_ONE).checked_mul(asset_count.into());
                let (Ok(unit), Ok(divisor)) = (unit, divisor) else { return Err(overflow()) };
                let reserve = d.checked_multiply_ratio(unit, divisor).map_err(|_| overflow())?;
                Ok(Uint128::try_from(reserve).map_err(|_| overflow())?.u128())
            }
            (PoolInvariant::ConstantProduct(_), ..) => Ok(0),
        }
    }

    /// Scales a reserve amount (`side`) by the ratio of the pool's 30-minute average liquidity to its
    /// liquidity in this snapshot, rounding down.
    ///
    /// # Errors
    /// `Overflow`.
    pub fn lasting_floor(&self, side: u128) -> Result<u128, MathError> {
        match self.average_lp_supply {
            Some(average) if !self.lp_supply.is_zero() => {
                mars_math::mul_div_floor(side, average.u128(), self.lp_supply.u128())
            }
            _ => Ok(side),
        }
    }
}

#[cw_serde]
#[derive(Copy)]
pub enum PoolInvariant {
    /// k, the product of the reserves in base units.
    ConstantProduct(Uint256),
    /// The StableSwap invariant D, with 18 decimals.
    Stable(Uint256),
}

/// Price of the pool's base asset in a quote asset, in whole tokens. `low` is rounded down and `high` up, and
/// both are clamped between 10^-18 and 10^11.
#[cw_serde]
pub struct BasePrice {
    pub quote: Asset,
    /// Spot price at the end of the previous block.
    pub spot: PriceBand,
    /// One TWAP per requested window, each ending now. Windows are capped at the pool's age.
    pub twaps: Vec<PriceBand>,
}

impl BasePrice {
    /// The band that spans the spot price and all TWAPs. Neither is safe alone: one block at an extreme price
    /// distorts a TWAP for a while, and the last trade sets the spot price.
    pub fn span(&self) -> PriceBand {
        let wider = |band: PriceBand, other: &PriceBand| PriceBand {
            low: band.low.min(other.low),
            high: band.high.max(other.high),
        };
        self.twaps.iter().fold(self.spot, wider)
    }
}
