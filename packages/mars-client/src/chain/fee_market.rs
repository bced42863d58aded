//! Gas prices of chains that set them by demand.

use std::time::{Duration, Instant};

use cosmrs::proto::cosmos::base::v1beta1::DecCoin;
use cosmwasm_std::Decimal;
use futures_util::future::join_all;
use prost::Message;

use super::Chain;
use crate::chain::transport::locked;
use crate::network::{FeeToken, GasPrice};
use crate::{Error, Result};

/// Factor for the market's price, which can rise before the transaction is in a block.
const MARGIN: Decimal = Decimal::percent(125);
/// A node must not be able to name any fee, so its price counts only up to 100 times the listed one.
const MAX_FACTOR: Decimal = Decimal::percent(10_000);
/// How long a chain counts as having no fee market. An upgrade of its nodes can add one.
const ABSENT_FOR: Duration = Duration::from_secs(60);

/// What a client has found out about the chain's fee market.
#[derive(Debug, Clone, Copy, Default)]
pub(super) enum Discovery {
    #[default]
    NotAsked,
    Found(FeeMarket),
    Absent(Instant),
}

#[derive(Debug, Clone, Copy)]
pub(super) enum FeeMarket {
    /// The queries of the module `feemarket`, as on the Mars chain, the Cosmos Hub and Neutron.
    Feemarket,
    Osmosis,
    Injective,
}

/// A message whose only field is a denom or a decimal.
#[derive(Clone, PartialEq, Message)]
struct Text {
    #[prost(string, tag = "1")]
    text: String,
}

#[derive(Clone, PartialEq, Message)]
struct GasPriceResponse {
    #[prost(message, optional, tag = "1")]
    price: Option<DecCoin>,
}

#[derive(Clone, PartialEq, Message)]
struct InjectiveResponse {
    #[prost(message, optional, tag = "1")]
    base_fee: Option<Text>,
}

impl Chain {
    /// The gas price to offer: that of the chain's fee market, or else `listed`, from the network file.
    /// It is at most [`GasPrice::max_bid`] of `listed`.
    pub async fn gas_price(&self, listed: GasPrice) -> Result<GasPrice> {
        Ok(offered(self.market_gas_price(&listed.denom).await?, listed, Decimal::zero()))
    }

    /// Like [`Chain::gas_price`], but never below the minimum that the network file gives for the coin.
    pub async fn gas_price_in(&self, token: &FeeToken) -> Result<GasPrice> {
        let minimum = token.min_gas_price().map_or(Decimal::zero(), |price| price.amount);
        Ok(offered(self.market_gas_price(&token.denom).await?, token.gas_price()?, minimum))
    }

    /// The gas price of the chain's fee market, plus a quarter. None if there is no market for this coin.
    pub async fn market_gas_price(&self, denom: &str) -> Result<Option<Decimal>> {
        Ok(self.quoted_gas_price(denom).await?.map(|price| price.saturating_mul(MARGIN)))
    }

    /// The current gas price of the chain's fee market, without a margin. None if there is no market for this coin.
    pub async fn quoted_gas_price(&self, denom: &str) -> Result<Option<Decimal>> {
        let known = *locked(&self.shared.fee_market);
        let markets = match known {
            Discovery::Found(market) => vec![market],
            Discovery::Absent(since) if since.elapsed() < ABSENT_FOR => return Ok(None),
            _ => vec![FeeMarket::Feemarket, FeeMarket::Osmosis, FeeMarket::Injective],
        };
        // The Mars chain keeps no prices of past blocks.
        let latest = self.clone().at(None);
        let prices = join_all(markets.iter().map(|market| latest.base_fee(*market, denom))).await;
        for (market, price) in markets.into_iter().zip(prices) {
            let price = match price {
                Err(Error::Rejected(refused)) if refused.is_unknown_query() => continue,
                // The market does not take this coin.
                Err(Error::Rejected(_) | Error::NotFound(_)) => return Ok(None),
                price => price?,
            };
            *locked(&self.shared.fee_market) = Discovery::Found(market);
            let Some(text) = price else { return Ok(None) };
            // Protobuf has decimals as integers times 10^18.
            let atomics = text.parse().map_err(|_| self.protocol(format!("{text:?} is not a gas price")))?;
            return Ok(Some(Decimal::new(atomics)).filter(|price| !price.is_zero()));
        }
        if !matches!(known, Discovery::Found(_)) {
            *locked(&self.shared.fee_market) = Discovery::Absent(Instant::now());
        }
        Ok(None)
    }

    async fn base_fee(&self, market: FeeMarket, denom: &str) -> Result<Option<String>> {
        match market {
            FeeMarket::Feemarket => {
                let request = Text { text: denom.into() };
                let response: GasPriceResponse =
                    self.query("/feemarket.feemarket.v1.Query/GasPrice", &request).await?;
                Ok(response.price.filter(|price| price.denom == denom).map(|price| price.amount))
            }
            FeeMarket::Osmosis => {
                let fee: Text = self.query("/osmosis.txfees.v1beta1.Query/GetEipBaseFee", &()).await?;
                // The chain takes many coins, but names its price in only one.
                match self.query("/osmosis.txfees.v1beta1.Query/BaseDenom", &()).await {
                    Ok(Text { text: base }) => Ok((base == denom).then_some(fee.text)),
                    Err(Error::Rejected(refused)) if refused.is_unknown_query() => Ok(Some(fee.text)),
                    Err(error) => Err(error),
                }
            }
            FeeMarket::Injective => {
                let response: InjectiveResponse =
                    self.query("/injective.txfees.v1beta1.Query/GetEipBaseFee", &()).await?;
                Ok(response.base_fee.map(|fee| fee.text))
            }
        }
    }
}

impl GasPrice {
    /// The most that clients offer on a fee market, if the network file lists this price.
    pub fn max_bid(&self) -> Decimal {
        self.amount.saturating_mul(MAX_FACTOR).saturating_mul(MARGIN)
    }
}

/// `market` includes the margin.
fn offered(market: Option<Decimal>, listed: GasPrice, minimum: Decimal) -> GasPrice {
    let Some(amount) = market.filter(|price| !price.is_zero()) else { return listed };
    GasPrice { amount: amount.min(listed.max_bid()).max(minimum), ..listed }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("fees", "fees") {
            let listed = GasPrice { amount: field(&case, "listed"), denom: "umars".into() };
            let market = field::<Option<Decimal>>(&case, "market").map(|price| price * MARGIN);
            let fee = offered(market, listed, field(&case, "minimum")).times(field(&case, "gas")).unwrap();
            assert_eq!(serde_json::json!(fee), case["fee"], "{case}");
        }
    }
}
