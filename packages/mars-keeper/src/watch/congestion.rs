//! Blocks that have no room for all transactions.

use cosmwasm_std::Decimal;
use mars_client::Result;
use mars_client::network::GasPrice;

use crate::alerts::{Alert, AlertKind};
use crate::tick::Tick;

/// From this multiple of the network file's gas price, the chain counts as congested.
const SURGE: Decimal = Decimal::percent(200);

/// Needs both signs: a backlog at the minimum price raises no quote, and high bids can keep the mempool short.
pub async fn alerts(tick: Tick<'_>) -> Result<Vec<Alert>> {
    let backlog = tick.chain().backlog().await?;
    let mut signs =
        Vec::from_iter(backlog.map(|count| format!("{count} transactions wait behind full blocks")));
    if let Some(token) = tick.network().fees.fee_tokens.first() {
        let usual = token.gas_price()?;
        signs.extend(
            tick.chain().quoted_gas_price(&token.denom).await?.and_then(|quote| surge(quote, &usual)),
        );
    }
    if signs.is_empty() {
        return Ok(vec![]);
    }
    let text = format!("the chain is congested: {}; low bids may expire", signs.join(", and "));
    Ok(vec![Alert::new(AlertKind::Congestion, "chain", text)])
}

fn surge(quote: Decimal, GasPrice { amount, denom }: &GasPrice) -> Option<String> {
    let is_high = !amount.is_zero() && quote >= amount.saturating_mul(SURGE);
    is_high.then(|| format!("gas costs {quote}{denom} instead of {amount}{denom}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn twice_the_usual_price_is_a_surge() {
        let usual = "0.02uusdm".parse().unwrap();
        assert_eq!(surge(Decimal::permille(39), &usual), None);
        assert_eq!(surge(Decimal::permille(40), &usual).unwrap(), "gas costs 0.04uusdm instead of 0.02uusdm");
    }
}
