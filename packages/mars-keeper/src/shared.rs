//! State shared by the loops of a keeper.

use std::cell::RefCell;
use std::sync::{Mutex, PoisonError};

use cosmwasm_std::{Decimal, Uint128};
use mars_client::amount::Amount;
use mars_client::chain::{Chain, Status};
use mars_client::coins::Coins;
use mars_client::network::{GasPrice, Network};
use mars_client::{Error, Kind, Result, http};

use crate::account::Account;
use crate::config::{Config, Settings};
use crate::environment;
use crate::guard::Guard;
use crate::health::Health;
use crate::jobs::{Call, Job, View, is_worth, peg};
use crate::markets::Markets;
use crate::metrics::Metrics;
use crate::node::{self, BlockClock};

pub struct Shared {
    pub config: Config,
    pub network: Network,
    /// The addresses behind `chain`.
    pub nodes: Vec<String>,
    pub chain: Chain,
    pub markets: Markets,
    pub metrics: Metrics,
    pub health: Health,
    /// None in a single run, which cannot wait to confirm a danger.
    pub guard: RefCell<Option<Guard>>,
    /// In base units of the fee coin.
    pub max_daily_spend: Uint128,
    /// Maximum size of one payment for a loan, uusdm; none: no loans are liquidated.
    pub max_usdm: Option<Uint128>,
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
    /// The caller's reward, in uusdm.
    pub reward: Uint128,
    /// None if it was not sent.
    pub txhash: Option<String>,
}

impl Shared {
    pub fn new(settings: Settings, network: Network, log: Box<dyn Fn(&str)>) -> Result<Self> {
        let markets = Markets::new(&settings, &network)?;
        let Settings { config, peg, .. } = settings;
        let nodes = nodes(&config, &network)?;
        let addresses: Vec<&str> = nodes.iter().map(String::as_str).collect();
        let chain = Chain::with_nodes(&addresses, Some(&network.chain_id))?;
        let spend = Amount::parse(&config.chain.max_daily_spend, &network.assets)?;
        let denom = &config.chain.max_gas_price.denom;
        if Coins::of(&network).denom(&(&spend.asset).into()).as_ref() != Some(denom) {
            return Err(Error::Config(format!("max_daily_spend must be in {denom}, like max_gas_price")));
        }
        let max_usdm = config.liquidate.as_ref().map(|liquidate| &liquidate.max_usdm);
        let max_usdm = max_usdm.map(|text| usdm("liquidate.max_usdm", text, &network)).transpose()?;
        let peg = peg.map(|peg| peg::Limits::new(&peg, &network)).transpose()?;
        let (max_daily_spend, fee_decimals) = (spend.value, spend.asset.decimals());
        Ok(Self {
            config,
            network,
            nodes,
            chain,
            markets,
            metrics: Metrics::new()?,
            health: Health::default(),
            guard: RefCell::default(),
            max_daily_spend,
            max_usdm,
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
        let denom = &self.config.chain.max_gas_price.denom;
        let token =
            self.network.fees.fee_tokens.iter().find(|token| token.denom == *denom).ok_or_else(|| {
                Error::Config(format!(
                    "max_gas_price is in {denom}, which is not among the network's fees.fee_tokens"
                ))
            })?;
        Ok([token.gas_price()?, self.config.chain.max_gas_price.clone()])
    }

    /// The chain with the status of its best node, if that is up to date.
    pub async fn node(&self) -> Result<(Chain, Status)> {
        let chain = self.chain.clone();
        let status = chain.status().await?;
        self.metrics.lag.set(crate::metrics::signed(node::clock().saturating_sub(status.block_time)));
        node::check(&status, &self.network.chain_id, self.config.chain.max_block_age, node::clock())
            .map_err(|reason| Error::Unreachable { node: http::redact(chain.node()), reason })?;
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
            // A failed vote must not be mistaken for one that was not due.
            Err(Error::Rejected(refused)) if job != Job::Vote => {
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
        let result = match sent.as_ref().map_err(Error::kind) {
            Ok(_) => "done",
            Err(Kind::TimedOut) => "unknown",
            Err(_) => "failed",
        };
        self.metrics.call(job, result);
        let (tx, fee) = sent?;
        self.metrics.paid(job, fee, call.reward);
        let txhash = Some(tx.txhash);
        Ok(Planned { job, why: call.why.clone(), fee, reward: call.reward, txhash })
    }
}

/// The addresses of the keeper file, or else those of the network file.
fn nodes(config: &Config, network: &Network) -> Result<Vec<String>> {
    let checked = |(node, number): (&String, usize)| {
        let wrong = |why: &str| format!("address {number} of chain.nodes: {why}");
        let node = environment::expand(node).map_err(|why| Error::Config(wrong(&why)))?;
        // The client's error would quote the address with its key.
        Chain::new(&node).map_err(|_| Error::Usage(wrong("expected one like http://127.0.0.1:26657")))?;
        Ok(node)
    };
    match config.chain.nodes.as_slice() {
        [] if network.rpc().is_none() => Err(Error::Config("there is no node; set chain.nodes".into())),
        [] => Ok(network.rpcs().into_iter().map(Into::into).collect()),
        nodes => nodes.iter().zip(1..).map(checked).collect(),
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
