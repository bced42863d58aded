//! Gas prices of chains that set them by demand.

use cosmrs::proto::cosmos::base::v1beta1::DecCoin;
use cosmwasm_std::Decimal;
use prost::Message;

use super::Chain;
use crate::network::{FeeToken, GasPrice};
use crate::{Error, Result};

/// Factor for the market's price, which can rise before the transaction is in a block.
const MARGIN: Decimal = Decimal::percent(125);
/// A node must not be able to name any fee: this many times the listed price is the limit.
const MAX_FACTOR: u64 = 100;

#[derive(Debug, Clone, Copy)]
pub(super) enum FeeMarket {
    /// The module `feemarket`, as on the Cosmos Hub and Neutron.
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
    ///
    /// # Errors
    /// `Config` if the market's price is more than 100 times the listed one.
    pub async fn gas_price(&self, listed: GasPrice) -> Result<GasPrice> {
        offered(self.market_gas_price(&listed.denom).await?, listed, Decimal::zero())
    }

    /// Like [`Chain::gas_price`], but never below the minimum that the network file gives for the coin.
    pub async fn gas_price_in(&self, token: &FeeToken) -> Result<GasPrice> {
        let minimum = FeeToken { average_gas_price: None, low_gas_price: None, ..token.clone() }.gas_price();
        let minimum = minimum.map_or(Decimal::zero(), |price| price.amount);
        offered(self.market_gas_price(&token.denom).await?, token.gas_price()?, minimum)
    }

    /// The gas price of the chain's fee market, plus a quarter. None if there is no market for this coin.
    pub async fn market_gas_price(&self, denom: &str) -> Result<Option<Decimal>> {
        let all = [FeeMarket::Feemarket, FeeMarket::Osmosis, FeeMarket::Injective];
        let known = &self.shared.fee_market;
        for market in known.get().map_or(all.as_slice(), Option::as_slice) {
            let price = match self.base_fee(*market, denom).await {
                Err(Error::Rejected(refused)) if refused.is_unknown_query() => continue,
                // The market does not take this coin.
                Err(Error::Rejected(_) | Error::NotFound(_)) => return Ok(None),
                price => price?,
            };
            known.get_or_init(|| Some(*market));
            let Some(text) = price else { return Ok(None) };
            // Protobuf has decimals as integers times 10^18.
            let atomics = text.parse().map_err(|_| self.protocol(format!("{text:?} is not a gas price")))?;
            return Ok(Some(Decimal::new(atomics).saturating_mul(MARGIN)).filter(|price| !price.is_zero()));
        }
        known.get_or_init(|| None);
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

/// `market` includes the margin.
fn offered(market: Option<Decimal>, listed: GasPrice, minimum: Decimal) -> Result<GasPrice> {
    let Some(amount) = market.filter(|price| !price.is_zero()) else { return Ok(listed) };
    let GasPrice { amount: usual, denom } = listed;
    if amount.atomics() > usual.saturating_mul(MARGIN).atomics().saturating_mul(MAX_FACTOR.into()) {
        return Err(Error::Config(format!(
            "the fee market needs a gas price of {amount}{denom}, more than {MAX_FACTOR} times the \
                 {usual}{denom} of the network file; to pay it, set --gas-prices"
        )));
    }
    Ok(GasPrice { amount: amount.max(minimum), denom })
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
            let price = offered(market, listed, field(&case, "minimum")).ok();
            let fee = price.map(|price| price.times(field(&case, "gas")).unwrap());
            assert_eq!(serde_json::json!(fee), case["fee"], "{case}");
        }
    }
}
