//! The three amounts that are compared.

use cosmrs::proto::cosmos::bank::v1beta1::{
    QueryBalanceRequest, QuerySupplyOfRequest, QuerySupplyOfResponse,
};
use cosmwasm_std::{Uint128, Uint256};
use prost::Message;

use crate::chain::Chain;
use crate::network::Asset;
use crate::network::amount::{decimal_text, grouped};
use crate::{Error, Result};

/// In base units, as of one moment. A forged transfer can mint more than 128 bits hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Figures {
    /// All vouchers on this chain, whoever holds them.
    pub supply: Uint256,
    /// The balance of the channel's escrow account on the other chain.
    pub escrow: Uint256,
    /// What that chain has recorded as escrowed, over all its channels. It releases no more than that. None if it
    /// does not say.
    pub counter: Option<Uint256>,
}

impl Figures {
    /// How much of the supply could not return.
    pub fn shortfall(&self) -> Uint256 {
        self.supply.saturating_sub(self.escrow.min(self.counter.unwrap_or(Uint256::MAX)))
    }
}

pub fn shown(value: Uint256, asset: &Asset) -> String {
    match Uint128::try_from(value) {
        Ok(value) => format!("{} {}", grouped(&decimal_text(value, asset.decimals())), asset.symbol),
        Err(_) => format!("{value} base units of {}", asset.symbol),
    }
}

pub async fn supply(chain: &Chain, denom: &str) -> Result<Uint256> {
    let request = QuerySupplyOfRequest { denom: denom.into() };
    amount(chain, "/cosmos.bank.v1beta1.Query/SupplyOf", &request, denom).await
}

pub async fn escrow(chain: &Chain, account: &str, denom: &str) -> Result<Uint256> {
    let request = QueryBalanceRequest { address: account.into(), denom: denom.into() };
    amount(chain, "/cosmos.bank.v1beta1.Query/Balance", &request, denom).await
}

pub async fn counter(chain: &Chain, denom: &str) -> Result<Option<Uint256>> {
    // The request has the same field as that for a supply.
    let request = QuerySupplyOfRequest { denom: denom.into() };
    match amount(chain, "/ibc.applications.transfer.v1.Query/TotalEscrowForDenom", &request, denom).await {
        Err(Error::Rejected(refused)) if refused.is_unknown_query() => Ok(None),
        counter => counter.map(Some),
    }
}

/// All three responses are a single coin. Chains spell out a zero, so an empty response does not count as one.
async fn amount(chain: &Chain, path: &str, request: &impl Message, denom: &str) -> Result<Uint256> {
    let QuerySupplyOfResponse { amount } = chain.query(path, request).await?;
    let amount = amount.filter(|coin| coin.denom == denom).and_then(|coin| coin.amount.parse().ok());
    amount.ok_or_else(|| chain.protocol(format!("no amount of {denom}")))
}
