//! Seeds the treasury's empty pools at launch. A launch never touches a pool that already has liquidity, so
//! price manipulation can neither block it nor profit from it.

use cosmwasm_std::{Addr, CosmosMsg, Deps, Env, Uint128};
use mars_access::tokens;
use mars_math::{bps_of_floor, mul_div_floor, units_of_value_floor, value_floor, PRICE_ONE};
use mars_types::launch::{LaunchPool, USDM_POOL_BPS};
use mars_types::treasury::{Position, PositionKind};
use mars_types::{events, Asset};

use crate::error::ContractError;
use crate::liquidity::provide;
use crate::state::Listing;
use crate::valuation::swap;

/// The initial deposit into an empty pool, and the resulting position.
pub struct Opening {
    pub position: Position,
    pub amounts: Vec<Uint128>,
    pub lp: Uint128,
    /// Stablecoin added to the pool, in base units.
    pub asset: Uint128,
    /// USDM minted for the pool, in uusdm.
    pub usdm: Uint128,
    /// XMS taken from the reserve, in uxms.
    pub xms: Uint128,
}

/// Stablecoin funds for seeding pools: either the accepted deposits or surplus.
pub struct Raised<'a> {
    /// All of the treasury's positions.
    pub positions: &'a [Position],
    pub listing: &'a Listing,
    /// Amount available, in base units.
    pub accepted: Uint128,
    /// Credited price, in USD per whole token with 18 decimals.
    pub credited18: u128,
}

/// Positions of this kind that contain `asset` and can be seeded at launch.
pub(crate) fn eligible_positions<'a>(
    positions: &'a [Position],
    kind: PositionKind,
    asset: &'a Asset,
) -> impl Iterator<Item = &'a Position> {
    positions.iter().filter(move |position| {
        position.kind == kind && !position.exit_only && position.assets.contains(asset)
    })
}

impl Raised<'_> {
    /// Prepares the initial USDM liquidity by pairing a share of the deposits with USDM of equal value.
    pub fn beside_usdm(&self, deps: Deps, env: &Env) -> Result<Option<Opening>, ContractError> {
        let asset = bps_of_floor(self.accepted.u128(), USDM_POOL_BPS)?;
        self.prepare_seed_deposit(deps, env, PositionKind::Usdm, asset, PRICE_ONE)
    }

    /// Prepares the initial XMS liquidity by pairing these funds, which must be surplus, with reserve XMS at
    /// the opening price.
    pub fn beside_xms(
        &self,
        deps: Deps,
        env: &Env,
        open_price18: u128,
    ) -> Result<Option<Opening>, ContractError> {
        self.prepare_seed_deposit(deps, env, PositionKind::Xms, self.accepted.u128(), open_price18)
    }

    /// Seeds the first eligible empty pool, up to the position's cap. Returns `None` if there is no such
    /// pool.
    fn prepare_seed_deposit(
        &self,
        deps: Deps,
        env: &Env,
        kind: PositionKind,
        wanted: u128,
        own_price18: u128,
    ) -> Result<Option<Opening>, ContractError> {
        let decimals = self.listing.decimals;
        for position in eligible_positions(self.positions, kind, &self.listing.asset) {
            let asset = wanted.min(units_of_value_floor(position.cap.u128(), self.credited18, decimals)?);
            let worth = value_floor(asset, self.credited18, decimals)?;
            let own = mul_div_floor(worth, PRICE_ONE, own_price18)?;
            if own == 0 {
                continue;
            }
            let (asset, own) = (Uint128::new(asset), Uint128::new(own));
            let amount = |entry: &Asset| if *entry == self.listing.asset { asset } else { own };
            let amounts: Vec<Uint128> = position.assets.iter().map(amount).collect();
            let Position { swap, pool, .. } = position;
            let treasury = Some(&env.contract.address);
            let provided = swap::simulate_provide(deps.querier, swap, *pool, &amounts, treasury);
            // Only the initial liquidity of a pool locks LP tokens.
            let is_empty = match &provided {
                Ok(receipt) => !receipt.locked.is_zero(),
                Err(_) => swap::pool(deps.querier, swap, *pool)?.lp_supply.is_zero(),
            };
            if !is_empty {
                continue;
            }
            return Opening::new(position.clone(), amounts, provided?.lp, asset, own).map(Some);
        }
        Ok(None)
    }
}

impl Opening {
    fn new(
        mut position: Position,
        amounts: Vec<Uint128>,
        lp: Uint128,
        asset: Uint128,
        own: Uint128,
    ) -> Result<Self, ContractError> {
        let is_usdm = position.kind == PositionKind::Usdm;
        let (usdm, xms) = if is_usdm { (own, Uint128::zero()) } else { (Uint128::zero(), own) };
        position.lp = position.lp.checked_add(lp)?;
        position.minted = position.minted.checked_add(usdm)?;
        for (cost, amount) in position.cost.iter_mut().zip(&amounts) {
            *cost = cost.checked_add(*amount)?;
        }
        Ok(Self { position, amounts, lp, asset, usdm, xms })
    }

    /// The entry for this pool in the launch receipt.
    pub fn told(&self) -> LaunchPool {
        LaunchPool { pool: self.position.pool, amounts: self.amounts.clone(), lp: self.lp }
    }

    /// Builds the messages and event for seeding the pool.
    pub fn execute(
        self,
        env: &Env,
        usdm: &Addr,
        sender: &Addr,
    ) -> Result<(Vec<CosmosMsg>, events::Allocated), ContractError> {
        let mut messages = vec![];
        if !self.usdm.is_zero() {
            messages.push(tokens::mint(usdm, &env.contract.address, self.usdm)?);
        }
        let deadline = env.block.time.seconds();
        messages.extend(provide::messages(&self.position, &self.amounts, self.lp, deadline)?);
        let event = events::Allocated {
            sender: sender.clone(),
            pool: self.position.pool,
            usdm: self.usdm,
            amounts: events::list(&self.amounts),
            lp: self.lp,
            reward: Uint128::zero(),
        };
        Ok((messages, event))
    }
}
