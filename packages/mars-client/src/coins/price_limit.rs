//! Refuses gas prices that are in the wrong unit, such as `0.02USDM` for `0.02uusdm`.

use cosmwasm_std::Decimal;

use super::Coins;
use crate::network::GasPrice;
use crate::{Error, Result};

/// A chosen price may be 10,000 times the listed one. Bids end at 125 times, and a wrong unit makes it a million.
const MAX_MULTIPLE: Decimal = Decimal::percent(1_000_000);
/// The limit of a chosen price if none is listed, in whole coins. A transfer would cost ten coins.
const MAX_UNLISTED: Decimal = Decimal::bps(1);
/// The limit of any price, in whole coins. It leaves room for chains whose coin is very cheap.
const MAX_PRICE: Decimal = Decimal::permille(5);
/// With fewer decimals, a whole coin may be worth as little as the base unit of another.
const MIN_DECIMALS: u32 = 6;
const TEN: Decimal = Decimal::percent(1_000);

impl Coins<'_> {
    /// Converts a price that a user chose to base units. Fails with `Usage` if its unit must be wrong.
    pub fn chosen_gas_price(self, chosen: &GasPrice) -> Result<GasPrice> {
        let price = self.in_base_units(chosen.clone())?;
        let GasPrice { amount, denom } = &price;
        let listed = self.listed_prices().find(|listed| listed.denom == *denom && !listed.amount.is_zero());
        let limit = match listed {
            Some(listed) => listed.amount.saturating_mul(MAX_MULTIPLE).max(Decimal::one()),
            None => self.limit(MAX_UNLISTED, denom),
        };
        let limit = limit.min(self.limit(MAX_PRICE, denom));
        if *amount <= limit {
            return Ok(price);
        }
        let mistake = match chosen.amount <= limit {
            true => format!("did you mean {}{denom}?", chosen.amount),
            false => "is it meant as the whole fee?".into(),
        };
        Err(Error::Usage(format!(
            "the gas price {}{} pays {amount}{denom} for each unit of gas, and the limit is {limit}{denom}; {mistake}",
            chosen.amount, chosen.denom
        )))
    }

    /// Fails with `Config` if the unit of a price in the network file must be wrong.
    pub fn check_listed_gas_prices(self) -> Result<()> {
        let minimums = self.network.fees.fee_tokens.iter().filter_map(|token| token.min_gas_price());
        for GasPrice { amount, denom } in self.listed_prices().chain(minimums) {
            let limit = self.limit(MAX_PRICE, &denom);
            if amount > limit {
                return Err(Error::Config(format!(
                    "the gas price of {denom} is {amount}, and the limit is {limit}; \
                     a network file's fees.fee_tokens are in base units for one unit of gas, like 0.025"
                )));
            }
        }
        Ok(())
    }

    fn listed_prices(self) -> impl Iterator<Item = GasPrice> {
        self.network.fees.fee_tokens.iter().filter_map(|token| token.gas_price().ok())
    }

    /// Converts a limit from whole coins to base units. A coin of unknown size has no limit.
    fn limit(self, coins: Decimal, denom: &str) -> Decimal {
        self.asset(denom).map_or(Decimal::MAX, |asset| scaled(coins, asset.decimals()))
    }
}

/// The highest gas price that clients accept for a coin with these decimals, in base units.
pub fn max_gas_price(decimals: u32) -> Decimal {
    scaled(MAX_PRICE, decimals)
}

fn scaled(coins: Decimal, decimals: u32) -> Decimal {
    if decimals < MIN_DECIMALS {
        return Decimal::MAX;
    }
    (0..decimals).try_fold(coins, |limit, _| limit.checked_mul(TEN)).unwrap_or(Decimal::MAX)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::network::{Asset, Network};
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("fees", "listed_prices") {
            let network: Network = serde_json::from_value(json!({
                "chain_id": "a", "bech32_prefix": "mars",
                "fees": {"fee_tokens": [{"denom": "umars", "average_gas_price": case["price"]}]},
                "assets": [Asset::native("umars", "MARS", field(&case, "decimals"))], "mars": {},
            }))
            .unwrap();
            assert_eq!(case["refused"], Coins::of(&network).check_listed_gas_prices().is_err(), "{case}");
        }
    }
}
