//! Sums up plain payments, and finds the payees that the chain has never seen.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{BankMsg, CosmosMsg, Uint128, WasmMsg};
use mars_client::chain::Chain;
use mars_client::protocol::decode;
use mars_client::{Error, Kind, Mars};
use mars_format::figures::{count, length};
use mars_types::{AssetUnchecked, Contract, token, treasury};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A payment without a message for its recipient.
#[derive(PartialEq, Eq)]
pub struct Payout {
    pub account: String,
    pub asset: AssetUnchecked,
    pub amount: Uint128,
}

impl Payout {
    /// The payments of fixed amounts that a proposal makes, from the DAO's funds or from the treasury's.
    pub fn all(mars: &Mars, messages: &[CosmosMsg]) -> Vec<Self> {
        let of_message = |message: &CosmosMsg| match message {
            CosmosMsg::Bank(BankMsg::Send { to_address, amount }) => {
                let payout = |coin: &cosmwasm_std::Coin| {
                    let asset = mars
                        .token_behind(&coin.denom)
                        .map_or(AssetUnchecked::native(&coin.denom), Into::into);
                    Self { account: to_address.clone(), asset, amount: coin.amount }
                };
                amount.iter().map(payout).collect()
            }
            _ => Vec::from_iter(Self::of_token(mars, message).or_else(|| Self::of_treasury(mars, message))),
        };
        messages.iter().flat_map(of_message).collect()
    }

    fn of_token(mars: &Mars, message: &CosmosMsg) -> Option<Self> {
        let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { return None };
        let (account, amount) = match cosmwasm_std::from_json(msg).ok()? {
            token::ExecuteMsg::Transfer { recipient, amount } => (recipient, amount),
            token::ExecuteMsg::ToCoins { recipient, amount } => (recipient?, amount?),
            _ => return None,
        };
        Some(Self { account, asset: mars.listed(&AssetUnchecked::cw20(contract_addr))?.into(), amount })
    }

    fn of_treasury(mars: &Mars, message: &CosmosMsg) -> Option<Self> {
        match call_to(mars, Contract::Treasury, message)? {
            treasury::ExecuteMsg::Spend { asset, amount, recipient } => {
                Some(Self { account: recipient, asset, amount })
            }
            treasury::ExecuteMsg::WithdrawReserve { amount, recipient } => {
                let xms = &mars.network_file().ok()?.contract("xms").ok()?.address;
                Some(Self { account: recipient, asset: AssetUnchecked::cw20(xms), amount })
            }
            _ => None,
        }
    }
}

/// The message as `contract` reads it, if it is a call to that contract.
pub(super) fn call_to<T: DeserializeOwned>(
    mars: &Mars,
    contract: Contract,
    message: &CosmosMsg,
) -> Option<T> {
    let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { return None };
    if mars.name(&contract_addr.to_ascii_lowercase()) != contract.info().key {
        return None;
    }
    serde_json::from_value(decode::execute(contract, msg).message.ok()?).ok()
}

#[derive(Debug, Clone, Serialize)]
pub struct Total {
    pub asset: AssetUnchecked,
    pub amount: Uint128,
}

/// What a list of payments amounts to.
#[derive(Debug, Clone, Serialize)]
pub struct Summary {
    pub count: usize,
    pub totals: Vec<Total>,
    /// Payees that have never held a coin, as happens with a wrong address. None if no node was asked.
    pub new_accounts: Option<Vec<String>>,
}

impl Summary {
    pub async fn of(chain: Option<&Chain>, payouts: &[Payout]) -> Result<Self, Error> {
        let mut sums = BTreeMap::<&AssetUnchecked, Uint128>::new();
        for Payout { asset, amount, .. } in payouts {
            let sum = sums.entry(asset).or_default();
            *sum = sum.saturating_add(*amount);
        }
        let totals = sums.into_iter().map(|(asset, amount)| Total { asset: asset.clone(), amount }).collect();
        let new_accounts = match chain {
            Some(chain) => Some(new_accounts(chain, payouts).await?),
            None => None,
        };
        Ok(Self { count: payouts.len(), totals, new_accounts })
    }

    /// Like `2 payments of 5 USDM and 7 XMS in all`.
    pub fn headline(&self, mars: &Mars) -> String {
        let totals: Vec<String> =
            self.totals.iter().map(|it| mars.show_amount(&it.asset, it.amount)).collect();
        format!("{} of {} in all", count(length(self.count), "payment"), totals.join(" and "))
    }

    /// Whole lines. Empty without payments.
    pub fn text(&self, mars: &Mars) -> String {
        if self.count == 0 {
            return String::new();
        }
        let accounts = match self.new_accounts.as_deref() {
            None => "new accounts: not checked without a node".into(),
            Some([]) => "no new accounts".into(),
            Some(new) => format!(
                "{} that the chain has never seen; confirm each address with its owner:\n  {}",
                count(length(new.len()), "new account"),
                new.join("\n  ")
            ),
        };
        format!("{}\n{accounts}\n", self.headline(mars))
    }
}

async fn new_accounts(chain: &Chain, payouts: &[Payout]) -> Result<Vec<String>, Error> {
    let (mut seen, mut new) = (BTreeSet::new(), vec![]);
    for Payout { account, .. } in payouts.iter().filter(|payout| seen.insert(&payout.account)) {
        match chain.account(account).await {
            Err(error) if error.kind() == Kind::NotFound => new.push(account.clone()),
            Err(error @ Error::Unreachable { .. }) => return Err(error),
            // An invalid address fails in the simulation, and an account of an unknown type is not new.
            _ => {}
        }
    }
    Ok(new)
}
