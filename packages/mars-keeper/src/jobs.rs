//! The jobs. Each queries the chain and returns the calls that are due.

mod allocate;
mod burn;
mod fees;
pub mod guard;
mod launch;
pub(crate) mod liquidate;
mod overdue;
pub mod peg;
mod poke;
mod reclaim;
mod refund;
mod settle;
mod unwind;
pub(crate) mod vote;

use cosmwasm_std::{Addr, Decimal, Uint128, to_json_binary};
use cw20::Cw20ExecuteMsg;
use mars_client::chain::Chain;
use mars_client::coins::{Coins, Lookup};
use mars_client::contracts::debts::Debtors;
use mars_client::contracts::delegator::{self, Delegator};
use mars_client::network::{self, Network};
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::message;
use mars_client::{Any, Error, Result};
use mars_types::{Asset, AssetAmount, AssetUnchecked, Simulation};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use strum::{Display, EnumString, IntoStaticStr, VariantArray};

use crate::shared::Shared;

/// Jobs in order of priority.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Display,
    EnumString,
    IntoStaticStr,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Job {
    /// Reports prices.
    Feed,
    /// Pauses the treasury if a price is wrong or old, or a coin can no longer be sent back to its chain.
    /// Pauses the XMS pools of a failed coin, and a Hyperlane route whose escrow has a deficit.
    Guard,
    /// Withdraws the treasury's liquidity in recovery.
    Unwind,
    /// Pays the redemption queue.
    Settle,
    /// Liquidates late or undercollateralized loans, and auctions or forecloses overdue ones.
    Liquidate,
    /// Closes epochs.
    Poke,
    /// Collects fees, and turns them into XMS for stakers.
    Fees,
    /// Adds treasury liquidity.
    Allocate,
    /// Launches genesis, finishes or cancels the sale, and pays out what they and airdrops owe the owner and stakers.
    Launch,
    /// Trades between the USDM pool and the treasury when the price is off the peg.
    Peg,
    /// Casts the votes of the bond and other delegators, and again if the chain has erased them.
    Vote,
    /// Returns delegators' rewards and unbonded funds.
    Reclaim,
    /// Pays refunds from the gateway's outboxes to their owners.
    Refund,
    /// Burns the tokens behind lost coins.
    Burn,
}

impl Job {
    /// How many times in a row the job runs while its calls succeed.
    pub(crate) fn max_rounds(self) -> usize {
        match self {
            // A foreclosure can leave a loss, and each round covers that of one maturity.
            Self::Liquidate => 20,
            // Funds are claimed first, and then returned.
            Self::Reclaim => 2,
            _ => 1,
        }
    }

    /// How many of the job's calls share a transaction.
    pub(crate) fn calls_per_transaction(self) -> usize {
        match self {
            // Thousands of overdue loans can each need a call within the hour.
            Self::Liquidate => 15,
            _ => 1,
        }
    }

    /// The job stops once the day's fees have reached this.
    pub(crate) fn spending_limit(self, max_daily_spend: Uint128) -> Uint128 {
        match self {
            // The protocol is not safe without these.
            Self::Feed | Self::Vote => max_daily_spend.saturating_add(max_daily_spend),
            // Not even those may use up the fee of a pause.
            Self::Guard => max_daily_spend.saturating_mul(Uint128::new(3)),
            // Anyone can trigger these jobs, so they must not exhaust the fee budget.
            Self::Reclaim | Self::Refund | Self::Burn => max_daily_spend / Uint128::new(2),
            // Races that rivals win cost fees too, and must leave some for the peg and redemptions.
            Self::Liquidate => max_daily_spend.saturating_sub(max_daily_spend / Uint128::new(4)),
            _ => max_daily_spend,
        }
    }
}

/// One transaction.
#[derive(Clone, Debug, PartialEq)]
pub struct Call {
    pub messages: Vec<Message>,
    /// Human-readable reason for the call.
    pub why: String,
    /// The caller's reward, in uusdm.
    pub reward: Uint128,
}

impl Call {
    /// A single message without a payment or a reward.
    pub fn new(contract: &'static str, msg: &impl Serialize, why: impl Into<String>) -> Result<Self> {
        Ok(Self { messages: vec![Message::new(contract, msg)?], why: why.into(), reward: Uint128::zero() })
    }

    /// Like [`Call::new`], for the contract at an address.
    pub fn at(address: &str, msg: &impl Serialize, why: String) -> Result<Self> {
        let messages = vec![Message::to(Target::Address(address.into()), msg)?];
        Ok(Self { messages, why, reward: Uint128::zero() })
    }

    /// One transaction that makes all of these calls.
    pub fn join(calls: &[Self]) -> Self {
        Self {
            messages: calls.iter().flat_map(|call| call.messages.clone()).collect(),
            why: Vec::from_iter(calls.iter().map(|call| call.why.as_str())).join("; "),
            reward: calls.iter().fold(Uint128::zero(), |sum, call| sum.saturating_add(call.reward)),
        }
    }

    /// The oracle pays nobody, and reports should not wait for a simulation to show that.
    pub fn lookup(&self) -> Lookup {
        let is_for_oracle = self.messages.iter().all(|message| message.contract == Target::Name("oracle"));
        if is_for_oracle { Lookup::Balances } else { Lookup::Payouts }
    }

    pub fn encode(&self, network: &Network, sender: &str) -> Result<Vec<Any>> {
        self.messages.iter().map(|message| message.encode(network, sender)).collect()
    }
}

/// A message to one of the protocol's contracts.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    contract: Target,
    msg: Value,
    payment: Option<AssetAmount>,
}

#[derive(Clone, Debug, PartialEq)]
enum Target {
    /// As in the network file.
    Name(&'static str),
    Address(String),
}

impl Message {
    fn new(contract: &'static str, msg: &impl Serialize) -> Result<Self> {
        Self::to(Target::Name(contract), msg)
    }

    fn to(contract: Target, msg: &impl Serialize) -> Result<Self> {
        let msg = serde_json::to_value(msg).map_err(|error| Error::Internal(error.to_string()))?;
        Ok(Self { contract, msg, payment: None })
    }

    /// Attaches a native coin, or sends a cw20 token with the message as its hook. The protocol's messages that
    /// take either have the same JSON as their hooks.
    fn paying(self, asset: &Asset, units: u128) -> Self {
        Self { payment: Some(AssetAmount { asset: asset.clone(), amount: units.into() }), ..self }
    }

    fn encode(&self, network: &Network, sender: &str) -> Result<Any> {
        let contract = match &self.contract {
            Target::Name(name) => &network.contract(name)?.address,
            Target::Address(address) => address,
        };
        match &self.payment {
            None => message::execute(sender, contract, &self.msg, vec![]),
            Some(AssetAmount { asset: Asset::Native(denom), amount }) => {
                let coin = Coin { denom: denom.clone(), amount: amount.to_string() };
                message::execute(sender, contract, &self.msg, vec![coin])
            }
            Some(AssetAmount { asset: Asset::Cw20(token), amount }) => {
                let msg = to_json_binary(&self.msg).map_err(|error| Error::Internal(error.to_string()))?;
                let send = Cw20ExecuteMsg::Send { contract: contract.clone(), amount: *amount, msg };
                message::execute(sender, token.as_str(), &send, vec![])
            }
        }
    }
}

/// An asset of the network file as the contracts name it.
pub fn asset_of(asset: &network::Asset) -> Asset {
    match AssetUnchecked::from(asset) {
        AssetUnchecked::Native(denom) => Asset::Native(denom),
        AssetUnchecked::Cw20(token) => Asset::Cw20(Addr::unchecked(token)),
    }
}

/// The chain as of one block.
#[derive(Clone, Copy)]
pub struct View<'a> {
    pub chain: &'a Chain,
    pub network: &'a Network,
    pub debtors: &'a Debtors,
    /// Time of the block.
    pub now: u64,
}

impl View<'_> {
    pub fn has(&self, contract: &str) -> bool {
        self.network.contract(contract).is_ok()
    }

    pub fn address(&self, contract: &str) -> Result<&str> {
        Ok(&self.network.contract(contract)?.address)
    }

    pub async fn ask<T: DeserializeOwned>(&self, contract: &str, query: &impl Serialize) -> Result<T> {
        self.chain.smart(self.address(contract)?, query).await
    }

    /// The symbol of an asset in the network file, or else its denom or address.
    pub fn symbol(&self, asset: &Asset) -> String {
        let known = self.network.assets.iter().find(|known| asset_of(known) == *asset);
        known.map_or_else(|| asset.to_string(), |known| known.symbol.clone())
    }

    /// In base units, tokens and coins together.
    pub async fn balance(&self, account: &str, asset: &Asset) -> Result<u128> {
        Ok(Coins::of(self.network).balance(self.chain, account, &asset.clone().into()).await?.u128())
    }

    /// Reads an item of a contract's storage.
    async fn stored<T: DeserializeOwned>(&self, contract: &str, key: &str) -> Result<T> {
        let item = self.chain.raw(self.address(contract)?, key.as_bytes()).await?;
        serde_json::from_slice(&item)
            .map_err(|error| Error::Internal(format!("{key} of {contract}: {error}")))
    }

    /// The receipt of a simulation; none if the contract would reject it.
    async fn simulate<T: DeserializeOwned>(
        &self,
        contract: &str,
        query: &impl Serialize,
    ) -> Result<Option<T>> {
        Ok(self.ask::<Simulation<T>>(contract, query).await?.receipt)
    }
}

impl Job {
    /// The calls that `payer` can make now. [`Job::Feed`] has none, because each feeder makes its own. Some jobs
    /// are done only if the keeper file has a section for them.
    pub(crate) async fn due(self, shared: &Shared, view: View<'_>, payer: &str) -> Result<Vec<Call>> {
        match self {
            Self::Feed => Ok(vec![]),
            Self::Guard => match &shared.config.guard {
                Some(_) => guard::due(shared, view).await,
                None => Ok(vec![]),
            },
            Self::Unwind => unwind::due(view).await,
            Self::Settle => settle::due(view).await,
            // Liquidations depend on each other, so a `liquidate::Series` plans them one batch at a time.
            Self::Liquidate => overdue::due(view).await,
            Self::Poke => poke::due(view).await,
            Self::Fees => fees::due(view).await,
            Self::Allocate => allocate::due(view).await,
            Self::Vote => vote::due(view).await,
            Self::Reclaim => reclaim::due(view).await,
            Self::Refund => refund::due(view).await,
            Self::Burn => burn::due(view).await,
            Self::Launch => launch::due(view).await,
            Self::Peg => match &shared.peg {
                Some(limits) => peg::due(view, payer, limits).await,
                None => Ok(vec![]),
            },
        }
    }
}

/// Joins the calls of the independent parts of a job. A part that cannot be queried does not hold up the others:
/// its error is returned once they have nothing to do.
fn combine(parts: impl IntoIterator<Item = Result<Vec<Call>>>) -> Result<Vec<Call>> {
    let (mut calls, mut failed) = (vec![], None);
    for part in parts {
        match part {
            Ok(found) => calls.extend(found),
            Err(error) => failed = failed.or(Some(error)),
        }
    }
    failed.filter(|_| calls.is_empty()).map_or(Ok(calls), Err)
}

/// Joins the calls for all delegators. If the search for new ones fails, those of the network file are still served.
async fn for_each_delegator(
    view: View<'_>,
    due: impl AsyncFn(&Delegator) -> Result<Vec<Call>>,
) -> Result<Vec<Call>> {
    let (delegators, mut parts) = match delegator::all(view.chain, view.network).await {
        Ok(all) => (all, vec![]),
        Err(error) => (delegator::listed(view.network), vec![Err(error)]),
    };
    for delegator in &delegators {
        parts.push(due(delegator).await);
    }
    combine(parts)
}

/// Whether a reward is worth twice its fee, which is in whole coins of this price.
pub fn is_worth(reward: Uint128, fee: Decimal, fee_coin_usd: Decimal) -> bool {
    let reward = Decimal::from_atomics(reward, 6).unwrap_or(Decimal::MAX);
    let cost = fee.saturating_mul(fee_coin_usd).saturating_mul(Decimal::percent(200));
    reward >= cost
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_that_fails_does_not_hold_up_the_others() {
        let failed = || Err(Error::NotFound("no client".into()));
        let call = Call::new("treasury", &"pause", "why").unwrap();
        assert_eq!(combine([failed(), Ok(vec![call.clone()])]).unwrap(), [call]);
        assert!(matches!(combine([failed(), Ok(vec![])]), Err(Error::NotFound(_))));
        assert_eq!(combine([Ok(vec![])]).unwrap(), []);
    }

    #[test]
    fn a_reward_is_worth_twice_its_fee() {
        let worth = |reward: u128, usd: &str| {
            is_worth(Uint128::new(reward), "0.02".parse().unwrap(), usd.parse().unwrap())
        };
        assert!(worth(4_000, "0.1"));
        assert!(!worth(3_999, "0.1"));
        assert!(worth(0, "0"));
    }
}
