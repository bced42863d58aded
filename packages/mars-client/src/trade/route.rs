//! Finds routes through the pools of Mars Swap. It computes the pools' curves like the contract does, so it
//! does not have to query every route.

use std::collections::BTreeMap;

use mars_math::{Curve, PoolFee};
use mars_types::pause::PauseEntry;
use mars_types::swap::{Hop, MAX_HOPS, PoolKind, PoolResponse, Switch};
use mars_types::{Asset, AssetUnchecked};

/// The paths kept for each asset and length. They are the best, so no number of dust pools can hide a deep one.
const WIDTH: usize = 8;
/// A detour around paused pools may be worse than the best route by this fraction: 5%.
const DETOUR_DIVISOR: u128 = 20;

/// The fixed amount of a swap.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Goal {
    /// Sells this amount for as much as possible.
    Sell(u128),
    /// Buys this amount for as little as possible.
    Buy(u128),
}

impl Goal {
    /// The lower, the better.
    fn rank(self, route: &Route) -> u128 {
        match self {
            Self::Sell(_) => u128::MAX.saturating_sub(route.amount),
            Self::Buy(_) => route.amount,
        }
    }
}

/// A route from one asset to another.
#[derive(Debug, Clone, PartialEq)]
pub struct Route {
    pub hops: Vec<Hop>,
    /// The proceeds of a sale, or the cost of a purchase.
    pub amount: u128,
}

/// The pools in which swaps are not paused.
pub fn unpaused(pools: &[PoolResponse], pauses: &[PauseEntry<Switch>]) -> Vec<PoolResponse> {
    let is_paused = |id| pauses.iter().any(|entry| entry.paused && entry.switch == Switch::Swap(id));
    pools.iter().filter(|pool| !is_paused(pool.pool)).cloned().collect()
}

/// The routes to try, the best first. It avoids paused pools if that costs at most 5%, and so do the next best routes,
/// in case the contract refuses the first. Anyone can create a pool at any price, and a pause must not send trades
/// there. Without such a detour, returns the paused route, whose simulation reports the pause.
pub(crate) fn candidates(
    pools: &[PoolResponse],
    pauses: &[PauseEntry<Switch>],
    offer: &AssetUnchecked,
    ask: &AssetUnchecked,
    goal: Goal,
) -> Vec<Route> {
    let Some(usual) = best(pools, offer, ask, goal) else { return vec![] };
    let mut near = ranked(&unpaused(pools, pauses), offer, ask, goal, WIDTH);
    near.retain(|route| goal.rank(route).saturating_sub(goal.rank(&usual)) <= usual.amount / DETOUR_DIVISOR);
    if near.is_empty() { vec![usual] } else { near }
}

/// Finds the best route from `offer` to `ask` over at most four pools, without using a pool or asset twice.
/// None if there is no route or not enough liquidity. Includes paused pools.
pub fn best(
    pools: &[PoolResponse],
    offer: &AssetUnchecked,
    ask: &AssetUnchecked,
    goal: Goal,
) -> Option<Route> {
    ranked(pools, offer, ask, goal, WIDTH).into_iter().next()
}

/// The `width` best routes. Of equal ones, the shorter comes first.
fn ranked(
    pools: &[PoolResponse],
    offer: &AssetUnchecked,
    ask: &AssetUnchecked,
    goal: Goal,
    width: usize,
) -> Vec<Route> {
    // For purchases, the search starts at the end.
    let (from, to, amount) = match goal {
        Goal::Sell(amount) => (offer, ask, amount),
        Goal::Buy(amount) => (ask, offer, amount),
    };
    let mut found = Vec::new();
    let mut paths = vec![Path { route: Route { hops: vec![], amount }, at: from.clone(), before: vec![] }];
    for _ in 0..MAX_HOPS {
        let mut longer = Vec::new();
        for path in paths.drain(..) {
            longer.extend(pools.iter().flat_map(|pool| path.through(pool, goal)));
        }
        longer.sort_by_key(|path| goal.rank(&path.route));
        let mut kept = BTreeMap::<AssetUnchecked, usize>::new();
        for path in longer {
            let count = kept.entry(path.at.clone()).or_default();
            *count = count.saturating_add(1);
            if path.at == *to {
                found.push(path.route);
            } else if *count <= width {
                paths.push(path);
            }
        }
    }
    found.sort_by_key(|route| goal.rank(route));
    found.truncate(width);
    found
}

/// A part of a route, with the asset that it has reached and those that it has passed.
struct Path {
    route: Route,
    at: AssetUnchecked,
    before: Vec<AssetUnchecked>,
}

impl Path {
    fn through(&self, pool: &PoolResponse, goal: Goal) -> Vec<Self> {
        let Route { hops, amount } = &self.route;
        let is_usable = !pool.lp_supply.is_zero() && hops.iter().all(|hop| hop.pool != pool.pool);
        let Some(here) = index_of(pool, &self.at).filter(|_| is_usable) else { return vec![] };
        let before = [self.before.clone(), vec![self.at.clone()]].concat();
        let hop = |ask: &AssetUnchecked| vec![Hop { pool: pool.pool, ask: ask.clone() }];
        let assets = pool.assets.iter().map(|entry| AssetUnchecked::from(entry.asset.clone())).enumerate();
        let step = |(there, at)| {
            let (amount, hops) = match goal {
                Goal::Sell(_) => (out(pool, here, there, *amount)?, [hops.clone(), hop(&at)]),
                Goal::Buy(_) => (cost(pool, there, here, *amount)?, [hop(&self.at), hops.clone()]),
            };
            Some(Self { route: Route { hops: hops.concat(), amount }, at, before: before.clone() })
        };
        assets.filter(|(_, asset)| !before.contains(asset)).filter_map(step).collect()
    }
}

fn index_of(pool: &PoolResponse, asset: &AssetUnchecked) -> Option<usize> {
    let is = |own: &Asset| AssetUnchecked::from(own.clone()) == *asset;
    pool.assets.iter().position(|entry| is(&entry.asset))
}

/// The output of a pool for `amount` after fees, or none if it is zero.
fn out(pool: &PoolResponse, offer: usize, ask: usize, amount: u128) -> Option<u128> {
    let (decimals, reserves) = decimals_and_reserves(pool);
    let curve = mars_math::Pool { curve: curve(&pool.kind)?, decimals: &decimals };
    let gross = curve.out_floor(&reserves, offer, ask, amount).ok()?;
    let out = fee(pool).charge(gross).ok()?.out;
    (out > 0).then_some(out)
}

/// The cost of buying `expected` from a pool, or none if its reserve is too small.
fn cost(pool: &PoolResponse, offer: usize, ask: usize, expected: u128) -> Option<u128> {
    let (decimals, reserves) = decimals_and_reserves(pool);
    let curve = mars_math::Pool { curve: curve(&pool.kind)?, decimals: &decimals };
    let charged = fee(pool).gross_up(expected).ok()?;
    let gross = charged.out.checked_add(charged.fee)?;
    curve.in_ceil(&reserves, offer, ask, gross).ok().filter(|_| reserves.get(ask) > Some(&gross))
}

fn decimals_and_reserves(pool: &PoolResponse) -> (Vec<u8>, Vec<u128>) {
    let decimals = pool.assets.iter().map(|entry| entry.decimals).collect();
    (decimals, pool.reserves.iter().map(|reserve| reserve.u128()).collect())
}

fn fee(pool: &PoolResponse) -> PoolFee {
    PoolFee { total_bps: pool.fee.total.u128(), protocol_bps: pool.fee.protocol.u128() }
}

fn curve(kind: &PoolKind) -> Option<Curve> {
    Some(match kind {
        PoolKind::ConstantProduct {} => Curve::ConstantProduct,
        PoolKind::Stable { amplification, .. } => {
            let hundredths = amplification.atomics().u128().checked_div(10u128.pow(16))?;
            Curve::Stable { amplification: hundredths.try_into().ok()? }
        }
    })
}

#[cfg(test)]
mod tests;
