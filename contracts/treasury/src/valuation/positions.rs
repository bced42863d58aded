//! The treasury's liquidity in pools of the swap contract, and its value at prices that no trade in this
//! block can change. All figures from pools are as of the end of the previous block.

use cosmwasm_std::{Deps, QuerierWrapper, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_types::swap::{BasePrice, PoolObservation};
use mars_types::treasury::{Position, PositionEntry, PositionKind, PositionsResponse};
use mars_types::{Asset, ListError};

use crate::error::ContractError;
use crate::state::{Config, CONFIG, EPOCH_STATE};
use crate::valuation::swap;

/// All positions, in order of registration; at most `MAX_POSITIONS`.
const POSITIONS: Item<Vec<Position>> = Item::new("positions");
/// Asset key → total cost basis across all positions, in base units.
const COST_BASIS: Map<&str, Uint128> = Map::new("placed");

/// TWAP window, in seconds.
pub const TWAP_WINDOW: u64 = 1_800;

pub fn load(storage: &dyn Storage) -> Result<Vec<Position>, ContractError> {
    Ok(POSITIONS.may_load(storage)?.unwrap_or_default())
}

/// Loads the treasury's position in a pool, failing if none is registered.
pub fn of_pool(storage: &dyn Storage, pool: u32) -> Result<Position, ContractError> {
    let found = load(storage)?.into_iter().find(|position| position.pool == pool);
    found.ok_or_else(|| ListError::not_found("position", pool).into())
}

/// Saves a position and updates the cost basis totals.
pub fn save(storage: &mut dyn Storage, position: &Position) -> Result<(), ContractError> {
    let positions = load(storage)?;
    save_all(storage, positions, &[position])
}

/// Saves several positions and updates the cost basis totals. `positions` must be the complete stored list.
pub fn save_all(
    storage: &mut dyn Storage,
    mut positions: Vec<Position>,
    changed: &[&Position],
) -> Result<(), ContractError> {
    let mut assets: Vec<&Asset> = vec![];
    for position in changed {
        match positions.iter_mut().find(|other| other.pool == position.pool) {
            Some(stored) => stored.clone_from(position),
            None => positions.push((*position).clone()),
        }
        for asset in &position.assets {
            if !assets.contains(&asset) {
                assets.push(asset);
            }
        }
    }
    for asset in assets {
        let cost = total_cost(&positions, asset)?;
        COST_BASIS.save(storage, &asset.key(), &cost)?;
    }
    Ok(POSITIONS.save(storage, &positions)?)
}

/// An asset's total cost basis across all positions, in base units (R14).
pub fn cost_of(storage: &dyn Storage, asset: &Asset) -> Result<Uint128, ContractError> {
    Ok(COST_BASIS.may_load(storage, &asset.key())?.unwrap_or_default())
}

/// USDM minted for all positions, in uusdm.
pub fn total_minted(positions: &[Position]) -> Result<Uint128, ContractError> {
    let mut ledgers = positions.iter().map(|position| position.minted);
    Ok(ledgers.try_fold(Uint128::zero(), Uint128::checked_add)?)
}

pub fn total_cost(positions: &[Position], asset: &Asset) -> Result<Uint128, ContractError> {
    let costs = positions.iter().flat_map(|position| position.assets.iter().zip(&position.cost));
    let sum = |sum: Uint128, (_, cost): (&Asset, &Uint128)| sum.checked_add(*cost);
    Ok(costs.filter(|(other, _)| *other == asset).try_fold(Uint128::zero(), sum)?)
}

/// Whether a position's assets back USDM. Assets paired with XMS do so only if the position is exit-only.
pub fn is_backing(position: &Position) -> bool {
    position.kind != PositionKind::Xms || position.exit_only
}

/// Whether any position that backs USDM still holds LP tokens.
pub fn any(storage: &dyn Storage) -> Result<bool, ContractError> {
    Ok(load(storage)?.iter().any(|position| is_backing(position) && !position.lp.is_zero()))
}

/// Totals of all positions.
#[derive(Clone, Default)]
pub struct PositionTotals {
    /// The treasury's share of the fair reserves of each backing asset, rounded down. Yield positions are
    /// capped at cost (R51).
    pub assets: Vec<(Asset, Uint128)>,
    /// The part of `assets` that is paired with XMS, in exit-only positions.
    pub paired_with_xms: Vec<(Asset, Uint128)>,
    /// The treasury's share of the pools' fair USDM reserves, in uusdm, rounded down.
    pub usdm_fair: Uint128,
    /// The treasury's share of the pools' actual USDM reserves, in uusdm, rounded down.
    pub usdm_now: Uint128,
    /// USDM minted for all positions, in uusdm.
    pub usdm_minted: Uint128,
    /// The treasury's share of the pools' fair XMS reserves, √(k ÷ price), in uxms.
    pub xms: Uint128,
    /// Whether the swap query failed, in which case only `usdm_minted` is known.
    pub swap_failed: bool,
}

impl PositionTotals {
    /// Values all positions, at zero if the swap query fails. That understates coverage and supply cap
    /// headroom, which is safe. It also overstates circulating XMS, so that calculation checks `swap_failed`.
    pub fn query(deps: Deps, config: &Config) -> Result<Self, ContractError> {
        Self::of_positions(deps.querier, config, &load(deps.storage)?)
    }

    /// Calculates the totals for positions that the caller has already loaded.
    pub fn of_positions(
        querier: QuerierWrapper,
        config: &Config,
        positions: &[Position],
    ) -> Result<Self, ContractError> {
        let mut position_totals = Self { usdm_minted: total_minted(positions)?, ..Self::default() };
        let Some(valuations) = value_positions(querier, positions)? else {
            return Ok(Self { swap_failed: true, ..position_totals });
        };
        for (position, fair, now) in valuations {
            let (usdm, xms) = (config.usdm_asset(), config.xms_asset());
            for ((asset, fair), now) in position.assets.iter().zip(fair).zip(now) {
                if *asset == usdm {
                    position_totals.usdm_fair = position_totals.usdm_fair.checked_add(fair)?;
                    position_totals.usdm_now = position_totals.usdm_now.checked_add(now)?;
                } else if *asset == xms {
                    position_totals.xms = position_totals.xms.checked_add(fair)?;
                } else if is_backing(position) {
                    if position.kind == PositionKind::Xms {
                        position_totals.paired_with_xms.push((asset.clone(), fair));
                    }
                    position_totals.assets.push((asset.clone(), fair));
                }
            }
        }
        Ok(position_totals)
    }

    /// The part of `supply` that the treasury does not own, in uusdm.
    pub fn user_owned(&self, supply: Uint128) -> Uint128 {
        supply.saturating_sub(self.usdm_now)
    }

    /// The part of `supply` that external assets must back, in uusdm. Pooled USDM is counted at its fair
    /// amount, like the pooled assets, so that trades do not move coverage.
    pub fn to_cover(&self, supply: Uint128) -> Uint128 {
        supply.saturating_sub(self.usdm_fair)
    }

    /// Treasury-owned USDM for the supply cap: the lower of minted USDM and its fair value.
    pub fn usdm_cap(&self) -> Uint128 {
        self.usdm_minted.min(self.usdm_fair)
    }

    /// The amount of `asset` in pools that counts as backing, in base units.
    pub fn of(&self, asset: &Asset) -> Result<Uint128, ContractError> {
        let own = self.assets.iter().filter(|(other, _)| other == asset);
        Ok(own.map(|(_, units)| *units).try_fold(Uint128::zero(), Uint128::checked_add)?)
    }
}

type Valuation<'a> = (&'a Position, Vec<Uint128>, Vec<Uint128>);

/// Calculates each position's share of its pool's fair and actual reserves, rounded down. Returns `None` if
/// the swap query fails.
fn value_positions<'a>(
    querier: QuerierWrapper,
    positions: &'a [Position],
) -> Result<Option<Vec<Valuation<'a>>>, ContractError> {
    let held: Vec<&Position> = positions.iter().filter(|position| !position.lp.is_zero()).collect();
    let Some(first) = held.first() else {
        return Ok(Some(vec![]));
    };
    let pools: Vec<u32> = held.iter().map(|position| position.pool).collect();
    let Ok(observed) = swap::observe(querier, &first.swap, &pools, &[TWAP_WINDOW]) else {
        return Ok(None);
    };
    let valuations: Result<_, _> = held
        .into_iter()
        .zip(&observed.pools)
        .map(|(position, pool)| {
            // The pool was empty a block ago, so the treasury has just seeded it. Value the position at cost.
            if pool.lp_supply.is_zero() {
                return Ok((position, position.cost.clone(), position.cost.clone()));
            }
            let share = |whole: u128| -> Result<Uint128, ContractError> {
                let (lp, supply) = (position.lp.u128(), pool.lp_supply.u128());
                let share = if supply == 0 { 0 } else { mars_math::mul_div_floor(whole, lp, supply)? };
                Ok(Uint128::new(share))
            };
            let fair: Result<Vec<_>, _> = sides(pool)?.into_iter().map(share).collect();
            let now: Result<Vec<_>, _> = pool.reserves.iter().map(|reserve| share(reserve.u128())).collect();
            let now = now?;
            let fair = match position.kind {
                PositionKind::Yield => capped_at_cost(position, &fair?, &now)?,
                PositionKind::Usdm | PositionKind::Xms => fair?,
            };
            Ok((position, fair, now))
        })
        .collect();
    valuations.map(Some)
}

/// A pool's fair reserve of each asset, at the TWAP or the previous block's price, whichever gives the lower
/// amount. Zero if the pool has no price.
pub fn sides(pool: &PoolObservation) -> Result<Vec<u128>, ContractError> {
    let Some(prices) = pool.prices.first().map(BasePrice::span) else {
        return Ok(vec![0; pool.assets.len()]);
    };
    let side = |index| pool.side_floor(index, prices);
    Ok((0..pool.assets.len()).map(side).collect::<Result<_, _>>()?)
}

/// Recognizes losses immediately and profits only on withdrawal (R51). Uses the actual reserves, because a
/// depegging asset floods the pool, but caps their total at the lower of the StableSwap invariant D and the
/// cost basis.
fn capped_at_cost(
    position: &Position,
    fair: &[Uint128],
    now: &[Uint128],
) -> Result<Vec<Uint128>, ContractError> {
    let normalized_sum = |amounts: &[Uint128]| -> Result<u128, ContractError> {
        let mut sum = 0u128;
        for (amount, decimals) in amounts.iter().zip(&position.decimals) {
            // Normalize to 18 decimals, valuing each token at $1.
            let scale = 10u128.checked_pow(u32::from(18u8.saturating_sub(*decimals))).unwrap_or(u128::MAX);
            sum = sum.saturating_add(mars_math::mul_div_floor(amount.u128(), scale, 1)?);
        }
        Ok(sum)
    };
    let (max, total) = (normalized_sum(&position.cost)?.min(normalized_sum(fair)?), normalized_sum(now)?);
    let scaled = |amount: &Uint128| match total {
        0 => Ok(Uint128::zero()),
        _ => Ok(Uint128::new(mars_math::mul_div_floor(amount.u128(), max.min(total), total)?)),
    };
    now.iter().map(scaled).collect()
}

pub fn list(deps: Deps) -> Result<PositionsResponse, ContractError> {
    let positions = load(deps.storage)?;
    let valuations = value_positions(deps.querier, &positions)?.unwrap_or_default();
    let position_totals = PositionTotals::query(deps, &CONFIG.load(deps.storage)?)?;
    let entry = |position: &Position| PositionEntry {
        position: position.clone(),
        fair: valuations
            .iter()
            .find(|(other, ..)| other.pool == position.pool)
            .map_or_else(|| vec![Uint128::zero(); position.assets.len()], |(_, fair, _)| fair.clone()),
    };
    Ok(PositionsResponse {
        positions: positions.iter().map(entry).collect(),
        treasury_owned_cap: EPOCH_STATE.load(deps.storage)?.treasury_owned,
        treasury_owned_now: position_totals.usdm_now,
    })
}
