//! Chooses the coin for a transaction's fee.
//!
//! The chain takes the fee before it runs the messages, and only from coins.

use cosmwasm_std::Uint128;
use mars_types::AssetUnchecked;

use super::{Coins, Convert, Prepared, coin_balance};
use crate::chain::Chain;
use crate::network::{Asset, GasPrice};
use crate::{Error, Result};

/// Whether an account can pay a fee.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Affordable {
    Yes,
    /// It can pay the fee or what the messages spend, but not both.
    NotBoth {
        /// The maximum amount of the fee coin that the messages can spend.
        spendable: Uint128,
    },
    No,
}

impl Coins<'_> {
    /// The prices in which fees are offered, the preferred one first: USDM where the network converts, otherwise
    /// as in the network file. A network without coins uses only its first.
    pub fn gas_prices(self) -> Result<Vec<GasPrice>> {
        let mut accepted: Vec<_> = self.network.fees.fee_tokens.iter().collect();
        match self.pairs().next() {
            None => accepted.truncate(1),
            Some(usdm) if self.convert()? == Convert::Always => {
                accepted.sort_by_key(|fee| fee.denom != usdm.denom)
            }
            Some(_) => {}
        }
        accepted.into_iter().map(|fee| fee.gas_price()).collect()
    }

    /// Like [`GasPrice::in_base_units`], and also for USDM and XMS.
    pub fn in_base_units(self, price: GasPrice) -> Result<GasPrice> {
        if self.network.fees.fee_tokens.iter().any(|fee| fee.denom == price.denom) {
            return Ok(price);
        }
        let as_coin = |asset: &Asset| match self.pair(&asset.into()) {
            Some(pair) => Asset::native(pair.denom, &asset.symbol, asset.decimals()),
            None => asset.clone(),
        };
        price.in_base_units(&self.network.assets.iter().map(as_coin).collect::<Vec<_>>())
    }

    /// Whether the signer of a transaction can pay `fee` units of `denom` for it. Messages that exceed the balance
    /// by themselves are left for the chain to judge, because an earlier one may pay for a later one.
    pub async fn affords(
        self,
        chain: &Chain,
        signer: &str,
        tx: &Prepared,
        denom: &str,
        fee: Uint128,
    ) -> Result<Affordable> {
        let coins = coin_balance(chain, signer, denom).await?;
        let Ok(left) = coins.checked_sub(fee) else { return Ok(Affordable::No) };
        let Some(&spent) = tx.spending.get(denom).filter(|spent| **spent > left) else {
            return Ok(Affordable::Yes);
        };
        let balance = self.balance(chain, signer, &AssetUnchecked::native(denom)).await?;
        let spendable = balance.saturating_sub(fee);
        Ok(if spendable < spent && spent <= balance {
            Affordable::NotBoth { spendable }
        } else {
            Affordable::Yes
        })
    }
}

impl GasPrice {
    /// The fee for a gas limit, rounded up.
    pub fn times(&self, gas: u64) -> Result<Uint128> {
        let fee = Uint128::from(gas).checked_mul_ceil(self.amount);
        fee.map_err(|error| Error::Usage(format!("gas {gas} at {}: {error}", self.amount)))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::network::Network;

    fn network(coins: &Value, convert: &Value) -> Network {
        let fees = ["umars", "uusdc", "uusdm"].map(|denom| json!({"denom": denom, "low_gas_price": 1}));
        let contracts = json!({"usdm": {"address": "mars1usdm", "code_id": 1, "checksum": ""}});
        serde_json::from_value(json!({
            "chain_id": "a", "bech32_prefix": "mars", "fees": {"fee_tokens": fees},
            "assets": [Asset::cw20("mars1usdm", "USDM", 6)],
            "mars": {"contracts": contracts, "coins": coins, "convert": convert},
        }))
        .unwrap()
    }

    #[test]
    fn usdm_comes_first_only_where_it_is_open_and_the_network_converts() {
        let order = |coins: &Value, convert: Value| {
            let prices = Coins::of(&network(coins, &convert)).gas_prices();
            prices.map(|prices| prices.into_iter().map(|price| price.denom).collect::<Vec<_>>().join(" "))
        };
        let open = json!({"usdm": "uusdm"});
        assert_eq!(order(&open, json!(true)).unwrap(), "uusdm umars uusdc");
        assert_eq!(order(&open, json!("as_needed")).unwrap(), "umars uusdc uusdm");
        assert_eq!(order(&json!({}), json!(true)).unwrap(), "umars");
        assert!(order(&open, json!("true")).unwrap_err().to_string().contains("mars.convert"));
    }

    #[test]
    fn gas_can_be_priced_in_usdm() {
        let network = network(&json!({"usdm": "uusdm"}), &json!(false));
        for text in ["0.02uusdm", "0.00000002USDM"] {
            let price = Coins::of(&network).in_base_units(text.parse().unwrap()).unwrap();
            assert_eq!(price, "0.02uusdm".parse::<GasPrice>().unwrap());
        }
    }
}
