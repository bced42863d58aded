//! Pools of Mars Swap: quotes, the limit on price impact, and amounts.

use cosmwasm_std::Uint128;
use mars_client::Error;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::trade::route::Goal;
use mars_client::trade::{SwapQuote, quote_swap, trusted};
use mars_format::subject::Subject;
use mars_types::swap::PoolResponse;
use mars_types::{AssetAmount, AssetUnchecked};

use super::args::Routing;
use crate::context::Context;
use crate::contracts::trade::advise;
use crate::failure::Failure;

/// Finds the best route, simulates the swap, and says if the treasury pays more.
pub async fn quote(
    context: &Context,
    offer: &AssetUnchecked,
    ask_for: &AssetUnchecked,
    goal: Goal,
    routing: &Routing,
) -> Result<SwapQuote, Failure> {
    let (from, to) = (context.symbol(offer), context.symbol(ask_for));
    if offer == ask_for {
        return Err(Failure::usage(format!("{from} cannot be swapped for itself")));
    }
    let (Goal::Sell(amount) | Goal::Buy(amount)) = goal;
    if amount == 0 {
        return Err(Failure::usage(format!("the amount to swap from {from} to {to} is 0")));
    }
    context.subject.trades(&context.asset(&offer.to_string())?, &context.asset(&ask_for.to_string())?);
    let mut network = context.network_file()?.clone();
    for &pool in &routing.with_pool {
        let named = context.swap().pool(pool).await?;
        network.assets.extend(named.assets.into_iter().map(|held| Asset::unnamed(&held.asset.into())));
    }
    let quote =
        quote_swap(&mars_client::Mars::new(context.chain().clone(), network), offer, ask_for, goal).await?;
    let paid = match goal {
        Goal::Sell(amount) => Some(amount.into()),
        Goal::Buy(_) => {
            quote.as_ref().and_then(|quote| Some(quote.simulation.receipt.as_ref()?.offer.amount))
        }
    };
    if let Some(amount) = paid {
        let pays = AssetAmount { asset: trusted(offer.clone()), amount };
        advise(context, &pays, &trusted(ask_for.clone()), quote.as_ref()).await;
    }
    quote.ok_or_else(|| {
        Failure::usage(format!(
            "no route of at most 4 pools leads from {from} to {to} for this amount; marsd tx trade also tries the treasury, \
             and --with-pool a pool of unknown tokens"
        ))
    })
}

/// Parses an amount of LP tokens: `5LP` or `5MLP-1`, or in base units `5000000ulp` or `5000000cw20:ADDRESS`.
pub fn lp_amount(subject: &Subject, pool: &PoolResponse, text: &str) -> Result<Uint128, Failure> {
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
    let amount = Amount::parse(text, &[token])?;
    subject.was_typed(&amount);
    Ok(amount.value)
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
    use super::*;

    fn pool() -> PoolResponse {
        serde_json::from_value(serde_json::json!({
        "pool": 1, "kind": {"constant_product": {}}, "fee": {"total": 30, "protocol": 5},
        "lp_token": "mars1lp", "lp_supply": "0", "assets": [], "reserves": [], "fees_owed": [], "prices": [],
    }))
    .unwrap()
    }

    #[test]
    fn lp_tokens_need_a_unit() {
        let amount = |text: &str| lp_amount(&Subject::default(), &pool(), text).map(|units| units.u128());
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
