//! Parses the assets and amounts of Mars Swap's commands.

use cosmwasm_std::Uint128;
use mars_client::Error;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::protocol::swap::Pair;
use mars_format::subject::Subject;
use mars_types::swap::PoolResponse;

use super::args::Routing;
use crate::context::Context;
use crate::failure::Failure;

impl Routing {
    pub fn pair(&self, context: &Context, offer: &Asset, ask: &Asset) -> Pair {
        context.subject.trades(offer, ask);
        Pair { offer: offer.into(), ask: ask.into(), with_pools: self.with_pool.clone() }
    }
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
