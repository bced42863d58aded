//! Pools as of the end of the previous block, for contracts that value assets.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Uint128, Uint256};
use mars_math::{FairPool, MathError};

use super::PoolAsset;
use crate::asset::Asset;
use crate::price::PriceBand;

#[cw_serde]
pub struct ObserveResponse {
    /// Current block time.
    pub time: u64,
    /// In the order of the request.
    pub pools: Vec<PoolObservation>,
}

/// A pool as of the end of the previous block. Blocks with the same time in seconds count as one.
#[cw_serde]
pub struct PoolObservation {
    pub pool: u32,
    pub assets: Vec<PoolAsset>,
    pub reserves: Vec<Uint128>,
    /// Total LP units, including those locked permanently.
    pub lp_supply: Uint128,
    /// The pool's average liquidity over half an hour (√k, or D in a stable pool), in LP units at their current
    /// worth. None in responses of 0.1.0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub average_lp_supply: Option<Uint128>,
    pub invariant: PoolInvariant,
    /// Seconds since the first liquidity; 0 if it was added in this block.
    pub age: u64,
    /// Time of the last previous block that changed the pool. Donations do not change it.
    pub changed: Option<u64>,
    /// Prices of the base in each of the other assets, in their order; empty if there was no liquidity before
    /// this block.
    pub prices: Vec<BasePrice>,
    /// Whether swaps are paused, so that nobody can correct the price.
    pub paused: bool,
}

impl PoolObservation {
    /// Amount of the asset at `index` that the whole pool would hold if the base had a price within `prices`,
    /// at the price that gives the smallest amount, rounded down. In a constant-product pool this is √(k ÷ high) of the
    /// base and √(k × low) of the quote; in a stable pool D ÷ n at any price. 0 if the pool has no such
    /// asset.
    ///
    /// # Errors
    /// `Overflow`; `DivisionByZero` for the base at a price of 0.
    pub fn side_floor(&self, index: usize, prices: PriceBand) -> Result<u128, MathError> {
        let overflow = || MathError::Overflow { formula: format!("the fair side of pool {}", self.pool) };
        match (self.invariant, self.reserves.as_slice(), self.assets.as_slice()) {
            (PoolInvariant::ConstantProduct(_), [x, y], [base, quote]) => {
                let at = |price18| FairPool {
                    reserves: [x.u128(), y.u128()],
                    decimals: [base.decimals, quote.decimals],
                    price18,
                };
                match index {
                    0 => at(prices.high18()).base_floor(),
                    _ => at(prices.low18()).quote_floor(),
                }
            }
            (PoolInvariant::Stable(d), _, assets) => {
                let Some(asset) = assets.get(index) else { return Ok(0) };
                let parts = u64::try_from(assets.len()).map_err(|_| overflow())?;
                let unit = Uint256::from_u128(10).checked_pow(asset.decimals.into());
                let whole = Uint256::from_u128(mars_math::PRICE_ONE).checked_mul(parts.into());
                let (Ok(unit), Ok(whole)) = (unit, whole) else { return Err(overflow()) };
                let side = d.checked_multiply_ratio(unit, whole).map_err(|_| overflow())?;
                Ok(Uint128::try_from(side).map_err(|_| overflow())?.u128())
            }
            (PoolInvariant::ConstantProduct(_), ..) => Ok(0),
        }
    }

    /// `side` of the pool with its average liquidity over half an hour, rounded down.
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
    /// D, with 18 decimals.
    Stable(Uint256),
}

/// Price of the pool's first asset in another one: whole tokens per whole token, `low` rounded down and
/// `high` rounded up, both limited to 10^-18 to 10^11.
#[cw_serde]
pub struct BasePrice {
    pub quote: Asset,
    /// As of the end of the previous block.
    pub spot: PriceBand,
    /// Averages up to now, in the order of the requested windows. A window longer than the pool's age is
    /// shortened to it.
    pub twaps: Vec<PriceBand>,
}

impl BasePrice {
    /// The band that spans spot and all averages. Both are needed: an average stays wrong for a while after
    /// the pool had an absurd price for one block, and spot is set by the last trade.
    pub fn span(&self) -> PriceBand {
        let wider = |band: PriceBand, other: &PriceBand| PriceBand {
            low: band.low.min(other.low),
            high: band.high.max(other.high),
        };
        self.twaps.iter().fold(self.spot, wider)
    }
}
