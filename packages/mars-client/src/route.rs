//! Finds routes through the pools of Mars Swap. It computes the pools' curves like the contract does, so it
//! does not have to query every route.

use mars_math::{Curve, PoolFee};
use mars_types::pause::PauseEntry;
use mars_types::swap::{Hop, MAX_HOPS, PoolKind, PoolResponse, Switch};
use mars_types::{Asset, AssetUnchecked};

/// Maximum number of swaps to try in a search.
const MAX_TRIES: usize = 10_000;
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

/// Like [`best`], but avoids paused pools if that costs at most 5%. Anyone can create a pool at any price, and a
/// pause must not send trades there. Without such a detour, returns the paused route, whose simulation reports the pause.
pub fn around_pauses(
    pools: &[PoolResponse],
    pauses: &[PauseEntry<Switch>],
    offer: &AssetUnchecked,
    ask: &AssetUnchecked,
    goal: Goal,
) -> Option<Route> {
    let usual = best(pools, offer, ask, goal)?;
    best(&unpaused(pools, pauses), offer, ask, goal)
        .filter(|detour| detour.amount.abs_diff(usual.amount) <= usual.amount / DETOUR_DIVISOR)
        .or(Some(usual))
}

/// Finds the best route from `offer` to `ask` over at most four pools, without using a pool or asset twice.
/// None if there is no route or not enough liquidity. To avoid paused pools, see [`around_pauses`].
pub fn best(
    pools: &[PoolResponse],
    offer: &AssetUnchecked,
    ask: &AssetUnchecked,
    goal: Goal,
) -> Option<Route> {
    // For purchases, the search starts at the end.
    let (from, to, amount) = match goal {
        Goal::Sell(amount) => (offer, ask, amount),
        Goal::Buy(amount) => (ask, offer, amount),
    };
    let mut search = Search { pools, to, goal, tries: 0, best: None };
    search.extend(&mut vec![(0, from.clone())], amount);
    let (amount, path) = search.best?;
    let mut hops: Vec<Hop> = match goal {
        Goal::Sell(_) => {
            path.iter().skip(1).map(|(pool, ask)| Hop { pool: *pool, ask: ask.clone() }).collect()
        }
        // Each pool connects an entry with the previous one, whose asset it pays out.
        Goal::Buy(_) => path
            .windows(2)
            .filter_map(|pair| match pair {
                [(_, ask), (pool, _)] => Some(Hop { pool: *pool, ask: ask.clone() }),
                _ => None,
            })
            .collect(),
    };
    if matches!(goal, Goal::Buy(_)) {
        hops.reverse();
    }
    Some(Route { hops, amount })
}

struct Search<'a> {
    pools: &'a [PoolResponse],
    to: &'a AssetUnchecked,
    goal: Goal,
    tries: usize,
    /// The final amount, and the route: pools with the asset after each of them, and the start without a
    /// pool.
    best: Option<(u128, Vec<(u32, AssetUnchecked)>)>,
}

impl Search<'_> {
    fn extend(&mut self, path: &mut Vec<(u32, AssetUnchecked)>, amount: u128) {
        let Some((_, at)) = path.last().cloned() else {
            return;
        };
        if at == *self.to && path.len() > 1 {
            let better = self.best.as_ref().is_none_or(|(best, _)| match self.goal {
                Goal::Sell(_) => amount > *best,
                Goal::Buy(_) => amount < *best,
            });
            if better {
                self.best = Some((amount, path.clone()));
            }
            return;
        }
        if path.len() > MAX_HOPS {
            return;
        }
        for pool in self.pools.iter().filter(|pool| !pool.lp_supply.is_zero()) {
            let used = path.iter().any(|(id, _)| *id == pool.pool);
            let Some(here) = index_of(pool, &at).filter(|_| !used) else {
                continue;
            };
            for (there, entry) in pool.assets.iter().enumerate().filter(|(there, _)| *there != here) {
                let next = AssetUnchecked::from(entry.asset.clone());
                if self.tries >= MAX_TRIES || path.iter().any(|(_, seen)| *seen == next) {
                    continue;
                }
                self.tries = self.tries.saturating_add(1);
                let amount_after = match self.goal {
                    Goal::Sell(_) => out(pool, here, there, amount),
                    Goal::Buy(_) => cost(pool, there, here, amount),
                };
                if let Some(amount_after) = amount_after {
                    path.push((pool.pool, next));
                    self.extend(path, amount_after);
                    path.pop();
                }
            }
        }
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
mod tests {
    use cosmwasm_std::{Addr, Uint128};
    use mars_types::Bps;
    use mars_types::swap::{Fee, PoolAsset};

    use super::*;

    fn native(denom: &str) -> AssetUnchecked {
        AssetUnchecked::native(denom)
    }

    fn pool(id: u32, decimals_and_reserves: [(&str, u128); 2]) -> PoolResponse {
        PoolResponse {
            pool: id,
            kind: PoolKind::ConstantProduct {},
            assets: decimals_and_reserves
                .map(|(denom, _)| PoolAsset { asset: Asset::Native(denom.into()), decimals: 6 })
                .into(),
            fee: Fee { total: Bps(30), protocol: Bps(5) },
            lp_token: Addr::unchecked("lp"),
            lp_supply: Uint128::one(),
            reserves: decimals_and_reserves.map(|(_, reserve)| Uint128::new(reserve)).into(),
            fees_owed: vec![Uint128::zero(); 2],
            opened: Some(1),
            prices: vec![],
        }
    }

    fn steps(route: &Route) -> Vec<(u32, AssetUnchecked)> {
        route.hops.iter().map(|hop| (hop.pool, hop.ask.clone())).collect()
    }

    #[test]
    fn a_pause_does_not_send_trades_to_a_mispriced_pool() {
        let pauses = [PauseEntry { switch: Switch::Swap(1), state: Default::default(), paused: true }];
        for (reserve, expected) in [(960_000, 2), (940_000, 1)] {
            let pools = [
                pool(1, [("one", 1_000_000), ("two", 1_000_000)]),
                pool(2, [("one", 1_000_000), ("two", reserve)]),
            ];
            for goal in [Goal::Sell(1_000), Goal::Buy(1_000)] {
                let route = around_pauses(&pools, &pauses, &native("one"), &native("two"), goal).unwrap();
                assert_eq!(steps(&route), [(expected, native("two"))]);
            }
        }
    }

    #[test]
    fn best_route_depends_on_the_amount() {
        // A shallow pool directly, and two deep ones with a second fee.
        let pools = [
            pool(1, [("one", 1_000_000), ("two", 1_000_000)]),
            pool(2, [("one", 10_000_000_000), ("mid", 10_000_000_000)]),
            pool(3, [("two", 10_000_000_000), ("mid", 10_000_000_000)]),
        ];
        let sell = |amount| best(&pools, &native("one"), &native("two"), Goal::Sell(amount)).unwrap();
        assert_eq!(steps(&sell(1_000)), [(1, native("two"))]);
        let indirect = sell(100_000);
        assert_eq!(steps(&indirect), [(2, native("mid")), (3, native("two"))]);
        // 99,700 less a small price impact and the second fee.
        assert_eq!(indirect.amount, 99_398);
        let buy = |amount| best(&pools, &native("one"), &native("two"), Goal::Buy(amount)).unwrap();
        assert_eq!(steps(&buy(1_000)), [(1, native("two"))]);
        let indirect = buy(99_398);
        assert_eq!(steps(&indirect), [(2, native("mid")), (3, native("two"))]);
        assert!(indirect.amount <= 100_000 && indirect.amount > 99_990, "{indirect:?}");
    }

    #[test]
    fn no_route_without_pools_or_liquidity() {
        let pools = [pool(1, [("one", 1_000_000), ("two", 1_000_000)])];
        assert_eq!(best(&pools, &native("one"), &native("three"), Goal::Sell(1)), None);
        assert_eq!(
            best(&pools, &native("one"), &native("two"), Goal::Sell(1)),
            None,
            "the fee consumes everything"
        );
        assert_eq!(best(&pools, &native("one"), &native("two"), Goal::Buy(1_000_000)), None);
        let mut empty = pools[0].clone();
        empty.lp_supply = Uint128::zero();
        assert_eq!(best(&[empty], &native("one"), &native("two"), Goal::Sell(1_000)), None);
    }

    #[test]
    fn at_most_four_pools() {
        let chain: Vec<PoolResponse> = (0..5u32)
            .map(|at| {
                pool(at + 1, [(&format!("a{at}"), 1_000_000_000), (&format!("a{}", at + 1), 1_000_000_000)])
            })
            .collect();
        let four = best(&chain, &native("a0"), &native("a4"), Goal::Sell(1_000_000)).unwrap();
        assert_eq!(four.hops.len(), 4);
        assert_eq!(best(&chain, &native("a0"), &native("a5"), Goal::Sell(1_000_000)), None);
    }
}
