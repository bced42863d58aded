//! Quotes of the pools, and their price impact.

use cosmwasm_std::{Decimal, Decimal256, Isqrt, Uint128, Uint256};
use mars_types::swap::{Hop, HopReceipt, PoolAsset, PoolKind, PoolResponse, QueryMsg, SwapReceipt};
use mars_types::{AssetAmount, AssetUnchecked, Simulation};
use serde::Serialize;

use super::value::distance;
use super::{Attempt, Deal, Offer, PoolLoss, Prices, Way, offered};
use crate::protocol::pools;
use crate::trade::route::{self, Goal};
use crate::{Mars, Result};

/// The simulation of a swap by the best route.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct SwapQuote {
    #[serde(flatten)]
    pub simulation: Simulation<SwapReceipt>,
    /// Share of the result that is lost because the swap moves the prices, without fees. None if a pool has
    /// no price.
    pub price_impact: Option<Decimal>,
    #[serde(skip)]
    pub route: Vec<Hop>,
}

impl SwapQuote {
    /// None if the contract refuses the swap.
    pub fn deal(&self) -> Option<Deal> {
        Some(Deal { pays: self.simulation.receipt.as_ref()?.offer.clone(), offer: self.offer().ok()? })
    }

    pub(super) fn offer(&self) -> Attempt {
        let offer = offered(Way::Swap, self.simulation.clone(), |receipt| vec![receipt.ask])?;
        Ok(Offer { route: self.route.clone(), impact: self.price_impact.map(points), ..offer })
    }
}

/// A fraction of 1 in basis points, rounded down.
pub fn points(share: Decimal) -> i64 {
    Uint128::new(10_000).mul_floor(share).u128().try_into().unwrap_or(i64::MAX)
}

/// Simulates the best route that the contract accepts, or else returns its refusal of the best. None without a route.
pub async fn quote_swap(
    mars: &Mars,
    offer: &AssetUnchecked,
    ask: &AssetUnchecked,
    goal: Goal,
) -> Result<Option<SwapQuote>> {
    let (pools, pauses) = pools::known_with_pauses(mars, &[offer.clone(), ask.clone()]).await?;
    let mut refused = None;
    for candidate in route::candidates(&pools, &pauses, offer, ask, goal) {
        let (offer, route) = (offer.clone(), candidate.hops);
        let query = match goal {
            Goal::Sell(amount) => QueryMsg::SimulateSwap {
                offer,
                amount: amount.into(),
                route: route.clone(),
                min_out: None,
                deadline: None,
            },
            Goal::Buy(amount) => QueryMsg::SimulateSwapExactOut {
                offer,
                amount_out: amount.into(),
                route: route.clone(),
                max_in: None,
                deadline: None,
            },
        };
        let simulation: Simulation<SwapReceipt> = mars.swap().query(&query).await?;
        let price_impact = simulation.receipt.as_ref().and_then(|receipt| swap_impact(&pools, receipt));
        let quote = SwapQuote { simulation, price_impact, route };
        if quote.simulation.receipt.is_some() {
            return Ok(Some(quote));
        }
        refused.get_or_insert(quote);
    }
    Ok(refused)
}

/// Price impact of a swap over all its pools.
fn swap_impact(pools: &[PoolResponse], receipt: &SwapReceipt) -> Option<Decimal> {
    let mut left = Decimal256::one();
    for hop in &receipt.hops {
        let pool = pools.iter().find(|pool| pool.pool == hop.pool)?;
        left = left.checked_mul(hop_ratio(pool, hop)?).ok()?;
    }
    loss(left)
}

/// Output of a hop before fees, divided by its output at the pool's current price.
fn hop_ratio(pool: &PoolResponse, hop: &HopReceipt) -> Option<Decimal256> {
    let index = |asset| pool.assets.iter().position(|entry| entry.asset == asset);
    let (offer, ask_for) = (index(hop.offer.asset.clone())?, index(hop.ask.asset.clone())?);
    // Amounts are rounded down, which must not count as impact.
    let gross = hop.ask.amount.checked_add(hop.fee).ok()?.checked_add(Uint128::one()).ok()?;
    worth(pool, ask_for, gross)?.checked_div(worth(pool, offer, hop.offer.amount)?).ok()
}

/// What a deposit of `amounts` for `lp` tokens loses. LP tokens are worth the assets behind them, less what arbitrage
/// takes from a pool that is off the oracle's prices.
pub fn deposit_loss(prices: &Prices, pool: &PoolResponse, amounts: &[Uint128], lp: Uint128) -> PoolLoss {
    let distance = || {
        let reserves: Vec<Uint128> =
            pool.reserves.iter().zip(amounts).map(|(held, added)| held.saturating_add(*added)).collect();
        let held = after_arbitrage(prices, pool, &reserves)?;
        let got = held.checked_multiply_ratio(lp, pool.lp_supply.checked_add(lp).ok()?).ok()?;
        distance(dollars(prices, pool, amounts)?, got)
    };
    PoolLoss { distance: distance(), impact: provide_impact(pool, amounts, lp).map(points) }
}

/// The value of a pool's reserves once trades have moved it to the oracle's prices, in µUSD.
fn after_arbitrage(prices: &Prices, pool: &PoolResponse, reserves: &[Uint128]) -> Option<Uint128> {
    if let (PoolKind::ConstantProduct {}, [first, second]) =
        (&pool.kind, values(prices, pool, reserves)?.as_slice())
    {
        return Uint128::try_from(first.full_mul(*second).isqrt()).ok()?.checked_mul(Uint128::new(2)).ok();
    }
    // A stable pool fills up with its cheapest coin.
    let usd = pool.assets.iter().filter_map(|entry| Some(prices.get(&entry.asset)?.usd)).min()?;
    let mut cheapest = Prices::default();
    pool.assets.iter().for_each(|entry| cheapest.insert(entry.asset.clone(), entry.decimals, usd));
    dollars(&cheapest, pool, reserves)
}

/// What a withdrawal of `amounts` for `lp` tokens loses, beside one that is pro rata.
pub fn withdrawal_loss(prices: &Prices, pool: &PoolResponse, lp: Uint128, amounts: &[Uint128]) -> PoolLoss {
    let distance = || {
        let paid = dollars(prices, pool, &pool.reserves)?.checked_multiply_ratio(lp, pool.lp_supply).ok()?;
        distance(paid, dollars(prices, pool, amounts)?)
    };
    PoolLoss { distance: distance(), impact: withdraw_impact(pool, lp, amounts).map(points) }
}

/// The oracle's values of amounts of all assets of a pool, in µUSD. None unless all have a price.
fn values(prices: &Prices, pool: &PoolResponse, amounts: &[Uint128]) -> Option<Vec<Uint128>> {
    let value =
        |(entry, &amount): (&PoolAsset, _)| prices.value(&AssetAmount { asset: entry.asset.clone(), amount });
    pool.assets.iter().zip(amounts).map(value).collect()
}

fn dollars(prices: &Prices, pool: &PoolResponse, amounts: &[Uint128]) -> Option<Uint128> {
    values(prices, pool, amounts)?
        .into_iter()
        .try_fold(Uint128::zero(), |sum, value| sum.checked_add(value).ok())
}

/// Share of the deposited value that is lost because the amounts are not in proportion to the reserves.
fn provide_impact(pool: &PoolResponse, amounts: &[Uint128], lp: Uint128) -> Option<Decimal> {
    let fair = total(pool, amounts)?.checked_div(total(pool, &pool.reserves)?).ok()?;
    let got = Decimal256::checked_from_ratio(lp.checked_add(Uint128::one()).ok()?, pool.lp_supply).ok()?;
    loss(got.checked_div(fair).ok()?)
}

/// Share of the LP tokens' value that a withdrawal does not pay out.
fn withdraw_impact(pool: &PoolResponse, lp: Uint128, amounts: &[Uint128]) -> Option<Decimal> {
    let paid: Vec<Uint128> = amounts.iter().map(|amount| amount.saturating_add(Uint128::one())).collect();
    let got = total(pool, &paid)?.checked_div(total(pool, &pool.reserves)?).ok()?;
    loss(got.checked_div(Decimal256::checked_from_ratio(lp, pool.lp_supply).ok()?).ok()?)
}

/// Value of amounts of all assets of a pool, in whole tokens of the first.
fn total(pool: &PoolResponse, amounts: &[Uint128]) -> Option<Decimal256> {
    amounts.iter().enumerate().try_fold(Decimal256::zero(), |sum, (index, amount)| {
        sum.checked_add(worth(pool, index, *amount)?).ok()
    })
}

/// Value of an amount of one asset, in whole tokens of the pool's first asset at the current price.
fn worth(pool: &PoolResponse, index: usize, amount: Uint128) -> Option<Decimal256> {
    let decimals = pool.assets.get(index)?.decimals;
    let amount = Decimal256::from_atomics(Uint256::from(amount), decimals.into()).ok()?;
    match index.checked_sub(1) {
        None => Some(amount),
        // Prices are those of the first asset in the others.
        Some(index) => amount.checked_div(pool.prices.get(index)?.low.into()).ok(),
    }
}

fn loss(left: Decimal256) -> Option<Decimal> {
    Decimal::try_from(Decimal256::one().saturating_sub(left)).ok()
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Addr;
    use mars_types::price::PriceBand;
    use mars_types::swap::Fee;
    use mars_types::{Asset as AssetId, Bps};

    use super::*;
    use crate::vectors::{cases, field};

    /// 2,000,000 USDC and 8,000,000 XMS: XMS at 0.25 USDC.
    fn pool() -> PoolResponse {
        PoolResponse {
            pool: 1,
            kind: PoolKind::ConstantProduct {},
            assets: ["xms", "usdc"]
                .map(|denom| PoolAsset { asset: AssetId::Native(denom.into()), decimals: 6 })
                .into(),
            fee: Fee { total: Bps(30), protocol: Bps(5) },
            lp_token: Addr::unchecked("mars1lp"),
            lp_supply: Uint128::new(4_000_000_000_000),
            reserves: vec![Uint128::new(8_000_000_000_000), Uint128::new(2_000_000_000_000)],
            fees_owed: vec![Uint128::zero(); 2],
            opened: Some(1),
            prices: vec![PriceBand::exact(Decimal::percent(25))],
        }
    }

    fn swap(offered: u128, gross: u128) -> Option<Decimal> {
        let amount = |denom: &str, amount| AssetAmount { asset: AssetId::Native(denom.into()), amount };
        let fee = Uint128::new(gross / 1_000 * 3);
        let (offer, ask) = (amount("usdc", offered.into()), amount("xms", Uint128::new(gross) - fee));
        let hop = HopReceipt { pool: 1, offer: offer.clone(), ask: ask.clone(), fee, protocol_fee: fee };
        swap_impact(&[pool()], &SwapReceipt { offer, ask, hops: vec![hop] })
    }

    #[test]
    fn shared_vectors() {
        for case in cases("routes", "impacts") {
            let amount = |name| field::<Uint128>(&case, name).u128();
            assert_eq!(
                swap(amount("offered"), amount("gross")).map(points),
                case["impact"].as_i64(),
                "{case}"
            );
        }
    }

    #[test]
    fn liquidity_loses_in_a_mispriced_pool() {
        let mut prices = Prices::default();
        prices.insert(AssetId::Native("usdc".into()), 6, Decimal::one());
        let (pool, lp) = (pool(), Uint128::new(2_000_000_000));
        let usdc = [Uint128::zero(), Uint128::new(2_000_000_000)];
        assert_eq!(deposit_loss(&prices, &pool, &usdc, lp).distance, None);

        // XMS is worth half of its price in the pool.
        prices.insert(AssetId::Native("xms".into()), 6, Decimal::permille(125));
        let both = [Uint128::new(4_000_000_000), Uint128::new(1_000_000_000)];
        assert_eq!(deposit_loss(&prices, &pool, &both, lp).loss(), 571);
        assert_eq!(deposit_loss(&prices, &pool, &usdc, lp).loss(), 2_928);
        let xms = [Uint128::new(8_000_000_000), Uint128::zero()];
        assert_eq!(withdrawal_loss(&prices, &pool, lp, &xms).loss(), 3_333);
        assert_eq!(withdrawal_loss(&prices, &pool, lp, &usdc).distance, Some(-3_333));
    }

    #[test]
    fn unbalanced_liquidity_has_an_impact() {
        let pool = pool();
        let fair = [Uint128::new(8_000_000_000), Uint128::new(2_000_000_000)];
        assert_eq!(provide_impact(&pool, &fair, Uint128::new(4_000_000_000)), Some(Decimal::zero()));
        // 2,000 USDC alone are half the value, so 2,000 LP would be fair.
        let one = [Uint128::zero(), Uint128::new(2_000_000_000)];
        let impact = provide_impact(&pool, &one, Uint128::new(1_900_000_000)).unwrap();
        assert_eq!(points(impact), 499);
        assert_eq!(withdraw_impact(&pool, Uint128::new(4_000_000_000), &fair), Some(Decimal::zero()));
        let impact = withdraw_impact(
            &pool,
            Uint128::new(2_000_000_000),
            &[Uint128::zero(), Uint128::new(1_900_000_000)],
        );
        assert_eq!(points(impact.unwrap()), 499);
    }
}
