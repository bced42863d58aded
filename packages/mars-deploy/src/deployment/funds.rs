//! Checks that the deployer can pay for a plan before anything is sent.

use std::collections::BTreeMap;

use cosmwasm_std::Uint128;
use cw20::{BalanceResponse, Cw20QueryMsg};
use mars_client::chain::Chain;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::FeeChoice;
use mars_client::{Error, Result};
use serde_json::Value;

use super::coins::Opening;
use super::plan::Plan;

/// Gas that wasmd charges per byte of stored code, and the minimum gas of a message.
const GAS_PER_CODE_BYTE: u64 = 3;
const MIN_MESSAGE_GAS: u64 = 60_000;

impl Plan {
    /// The funds that the deployer lacks, one text per asset. Fees are counted at their minimum.
    pub async fn missing_funds(
        &self,
        chain: &Chain,
        assets: &[Asset],
        fee: &FeeChoice,
    ) -> Result<Vec<String>> {
        let mut required = self.spending.clone();
        required.extend(self.min_fee(assets, fee));
        let mut sums: BTreeMap<String, Amount> = BTreeMap::new();
        for amount in required {
            let sum = sums
                .entry(amount.asset.base.clone())
                .or_insert_with(|| Amount { value: Uint128::zero(), asset: amount.asset.clone() });
            sum.value = sum.value.saturating_add(amount.value);
        }
        let mut missing_funds = vec![];
        for amount in sums.into_values() {
            let balance =
                Amount { value: self.balance(chain, &amount.asset).await?, asset: amount.asset.clone() };
            if balance.value < amount.value {
                let place = self.opening(&amount.asset.base).map_or("", |_| " in the file's fee_reserve");
                missing_funds.push(format!("{} needs {amount} and has {balance}{place}", self.deployer));
            }
        }
        Ok(missing_funds)
    }

    /// The deployer's coins that can pay for the plan. Of a coin that the plan opens, that is only the file's
    /// `fee_reserve`, because the others are not issued yet.
    pub async fn spendable(&self, chain: &Chain, denom: &str) -> Result<Uint128> {
        match self.opening(denom) {
            Some(opening) => Ok(opening.kept),
            None => units(&chain.balance(&self.deployer, denom).await?),
        }
    }

    fn opening(&self, denom: &str) -> Option<Opening> {
        self.coins.iter().find(|coin| coin.denom == denom)?.opening
    }

    async fn balance(&self, chain: &Chain, asset: &Asset) -> Result<Uint128> {
        let Some(token) = asset.cw20_address() else {
            return self.spendable(chain, &asset.base).await;
        };
        let contract = self.contracts.iter().find(|contract| contract.address == token);
        match self.instances.iter().find(|new| contract.is_some_and(|contract| contract.name == new.name)) {
            Some(new) => Ok(initial_balance(&new.msg, &self.deployer)),
            None => {
                let query = Cw20QueryMsg::Balance { address: self.deployer.clone() };
                Ok(chain.smart::<BalanceResponse>(token, &query).await?.balance)
            }
        }
    }

    fn min_fee(&self, assets: &[Asset], fee: &FeeChoice) -> Vec<Amount> {
        let asset = |denom: &str| {
            let listed = assets.iter().find(|asset| asset.base == denom);
            listed.cloned().unwrap_or_else(|| Asset::native(denom, denom, 0))
        };
        if self.is_empty() {
            return vec![];
        }
        match fee {
            FeeChoice::Coins(coins) => {
                let amount = |coin: &Coin| {
                    let value = coin.amount.parse().unwrap_or_default();
                    Amount { value, asset: asset(&coin.denom) }
                };
                coins.iter().map(amount).collect()
            }
            FeeChoice::AtPrice(price) => {
                let count = |number: usize| u64::try_from(number).unwrap_or(u64::MAX);
                let codes = self.uploads.iter().map(|upload| count(upload.wasm.len()));
                let codes = codes.fold(0, u64::saturating_add).saturating_mul(GAS_PER_CODE_BYTE);
                let messages = count(self.instances.len()).saturating_add(count(self.setup.len()));
                let gas = Uint128::from(codes.saturating_add(messages.saturating_mul(MIN_MESSAGE_GAS)));
                let value = gas.checked_mul_floor(price.amount).unwrap_or(Uint128::MAX);
                vec![Amount { value, asset: asset(&price.denom) }]
            }
        }
    }
}

/// The amount of a coin that a node has reported.
pub(super) fn units(coin: &Coin) -> Result<Uint128> {
    let wrong =
        |_| Error::Internal(format!("the amount {:?} of {} is not a number", coin.amount, coin.denom));
    coin.amount.parse().map_err(wrong)
}

/// The initial balance of an account in a token's instantiate message.
fn initial_balance(msg: &Value, account: &str) -> Uint128 {
    let lists = ["distribution", "initial_balances"].iter().filter_map(|name| msg.get(name)?.as_array());
    let own = lists.flatten().filter(|entry| entry.get("address").and_then(Value::as_str) == Some(account));
    own.filter_map(|entry| entry.get("amount")?.as_str()?.parse::<Uint128>().ok())
        .fold(Uint128::zero(), Uint128::saturating_add)
}
