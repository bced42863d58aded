//! A key that sends transactions, within a daily limit for fees.

use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use cosmwasm_std::{Decimal, Uint128};
use futures_util::future::join;
use mars_client::chain::{Chain, Included};
use mars_client::coins::Lookup;
use mars_client::keyring::Key;
use mars_client::network::GasPrice;
use mars_client::network::names::ORACLE;
use mars_client::proto::cosmwasm::wasm::v1::MsgExecuteContract;
use mars_client::tx::{Bidding, FeeChoice, GAS_ADJUSTMENT, Gas, Replacement, Signer, TxOptions, message};
use mars_client::{AccountId, Any, Error, Kind, Mars, Refused, Result};

use crate::jobs::Job;
use crate::spending::Spending;
use crate::tick::Call;

/// How long a transaction is valid, unless five blocks take longer. A report that expires can be repeated
/// before the oracle misses it.
const LIFETIME: Duration = Duration::from_secs(15);
/// How long to wait if the chain neither includes a transaction nor reaches its last block.
const WAIT: Duration = Duration::from_secs(45);
const AUTO: Gas = Gas::Auto { adjustment: GAS_ADJUSTMENT };
/// Factor for the next try after the chain refused a gas price.
const RAISE: Decimal = Decimal::percent(150);
/// For how long a raised gas price is paid before the usual one is tried again, seconds.
const RAISED_FOR: u64 = 600;

#[derive(Clone)]
pub struct Account {
    key: Key,
    /// Locked while a transaction is signed and sent.
    lock: PathBuf,
    pub address: AccountId,
    /// The account that it acts for, through an authz grant.
    granter: Option<AccountId>,
    chain_id: String,
    bid: Bid,
}

/// What a call may cost.
pub struct Budget<'a> {
    pub max_daily_spend: Uint128,
    /// Whether the call is still worth a fee that has risen.
    pub is_worth: &'a (dyn Fn(Uint128) -> bool + Sync),
}

/// Messages that have been simulated, and the first offer for them.
pub struct Estimate {
    /// Remembers the sequence that the simulation has confirmed.
    chain: Chain,
    messages: Vec<Any>,
    has_market: bool,
    price: Decimal,
    gas: u64,
    /// In base units of the fee coin.
    pub fee: Uint128,
}

/// The fees that the versions of one transaction offer. The chain charges at most one of them.
struct Offers {
    first: Uint128,
    raised: Vec<Replacement>,
}

impl Offers {
    fn highest(&self) -> Uint128 {
        self.raised.iter().map(|version| version.fee).fold(self.first, Uint128::max)
    }

    /// Transactions that fail in a block cost their fee too, and an unknown outcome counts as the worst.
    fn charged(&self, outcome: &Result<Included>) -> Uint128 {
        match outcome {
            Ok(Included { txhash, .. }) | Err(Error::Failed { txhash, .. }) => {
                let included = self.raised.iter().find(|version| version.txhash == *txhash);
                included.map_or(self.first, |version| version.fee)
            }
            Err(error) if error.kind() == Kind::TimedOut => self.highest(),
            Err(_) => Uint128::zero(),
        }
    }
}

/// The gas price to offer.
#[derive(Clone)]
struct Bid {
    /// That of the network file.
    listed: GasPrice,
    max: Decimal,
    /// The minimum after a refusal, and until when it holds.
    raised: Option<(Decimal, u64)>,
}

impl Bid {
    fn new(listed: GasPrice, max: Decimal) -> Self {
        Self { listed, max, raised: None }
    }

    /// `market` is the price of the chain's fee market, if it has one.
    fn price(&self, market: Option<Decimal>) -> Decimal {
        let usual = market.unwrap_or(self.listed.amount).min(self.max);
        self.raised.map_or(usual, |(raised, _)| raised.max(usual))
    }

    /// Returns false if the price cannot rise above the `refused` one.
    fn raise(&mut self, refused: Decimal, now: u64) -> bool {
        let raised = refused.saturating_mul(RAISE).min(self.max);
        self.raised = Some((raised, now.saturating_add(RAISED_FOR)));
        raised > refused
    }

    fn expire(&mut self, now: u64) {
        self.raised.take_if(|(_, until)| now >= *until);
    }
}

impl Account {
    pub fn new(
        key: Key,
        lock: PathBuf,
        prefix: &str,
        chain_id: &str,
        [price, max_price]: [GasPrice; 2],
    ) -> Result<Self> {
        let address = key.public().address(prefix)?;
        let bid = Bid::new(price, max_price.amount);
        Ok(Self { key, lock, address, granter: None, chain_id: chain_id.into(), bid })
    }

    pub fn on_behalf_of(self, granter: Option<AccountId>) -> Self {
        Self { granter, ..self }
    }

    /// The sender that contracts see.
    pub fn sender(&self) -> &str {
        self.granter.as_ref().unwrap_or(&self.address).as_ref()
    }

    /// Simulates a call, with the conversions between tokens and coins that it needs.
    pub async fn estimate(&self, mars: &Mars, call: &Call) -> Result<Estimate> {
        let (chain, coins) = (&mars.chain().remembering(), mars.coins());
        // The oracle pays nobody, and reports should not wait for a simulation to show that.
        let is_report = |any| {
            message::unpack(any).is_some_and(|it: MsgExecuteContract| mars.name(&it.contract) == ORACLE)
        };
        let lookup = if call.messages.iter().all(is_report) { Lookup::Balances } else { Lookup::Payouts };
        let estimate = async {
            let signer = self.signer(chain)?;
            let mut tx = coins.fund(&signer, self.granter.as_ref(), call.messages.clone(), lookup).await?;
            if !call.reward.is_zero() && self.granter.is_none() {
                coins.expect_usdm(&signer, &mut tx).await?;
            }
            let price = self.bid.price(chain.market_gas_price(&self.bid.listed.denom).await?);
            coins.follow_up(&signer, &mut tx, &self.options(AUTO, price)).await?;
            self.offer(chain, tx.messages).await
        };
        let reads = join(coins.read_ahead(chain, self.address.as_ref()), chain.recent_times());
        Box::pin(chain.reading_ahead(reads, estimate)).await
    }

    /// Returns to the usual gas price if a raised one has run out.
    pub fn expire_bid(&mut self, now: u64) {
        self.bid.expire(now);
    }

    async fn offer(&self, chain: &Chain, messages: Vec<Any>) -> Result<Estimate> {
        let market = chain.market_gas_price(&self.bid.listed.denom).await?;
        let (price, gas, fee) = self.first_offer(chain, &messages, market).await?;
        Ok(Estimate { chain: chain.clone(), messages, has_market: market.is_some(), price, gas, fee })
    }

    /// The gas price, the gas limit and the fee. An account that cannot pay the market's price offers the listed one,
    /// which is enough for an urgent payer or a block with room.
    async fn first_offer(
        &self,
        chain: &Chain,
        messages: &[Any],
        market: Option<Decimal>,
    ) -> Result<(Decimal, u64, Uint128)> {
        let (current, listed) = (self.bid.price(market), self.bid.price(None));
        if listed < current {
            let balance = chain.balance(self.address.as_ref(), &self.bid.listed.denom).await?;
            let balance = balance.amount.parse().unwrap_or(Uint128::MAX);
            match self.cost(chain, messages, current).await {
                Ok((gas, fee)) if fee <= balance => return Ok((current, gas, fee)),
                Ok(_) => {}
                Err(Error::Rejected(refused)) if refused.log.contains("insufficient funds") => {}
                Err(error) => return Err(error),
            }
        }
        let price = listed.min(current);
        let (gas, fee) = self.cost(chain, messages, price).await?;
        Ok((price, gas, fee))
    }

    /// The gas limit and the fee.
    async fn cost(&self, chain: &Chain, messages: &[Any], price: Decimal) -> Result<(u64, Uint128)> {
        let options = self.options(AUTO, price);
        let estimate = self.signer(chain)?.estimate(messages, &options).await?;
        let fee = estimate.fee.first().and_then(|coin| coin.amount.parse::<u128>().ok());
        Ok((estimate.gas_limit, Uint128::new(fee.unwrap_or(0))))
    }

    /// Checks that the record of its fees can be read and written.
    pub fn check_record(&self, now: u64) -> Result<()> {
        Spending::new(&self.lock, now).release(Uint128::zero())
    }

    /// Sends messages if their fee is within the job's part of `max_daily_spend`. Returns the transaction and its fee.
    pub async fn send(
        &mut self,
        mut estimate: Estimate,
        job: Job,
        Budget { max_daily_spend, is_worth }: Budget<'_>,
        now: u64,
    ) -> Result<(Included, Uint128)> {
        let spending = Spending::new(&self.lock, now);
        // A broken record raises an alert, and must not stop prices or pauses.
        let recorded = |result: Result<()>| match result {
            Err(Error::Config(_)) if matches!(job, Job::Feed | Job::Guard) => Ok(()),
            result => result,
        };
        let denom = self.bid.listed.denom.clone();
        let reserve = |fee| recorded(spending.reserve(fee, job.spending_limit(max_daily_spend), &denom));
        let mut may_retry = true;
        loop {
            let Estimate { chain, messages, has_market, price, gas, fee } = estimate;
            // With a fixed limit, the signer pays only once, and only a fee that is reserved here.
            let (signer, options) = (self.signer(&chain)?, self.options(Gas::Exactly(gas), price));
            reserve(fee)?;
            let offers = Mutex::new(Offers { first: fee, raised: vec![] });
            let approve = |replacement: &Replacement| {
                let mut offers = offers.lock().unwrap_or_else(PoisonError::into_inner);
                let extra = replacement.fee.saturating_sub(offers.highest());
                let is_approved = is_worth(replacement.fee) && reserve(extra).is_ok();
                if is_approved {
                    offers.raised.push(replacement.clone());
                }
                is_approved
            };
            let may_rise = has_market && price < self.bid.max;
            let bidding = may_rise.then_some(Bidding { max_price: self.bid.max, approve: &approve });
            let outcome = signer.send_bidding(&messages, &options, bidding.as_ref(), WAIT, &|_| {}).await;
            let offers = offers.into_inner().unwrap_or_else(PoisonError::into_inner);
            let fee = offers.charged(&outcome);
            if fee < offers.highest() {
                recorded(spending.release(offers.highest().saturating_sub(fee)))?;
            }
            match outcome {
                // A raised minimum lasts, so later calls start from it. A crowded mempool passes.
                Err(Error::Rejected(refused))
                    if refused.is_sdk(Refused::INSUFFICIENT_FEE)
                        && !refused.is_crowded()
                        && self.bid.raise(price, now) => {}
                Err(Error::Failed { refused, .. }) if refused.is_out_of_gas() && may_retry => {
                    may_retry = false
                }
                outcome => return Ok((outcome?, fee)),
            }
            estimate = self.offer(&chain.remembering(), messages).await?;
        }
    }

    /// A new signer for each call, so that the sequence always comes from the node in use.
    fn signer(&self, chain: &Chain) -> Result<Signer> {
        let prefix = self.address.prefix();
        let signer = Signer::new(chain.clone().impatient(), &self.chain_id, prefix, self.key.clone())?;
        Ok(signer.with_lock_file(self.lock.clone()).expiring_after(LIFETIME))
    }

    fn options(&self, gas: Gas, price: Decimal) -> TxOptions {
        let fee = FeeChoice::AtPrice(GasPrice { amount: price, denom: self.bid.listed.denom.clone() });
        TxOptions { gas, fee, note: String::new() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_gas_price_rises_to_its_limit_and_comes_down_after_ten_minutes() {
        let mut bid = Bid::new("0.04umars".parse().unwrap(), Decimal::percent(8));
        assert_eq!([99, 100, 101].map(|now| bid.raise(bid.price(None), now)), [true, true, false]);
        bid.expire(700);
        assert_eq!(bid.price(None), Decimal::percent(8));
        bid.expire(701);
        assert_eq!(bid.price(None), Decimal::percent(4));
    }

    #[test]
    fn a_fee_market_sets_the_price_up_to_the_limit() {
        let bid = Bid::new("0.04umars".parse().unwrap(), Decimal::percent(8));
        let offered = [1, 6, 900].map(|market| bid.price(Some(Decimal::percent(market))));
        assert_eq!(offered, [1, 6, 8].map(Decimal::percent));
    }

    #[test]
    fn the_version_in_a_block_decides_what_was_spent() {
        let version = |txhash: &str, fee| Replacement {
            txhash: txhash.into(),
            replaces: String::new(),
            fee: Uint128::new(fee),
            denom: "umars".into(),
            bytes: vec![],
        };
        let offers = Offers { first: Uint128::new(10), raised: vec![version("B", 20), version("C", 30)] };
        let failed = |txhash: &str| {
            let refused = Refused { codespace: "wasm".into(), code: 5, log: String::new() };
            Error::Failed { txhash: txhash.into(), height: 1, gas_used: 1, gas_wanted: 1, refused }
        };
        let unknown = Error::TimedOut { txhash: "C".into(), waited_seconds: 45, height: 1 };
        let expired = Error::NotIncluded { txhash: "C".into(), reason: String::new() };
        let charged =
            [failed("A"), failed("B"), unknown, expired].map(|error| offers.charged(&Err(error)).u128());
        assert_eq!(charged, [10, 20, 30, 0]);
    }

    #[test]
    fn the_limit_also_holds_without_a_fee_market() {
        let mut bid = Bid::new("0.04umars".parse().unwrap(), Decimal::percent(1));
        assert!(!bid.raise(bid.price(None), 0));
        assert_eq!(bid.price(None), Decimal::percent(1));
    }
}
