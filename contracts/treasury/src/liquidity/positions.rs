//! The treasury's liquidity in pools of the swap contract, and its value at prices that no trade in this
//! block can change. All figures from pools are as of the end of the previous block.

use cosmwasm_std::{Addr, Deps, DepsMut, QuerierWrapper, Response, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_control::assert_owner;
use mars_types::swap::{BasePrice, PoolObservation};
use mars_types::treasury::{Level, Position, PositionEntry, PositionKind, PositionsResponse, MAX_POSITIONS};
use mars_types::{checked_address, events, Asset, InvalidInput, ListError};

use crate::error::ContractError;
use crate::liquidity::surplus;
use crate::liquidity::swap::{self, PoolKind};
use crate::state::{Config, State, CLOSING, CONFIG, REGISTRY};

/// In order of registration; at most `MAX_POSITIONS`.
const POSITIONS: Item<Vec<Position>> = Item::new("positions");
/// Asset key → units in all positions, at cost.
const PLACED: Map<&str, Uint128> = Map::new("placed");

/// Window of the average prices, seconds.
pub const TWAP_WINDOW: u64 = 1_800;

pub fn load(storage: &dyn Storage) -> Result<Vec<Position>, ContractError> {
    Ok(POSITIONS.may_load(storage)?.unwrap_or_default())
}

pub fn of_pool(storage: &dyn Storage, pool: u32) -> Result<Position, ContractError> {
    let found = load(storage)?.into_iter().find(|position| position.pool == pool);
    found.ok_or_else(|| ListError::not_found("position", pool).into())
}

/// Saves a position, and the updated totals at cost.
pub fn save(storage: &mut dyn Storage, position: &Position) -> Result<(), ContractError> {
    let positions = load(storage)?;
    save_all(storage, positions, &[position])
}

/// Like [`save`], but reads and writes the list only once. `positions` are all of them as they are stored.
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
        PLACED.save(storage, &asset.key(), &cost)?;
    }
    Ok(POSITIONS.save(storage, &positions)?)
}

/// Units of an asset in all positions, at cost (R14).
pub fn cost_of(storage: &dyn Storage, asset: &Asset) -> Result<Uint128, ContractError> {
    Ok(PLACED.may_load(storage, &asset.key())?.unwrap_or_default())
}

/// uusdm minted for all positions.
pub fn total_minted(positions: &[Position]) -> Result<Uint128, ContractError> {
    let mut ledgers = positions.iter().map(|position| position.minted);
    Ok(ledgers.try_fold(Uint128::zero(), Uint128::checked_add)?)
}

pub fn total_cost(positions: &[Position], asset: &Asset) -> Result<Uint128, ContractError> {
    let costs = positions.iter().flat_map(|position| position.assets.iter().zip(&position.cost));
    let sum = |sum: Uint128, (_, cost): (&Asset, &Uint128)| sum.checked_add(*cost);
    Ok(costs.filter(|(other, _)| *other == asset).try_fold(Uint128::zero(), sum)?)
}

/// Whether the assets of a position back USDM. Those paired with XMS do not, unless the position is closed
/// and waits to be withdrawn.
pub fn is_backing(position: &Position) -> bool {
    position.kind != PositionKind::Xms || position.exit_only
}

/// Whether any backing is in pools.
pub fn any(storage: &dyn Storage) -> Result<bool, ContractError> {
    Ok(load(storage)?.iter().any(|position| is_backing(position) && !position.lp.is_zero()))
}

/// Totals of all positions.
#[derive(Clone, Default)]
pub struct PositionTotals {
    /// Fair units of each asset that backs USDM, rounded down; for yield positions at most their cost (R51).
    pub assets: Vec<(Asset, Uint128)>,
    /// The part of `assets` that is paired with XMS, in closed positions.
    pub paired_with_xms: Vec<(Asset, Uint128)>,
    /// uusdm: share of the fair USDM side of each pool, rounded down.
    pub usdm_fair: Uint128,
    /// uusdm: share of the USDM reserve of each pool, rounded down.
    pub usdm_now: Uint128,
    /// uusdm minted for positions.
    pub usdm_minted: Uint128,
    /// uxms: share of √(k ÷ price) of each pool.
    pub xms: Uint128,
    /// Whether the swap contract failed, so that only `usdm_minted` is known.
    pub swap_failed: bool,
}

impl PositionTotals {
    /// If the swap contract fails, positions count as nothing. That lowers coverage and the room under the
    /// cap, which is safe. But more XMS would seem to circulate, so that calculation checks `swap_failed`.
    pub fn query(deps: Deps, config: &Config) -> Result<Self, ContractError> {
        Self::of_positions(deps.querier, config, &load(deps.storage)?)
    }

    /// Like [`PositionTotals::query`], for callers that need the positions too.
    pub fn of_positions(
        querier: QuerierWrapper,
        config: &Config,
        positions: &[Position],
    ) -> Result<Self, ContractError> {
        let mut totals = Self { usdm_minted: total_minted(positions)?, ..Self::default() };
        let Some(worth) = fair(querier, positions)? else {
            return Ok(Self { swap_failed: true, ..totals });
        };
        for (position, fair, now) in worth {
            let (usdm, xms) = (config.usdm_asset(), config.xms_asset());
            for ((asset, fair), now) in position.assets.iter().zip(fair).zip(now) {
                if *asset == usdm {
                    totals.usdm_fair = totals.usdm_fair.checked_add(fair)?;
                    totals.usdm_now = totals.usdm_now.checked_add(now)?;
                } else if *asset == xms {
                    totals.xms = totals.xms.checked_add(fair)?;
                } else if is_backing(position) {
                    if position.kind == PositionKind::Xms {
                        totals.paired_with_xms.push((asset.clone(), fair));
                    }
                    totals.assets.push((asset.clone(), fair));
                }
            }
        }
        Ok(totals)
    }

    /// uusdm of `supply` that the treasury does not own.
    pub fn user_owned(&self, supply: Uint128) -> Uint128 {
        supply.saturating_sub(self.usdm_now)
    }

    /// uusdm of `supply` that external assets have to cover. The assets paired with USDM count at their fair
    /// value, so USDM must not count above its own: USDM that users sold to a pool is covered by what they
    /// took out of it.
    pub fn to_cover(&self, supply: Uint128) -> Uint128 {
        supply.saturating_sub(self.usdm_now.min(self.usdm_fair))
    }

    /// Treasury-owned USDM for the supply cap: the lower of minted USDM and its fair value.
    pub fn usdm_cap(&self) -> Uint128 {
        self.usdm_minted.min(self.usdm_fair)
    }

    pub fn of(&self, asset: &Asset) -> Result<Uint128, ContractError> {
        let own = self.assets.iter().filter(|(other, _)| other == asset);
        Ok(own.map(|(_, units)| *units).try_fold(Uint128::zero(), Uint128::checked_add)?)
    }
}

type Worth<'a> = (&'a Position, Vec<Uint128>, Vec<Uint128>);

/// Fair share and actual share of the reserves of each position, by asset and rounded down; none if the swap
/// contract fails.
fn fair<'a>(
    querier: QuerierWrapper,
    positions: &'a [Position],
) -> Result<Option<Vec<Worth<'a>>>, ContractError> {
    let held: Vec<&Position> = positions.iter().filter(|position| !position.lp.is_zero()).collect();
    let Some(first) = held.first() else {
        return Ok(Some(vec![]));
    };
    let pools: Vec<u32> = held.iter().map(|position| position.pool).collect();
    let Ok(observed) = swap::observe(querier, &first.swap, &pools, &[TWAP_WINDOW]) else {
        return Ok(None);
    };
    let worth: Result<_, _> = held
        .into_iter()
        .zip(&observed.pools)
        .map(|(position, pool)| {
            // The pool was empty a block ago, so the treasury has just opened it.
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
                PositionKind::Yield => at_most_cost(position, &fair?, &now)?,
                PositionKind::Usdm | PositionKind::Xms => fair?,
            };
            Ok((position, fair, now))
        })
        .collect();
    worth.map(Some)
}

/// Fair reserves of a whole pool, at the average price or that of the previous block, whichever gives less of
/// an asset. Zero for a pool without a price.
pub fn sides(pool: &PoolObservation) -> Result<Vec<u128>, ContractError> {
    let Some(prices) = pool.prices.first().map(BasePrice::span) else {
        return Ok(vec![0; pool.assets.len()]);
    };
    let side = |index| pool.side_floor(index, prices);
    Ok((0..pool.assets.len()).map(side).collect::<Result<_, _>>()?)
}

/// Losses count immediately, profits only when withdrawn (R51). Counts the actual reserves, because a falling
/// asset fills the pool, but in total at most D and at most the cost.
fn at_most_cost(
    position: &Position,
    fair: &[Uint128],
    now: &[Uint128],
) -> Result<Vec<Uint128>, ContractError> {
    let whole = |amounts: &[Uint128]| -> Result<u128, ContractError> {
        let mut sum = 0u128;
        for (amount, decimals) in amounts.iter().zip(&position.decimals) {
            // With 18 decimals, at a dollar each.
            let scale = 10u128.checked_pow(u32::from(18u8.saturating_sub(*decimals))).unwrap_or(u128::MAX);
            sum = sum.saturating_add(mars_math::mul_div_floor(amount.u128(), scale, 1)?);
        }
        Ok(sum)
    };
    let (max, all) = (whole(&position.cost)?.min(whole(fair)?), whole(now)?);
    let kept = |amount: &Uint128| match all {
        0 => Ok(Uint128::zero()),
        _ => Ok(Uint128::new(mars_math::mul_div_floor(amount.u128(), max.min(all), all)?)),
    };
    now.iter().map(kept).collect()
}

/// Registers a pool as the owner. All positions must be in the same swap contract.
pub fn register(
    deps: DepsMut,
    sender: &Addr,
    swap: String,
    pool: u32,
    kind: PositionKind,
    cap: Uint128,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let swap = checked_address(deps.api, "swap", &swap)?;
    let positions = load(deps.storage)?;
    if let Some(other) = positions.iter().find(|other| other.swap != swap) {
        return Err(InvalidInput::new("swap", swap, &other.swap).into());
    }
    if positions.iter().any(|other| other.pool == pool) {
        return Err(ListError::duplicate("the position", pool).into());
    }
    ListError::unless_at_most("positions", positions.len().saturating_add(1), MAX_POSITIONS)?;
    let response = swap::pool(deps.querier, &swap, pool)?;
    let assets: Vec<Asset> = response.assets.iter().map(|entry| entry.asset.clone()).collect();
    check_pool(deps.as_ref(), kind, &response.kind, &assets)?;
    let position = Position {
        swap,
        pool,
        kind,
        lp_token: response.lp_token,
        decimals: response.assets.iter().map(|entry| entry.decimals).collect(),
        cap,
        exit_only: false,
        lp: Uint128::zero(),
        minted: Uint128::zero(),
        cost: vec![Uint128::zero(); assets.len()],
        assets,
        sliced: None,
    };
    save(deps.storage, &position)?;
    Ok(Response::new().add_attribute("action", "register_position").add_event(announced(&position)))
}

/// Requires USDM or XMS paired with one stablecoin, or a stable pool of stablecoins only.
fn check_pool(
    deps: Deps,
    kind: PositionKind,
    curve: &PoolKind,
    assets: &[Asset],
) -> Result<(), ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let registry = REGISTRY.load(deps.storage)?;
    let level_one = |asset: &&Asset| {
        registry.iter().any(|listing| listing.asset == **asset && listing.level == Level::Stable)
    };
    let own = match kind {
        PositionKind::Usdm => Some(config.usdm_asset()),
        PositionKind::Xms => Some(config.xms_asset()),
        PositionKind::Yield => None,
    };
    let others = assets.iter().filter(|asset| Some(*asset) != own.as_ref());
    let stable = matches!(curve, PoolKind::Stable { .. });
    let right = match kind {
        PositionKind::Usdm => assets.len() == 2 && others.clone().count() == 1,
        PositionKind::Xms => assets.len() == 2 && others.clone().count() == 1 && !stable,
        PositionKind::Yield => stable,
    };
    if right && others.clone().count() == others.filter(level_one).count() {
        return Ok(());
    }
    let names: Vec<String> = assets.iter().map(Asset::to_string).collect();
    let limit = match kind {
        PositionKind::Usdm => "USDM and one level-1 asset",
        PositionKind::Xms => "XMS and one level-1 asset, constant product",
        PositionKind::Yield => "a stable pool of level-1 assets",
    };
    Err(InvalidInput::new("pool", names.join(" "), limit).into())
}

pub fn update(
    deps: DepsMut,
    sender: &Addr,
    pool: u32,
    cap: Option<Uint128>,
    exit_only: Option<bool>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let mut position = of_pool(deps.storage, pool)?;
    let reopens = position.kind == PositionKind::Xms && position.exit_only && exit_only == Some(false);
    if reopens && !position.lp.is_zero() {
        // Its assets stop counting as backing.
        let state = State::load(deps.storage)?;
        let totals = PositionTotals::query(deps.as_ref(), &state.config)?;
        surplus::after_pairing(deps.as_ref(), &state, &totals, Uint128::zero())?;
    }
    position.cap = cap.unwrap_or(position.cap);
    position.exit_only = exit_only.unwrap_or(position.exit_only);
    save(deps.storage, &position)?;
    Ok(Response::new().add_attribute("action", "update_position").add_event(announced(&position)))
}

/// Removes an empty position as the owner, to make room for another.
pub fn unregister(deps: DepsMut, sender: &Addr, pool: u32) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let position = of_pool(deps.storage, pool)?;
    if !position.lp.is_zero() {
        return Err(InvalidInput::new("LP units of the position", position.lp, 0).into());
    }
    let mut positions = load(deps.storage)?;
    positions.retain(|other| other.pool != pool);
    POSITIONS.save(deps.storage, &positions)?;
    // For indexers, a removed position is one that is closed.
    let closed = events::PositionSet { pool, cap: Uint128::zero(), exit_only: true };
    Ok(Response::new().add_attribute("action", "unregister_position").add_event(closed))
}

pub fn list(deps: Deps) -> Result<PositionsResponse, ContractError> {
    let positions = load(deps.storage)?;
    let worth = fair(deps.querier, &positions)?.unwrap_or_default();
    let totals = PositionTotals::query(deps, &CONFIG.load(deps.storage)?)?;
    let entry = |position: &Position| PositionEntry {
        position: position.clone(),
        fair: worth
            .iter()
            .find(|(other, ..)| other.pool == position.pool)
            .map_or_else(|| vec![Uint128::zero(); position.assets.len()], |(_, fair, _)| fair.clone()),
    };
    Ok(PositionsResponse {
        positions: positions.iter().map(entry).collect(),
        treasury_owned_cap: CLOSING.load(deps.storage)?.treasury_owned,
        treasury_owned_now: totals.usdm_now,
    })
}

fn announced(position: &Position) -> events::PositionSet {
    let Position { pool, cap, exit_only, .. } = *position;
    events::PositionSet { pool, cap, exit_only }
}
