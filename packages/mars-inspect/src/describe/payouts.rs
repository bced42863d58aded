//! Sums up plain payments, and finds the payees that the chain has never seen.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{BankMsg, CosmosMsg, Uint128, WasmMsg};
use mars_client::chain::together;
use mars_client::proto::cosmos::auth::v1beta1::{QueryAccountRequest, QueryAccountResponse};
use mars_client::proto::cosmos::authz::v1beta1::MsgExec;
use mars_client::protocol::decode;
use mars_client::tx::message::unpack;
use mars_client::{AccountId, Any, Error, Mars};
use mars_format::figures::{count, length};
use mars_types::{AssetUnchecked, Contract, token, treasury};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::quoted;
use super::tx_message::as_in_proposal;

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

    /// The same for a message of a transaction, also within grants. Each message that is no such payment gives none.
    pub fn in_transaction(mars: &Mars, message: &Any) -> Vec<Option<Self>> {
        if let Some(MsgExec { msgs, .. }) = unpack(message) {
            return msgs.iter().flat_map(|inner| Self::in_transaction(mars, inner)).collect();
        }
        let payouts = Self::all(mars, as_in_proposal(message).map(|(_, call)| call).as_slice());
        if payouts.is_empty() { vec![None] } else { payouts.into_iter().map(Some).collect() }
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
    /// The payees whose addresses deserve a second look. None if no node was asked.
    pub new_accounts: Option<Vec<String>>,
}

impl Summary {
    pub fn of(payouts: &[Payout]) -> Self {
        let mut sums = BTreeMap::<&AssetUnchecked, Uint128>::new();
        for Payout { asset, amount, .. } in payouts {
            let sum = sums.entry(asset).or_default();
            *sum = sum.saturating_add(*amount);
        }
        let totals = sums.into_iter().map(|(asset, amount)| Total { asset: asset.clone(), amount }).collect();
        Self { count: payouts.len(), totals, new_accounts: None }
    }

    /// Also finds the payees that the chain has never seen.
    pub async fn with_new_accounts(mars: &Mars, payouts: &[Payout]) -> Result<Self, Error> {
        Ok(Self { new_accounts: Some(new_accounts(mars, payouts).await?), ..Self::of(payouts) })
    }

    /// Like `2 payments of 5 USDM and 7 XMS in all`.
    pub fn headline(&self, mars: &Mars) -> String {
        let total = |Total { asset, amount }: &Total| {
            let text = mars.show_amount(asset, *amount);
            // The author of a transaction file can write anything as a denom.
            if asset.to_string().chars().all(|c| c.is_ascii_graphic()) { text } else { quoted(&text) }
        };
        let totals: Vec<String> = self.totals.iter().map(total).collect();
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

/// An invalid address is left to the simulation. Any other failed look-up is an error.
async fn new_accounts(mars: &Mars, payouts: &[Payout]) -> Result<Vec<String>, Error> {
    let is_valid =
        |account: &&String| account.parse::<AccountId>().is_ok_and(|id| id.prefix() == mars.prefix());
    let mut seen = BTreeSet::new();
    let accounts =
        payouts.iter().map(|payout| &payout.account).filter(is_valid).filter(|it| seen.insert(*it));
    let if_new = |account: &String| {
        let request = QueryAccountRequest { address: account.clone() };
        async move {
            // The account is not decoded, because its type may be unknown.
            let path = "/cosmos.auth.v1beta1.Query/Account";
            match mars.chain().query::<_, QueryAccountResponse>(path, &request).await {
                Err(Error::NotFound(_)) => Ok(Some(request.address)),
                found => found.map(|_| None),
            }
        }
    };
    Ok(together(accounts.map(if_new)).await?.into_iter().flatten().collect())
}
