//! State shared by the loops of a keeper.

use std::sync::{Mutex, PoisonError};

use cosmwasm_std::{Decimal, Uint128};
use mars_client::amount::Amount;
use mars_client::chain::{Chain, Status};
use mars_client::network::{GasPrice, Network};
use mars_client::{Error, Result};

use crate::account::Account;
use crate::config::{Config, Settings};
use crate::feed::Feed;
use crate::health::Health;
use crate::jobs::{Call, Job, View, is_worth, peg};
use crate::metrics::Metrics;
use crate::node::{self, BlockClock};

pub struct Shared {
    pub config: Config,
    pub network: Network,
    pub nodes: Vec<Chain>,
    pub metrics: Metrics,
    pub health: Health,
    /// In base units of the fee coin.
    pub max_daily_spend: Uint128,
    /// Maximum size of one payment for a loan, uusdm; none: no loans are liquidated.
    pub max_usdm: Option<Uint128>,
    /// The sources that the guard compares with the oracle; none: nothing is paused.
    pub guard: Option<Feed>,
    /// None: the keeper does not trade.
    pub peg: Option<peg::Limits>,
    fee_decimals: u32,
    clock: Mutex<BlockClock>,
    log: Box<dyn Fn(&str)>,
}

/// A call that was made, or would be.
#[derive(Clone, Debug, PartialEq)]
pub struct Planned {
    pub job: Job,
    pub why: String,
    /// Fee in base units of the fee coin.
    pub fee: Uint128,
    /// uusdm.
    pub reward: Uint128,
    /// None if it was not sent.
    pub txhash: Option<String>,
}

impl Shared {
    pub fn new(settings: Settings, network: Network, log: Box<dyn Fn(&str)>) -> Result<Self> {
        let Settings { config, peg, .. } = settings;
        let nodes = match config.chain.nodes.as_slice() {
            [] => vec![Chain::new(
                network.rpc().ok_or_else(|| Error::Config("there is no node; set chain.nodes".into()))?,
            )?],
            nodes => nodes.iter().map(|node| Chain::new(node)).collect::<Result<_>>()?,
        };
        let spend = Amount::parse(&config.chain.max_daily_spend, &network.assets)?;
        if spend.asset.base != config.chain.max_gas_price.denom {
            let denom = &config.chain.max_gas_price.denom;
            return Err(Error::Config(format!("max_daily_spend must be in {denom}, like max_gas_price")));
        }
        let max_usdm = config.liquidate.as_ref().map(|liquidate| &liquidate.max_usdm);
        let max_usdm = max_usdm.map(|text| usdm("liquidate.max_usdm", text, &network)).transpose()?;
        let guard = config.guard.as_ref().map(|_| Feed::new(config.assets.clone())).transpose()?;
        let peg = peg.map(|peg| peg::Limits::new(&peg, &network)).transpose()?;
        let (max_daily_spend, fee_decimals) = (spend.value, spend.asset.decimals());
        Ok(Self {
            config,
            network,
            nodes,
            metrics: Metrics::new()?,
            health: Health::default(),
            max_daily_spend,
            max_usdm,
            guard,
            peg,
            fee_decimals,
            clock: Mutex::new(BlockClock::new()),
            log,
        })
    }

    pub fn log(&self, text: &str) {
        (self.log)(text);
    }

    /// The usual gas price of the network, and the maximum of the operator.
    pub fn gas_prices(&self) -> Result<[GasPrice; 2]> {
        let token = self.network.fees.fee_tokens.first();
        let token = token.ok_or_else(|| Error::Config("the network file has no fees.fee_tokens".into()))?;
        Ok([token.gas_price()?, self.config.chain.max_gas_price.clone()])
    }

    /// Selects a node that is up to date.
    pub async fn node(&self) -> Result<(Chain, Status)> {
        let (chain, status) =
            node::choose(&self.nodes, &self.network.chain_id, self.config.chain.max_block_age).await?;
        self.metrics.lag.set(crate::metrics::signed(node::clock().saturating_sub(status.block_time)));
        self.clock.lock().unwrap_or_else(PoisonError::into_inner).update(status.block_time);
        Ok((chain, status))
    }

    /// The time of the chain now, which is later than that of its last block.
    pub fn chain_time(&self) -> u64 {
        self.clock.lock().unwrap_or_else(PoisonError::into_inner).now()
    }

    pub fn view<'a>(&'a self, chain: &'a Chain, now: u64) -> View<'a> {
        View { chain, network: &self.network, now }
    }

    /// Estimates a call. None if the chain would reject it, or if its reward is not worth the fee.
    pub async fn plan(
        &self,
        chain: &Chain,
        account: &Account,
        job: Job,
        call: &Call,
    ) -> Result<Option<Planned>> {
        let messages = account.messages(chain, &self.network, call).await?;
        let fee = match account.cost(chain, &messages).await {
            Ok(fee) => fee,
            Err(Error::Rejected(refused)) => {
                self.log(&format!("{job}: {}: the chain would reject it: {refused}", call.why));
                return Ok(None);
            }
            Err(error) => return Err(error),
        };
        let coins = Decimal::from_atomics(fee, self.fee_decimals).unwrap_or(Decimal::MAX);
        let worth = call.reward.is_zero() || is_worth(call.reward, coins, self.config.chain.fee_coin_usd);
        let planned = Planned { job, why: call.why.clone(), fee, reward: call.reward, txhash: None };
        Ok(worth.then_some(planned))
    }

    /// Sends a call and waits for its result.
    pub async fn send(
        &self,
        chain: &Chain,
        account: &mut Account,
        job: Job,
        call: &Call,
        now: u64,
    ) -> Result<Planned> {
        let messages = account.messages(chain, &self.network, call).await?;
        let limit = job.spending_limit(self.max_daily_spend);
        let sent = account.send(chain, &messages, limit, now).await;
        self.metrics.call(job, if sent.is_ok() { "done" } else { "failed" });
        let (tx, fee) = sent?;
        self.metrics.paid(job, fee, call.reward);
        let txhash = Some(tx.txhash);
        Ok(Planned { job, why: call.why.clone(), fee, reward: call.reward, txhash })
    }
}

/// Parses a setting that is an amount of USDM.
pub fn usdm(setting: &str, text: &str, network: &Network) -> Result<Uint128> {
    let amount = Amount::parse(text, &network.assets)?;
    if amount.asset.base != format!("cw20:{}", network.contract("usdm")?.address) {
        return Err(Error::Config(format!("{setting} is {text:?}, expected an amount like 5000USDM")));
    }
    Ok(amount.value)
}
