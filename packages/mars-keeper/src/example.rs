//! The example keeper file, adapted to a network.

use cosmwasm_std::Decimal;
use mars_client::Result;
use mars_client::network::{GasPrice, Network};

use crate::config::EXAMPLE;

/// `max_gas_price`, as a multiple of the usual one.
const MAX_BID: Decimal = Decimal::percent(400);
/// The gas that `max_daily_spend` buys at that price. It is enough to liquidate the launch's 2,500 smallest loans.
const DAILY_GAS: u64 = 2_000_000_000;
const XMS: &str = "# [[asset]]\n# name = \"XMS\"\n# min_sources = 1\n# sources = [\"pool\"]\n";

/// [`EXAMPLE`], with fees that this network takes. On the Mars chain, it also reports XMS.
pub fn example(network: &Network) -> Result<String> {
    let tokens = &network.fees.fee_tokens;
    let find = |denom: &str| tokens.iter().find(|token| token.denom == denom);
    // The Mars chain lists USDM first, but its genesis gives keepers only XMS.
    let (None, Some(token)) = (find("umars"), find("uxms").or(tokens.first())) else {
        return Ok(EXAMPLE.into());
    };
    let denom = &token.denom;
    let max = GasPrice { amount: token.gas_price()?.amount.saturating_mul(MAX_BID), denom: denom.clone() };
    let text = EXAMPLE
        .replace("0.1umars", &format!("{}{denom}", max.amount))
        .replace("200MARS", &format!("{}{denom}", max.times(DAILY_GAS)?));
    Ok(if denom == "uxms" { text.replace(XMS, &XMS.replace("# ", "")) } else { text })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::Config;

    #[test]
    fn the_example_pays_in_a_coin_that_keepers_have() {
        for (denoms, price, spend, assets) in [
            (["uusdm", "umars"], "0.1umars", "200MARS", 2),
            (["uusdm", "uxms"], "0.32uxms", "640000000uxms", 3),
            (["untrn", "uatom"], "0.32untrn", "640000000untrn", 2),
        ] {
            let tokens = denoms.map(|denom| json!({"denom": denom, "average_gas_price": 0.08}));
            let network = json!({"chain_id": "c", "bech32_prefix": "mars", "fees": {"fee_tokens": tokens}});
            let config: Config =
                toml::from_str(&example(&serde_json::from_value(network).unwrap()).unwrap()).unwrap();
            assert_eq!(config.chain.max_gas_price, price.parse().unwrap());
            assert_eq!((config.chain.max_daily_spend.as_str(), config.assets.len()), (spend, assets));
        }
    }
}
