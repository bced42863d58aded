//! Pools of Mars Swap: finds the best route and computes price impacts.

use cosmwasm_std::{Decimal, Decimal256, Uint128, Uint256};
use mars_client::amount::Amount;
use mars_client::chain::Chain;
use mars_client::network::Asset;
use mars_client::route::{self, Goal};
use mars_client::{Error, list};
use mars_types::swap::{Hop, HopReceipt, PoolResponse, QueryMsg, SwapReceipt};
use mars_types::{AssetUnchecked, Simulation};
use serde::Serialize;

use crate::context::names::SWAP;
use crate::context::{Context, ask};
use crate::failure::Failure;
use crate::input::percent::{NOTABLE_IMPACT, Percent};

/// The simulation of a swap by the best route.
#[derive(Serialize)]
pub struct Quote {
    #[serde(flatten)]
    pub simulation: Simulation<SwapReceipt>,
    /// Share of the result that is lost because the swap moves the prices, without fees. None if a pool has
    /// no price.
    pub price_impact: Option<Decimal>,
    #[serde(skip)]
    pub route: Vec<Hop>,
}

pub async fn pools(context: &Context, chain: &Chain) -> Result<Vec<PoolResponse>, Failure> {
    Ok(list::pools(chain, &context.network()?.contract(SWAP)?.address).await?)
}

/// Finds the best route and simulates the swap.
pub async fn quote(
    context: &Context,
    chain: &Chain,
    offer: &AssetUnchecked,
    ask_for: &AssetUnchecked,
    goal: Goal,
) -> Result<Quote, Failure> {
    let (from, to) = (context.symbol(offer), context.symbol(ask_for));
    if offer == ask_for {
        return Err(Failure::usage(format!("{from} cannot be swapped for itself")));
    }
    let (Goal::Sell(amount) | Goal::Buy(amount)) = goal;
    if amount == 0 {
        return Err(Failure::usage(format!("the amount to swap from {from} to {to} is 0")));
    }
    let pools = pools(context, chain).await?;
    let pauses = list::swap_pauses(chain, &context.network()?.contract(SWAP)?.address).await?;
    let route = route::around_pauses(&pools, &pauses, offer, ask_for, goal).ok_or_else(|| {
        Failure::usage(format!("no route of at most 4 pools leads from {from} to {to} for this amount"))
    })?;
    let (offer, route) = (offer.clone(), route.hops);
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
    let simulation: Simulation<SwapReceipt> = ask(context, chain, SWAP, &query).await?;
    let price_impact = simulation.receipt.as_ref().and_then(|receipt| swap_impact(&pools, receipt));
    Ok(Quote { simulation, price_impact, route })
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

/// Share of the deposited value that is lost because the amounts are not in proportion to the reserves.
pub fn provide_impact(pool: &PoolResponse, amounts: &[Uint128], lp: Uint128) -> Option<Decimal> {
    let fair = total(pool, amounts)?.checked_div(total(pool, &pool.reserves)?).ok()?;
    let got = Decimal256::checked_from_ratio(lp.checked_add(Uint128::one()).ok()?, pool.lp_supply).ok()?;
    loss(got.checked_div(fair).ok()?)
}

/// Share of the LP tokens' value that a withdrawal does not pay out.
pub fn withdraw_impact(pool: &PoolResponse, lp: Uint128, amounts: &[Uint128]) -> Option<Decimal> {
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

/// Prints the price impact, and fails if it is above the maximum.
pub fn check_impact(context: &Context, impact: Option<Decimal>, max: Percent) -> Result<(), Failure> {
    let Some(impact) = impact.map(Percent::of) else {
        context.say("price impact unknown: a pool has no price yet");
        return Ok(());
    };
    if impact > max {
        return Err(Failure::Guarded {
            message: format!(
                "the price impact of {impact} % is above the maximum of {max} %: the trade is too large for the pools"
            ),
            hint: format!(
                "trade smaller amounts, or accept the impact with --max-impact {}",
                impact.rounded_up()
            ),
        });
    }
    let notable = if impact > NOTABLE_IMPACT { "warning: " } else { "" };
    context.say(format!("{notable}price impact: {impact} %"));
    Ok(())
}

/// Parses an amount of LP tokens: `5LP` or `5MLP-1`, or in base units `5000000ulp` or `5000000cw20:ADDRESS`.
pub fn lp_amount(pool: &PoolResponse, text: &str) -> Result<Uint128, Failure> {
    if text == "0" {
        return Ok(Uint128::zero());
    }
    if !text.is_empty() && text.chars().all(|c| c.is_ascii_digit() || c == '.') {
        return Err(Failure::usage(format!(
            "{text} has no unit; write {text}LP for whole LP tokens, or {text}ulp for base units"
        )));
    }
    let symbol = format!("MLP-{}", pool.pool);
    let token = Asset::cw20(pool.lp_token.as_str(), if text.ends_with(&symbol) { &symbol } else { "LP" }, 6);
    Ok(Amount::parse(text, &[token])?.value)
}

/// Sorts amounts in the order of the pool's assets. Missing ones are zero.
pub fn in_order(context: &Context, pool: &PoolResponse, given: Vec<Amount>) -> Result<Vec<Amount>, Failure> {
    let mut ordered: Vec<Amount> = pool
        .assets
        .iter()
        .map(|entry| Ok(Amount { value: Uint128::zero(), asset: context.asset(&entry.asset.to_string())? }))
        .collect::<Result<_, Failure>>()?;
    for amount in given {
        let slot = ordered.iter_mut().find(|entry| entry.asset == amount.asset);
        let slot = slot.ok_or_else(|| {
            Error::Usage(format!("pool {} does not hold {}", pool.pool, amount.asset.symbol))
        })?;
        slot.value = amount.value;
    }
    Ok(ordered)
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Addr;
    use mars_types::price::PriceBand;
    use mars_types::swap::{Fee, PoolAsset, PoolKind};
    use mars_types::{Asset as AssetId, AssetAmount, Bps};

    use super::*;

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
    fn swapping_a_third_of_a_pool_loses_a_third() {
        // 8 × 1 ÷ (2 + 1) = 2.67 million XMS, but a million USDC is worth 4 million XMS at the current price.
        let impact = swap(1_000_000_000_000, 2_666_666_666_666).unwrap();
        assert_eq!(Percent::of(impact).to_string(), "33.33");
        assert_eq!(swap(1, 4), Some(Decimal::zero()));
        assert_eq!(swap(10, 39), Some(Decimal::zero()), "rounding is not an impact");
    }

    #[test]
    fn unbalanced_liquidity_has_an_impact() {
        let pool = pool();
        let fair = [Uint128::new(8_000_000_000), Uint128::new(2_000_000_000)];
        assert_eq!(provide_impact(&pool, &fair, Uint128::new(4_000_000_000)), Some(Decimal::zero()));
        // 2,000 USDC alone are half the value, so 2,000 LP would be fair.
        let one = [Uint128::zero(), Uint128::new(2_000_000_000)];
        let impact = provide_impact(&pool, &one, Uint128::new(1_900_000_000)).unwrap();
        assert_eq!(Percent::of(impact).to_string(), "4.99");
        assert_eq!(withdraw_impact(&pool, Uint128::new(4_000_000_000), &fair), Some(Decimal::zero()));
        let impact = withdraw_impact(
            &pool,
            Uint128::new(2_000_000_000),
            &[Uint128::zero(), Uint128::new(1_900_000_000)],
        );
        assert_eq!(Percent::of(impact.unwrap()).to_string(), "4.99");
    }

    #[test]
    fn lp_tokens_need_a_unit() {
        let amount = |text: &str| lp_amount(&pool(), text).map(|units| units.u128());
        for (text, units) in [
            ("5000LP", 5_000_000_000),
            ("0.5LP", 500_000),
            ("7ulp", 7),
            ("7cw20:mars1lp", 7),
            ("0LP", 0),
            ("2MLP-1", 2_000_000),
        ] {
            assert_eq!(amount(text).unwrap(), units, "{text}");
        }
        let error = amount("5000").unwrap_err().message();
        assert!(error.contains("5000LP for whole") && error.contains("5000ulp for base units"), "{error}");
        for wrong in ["", "LP", "5USDC", "5cw20:mars1other", "1.5ulp", "2MLP-2"] {
            assert!(amount(wrong).is_err(), "{wrong}");
        }
    }
}
