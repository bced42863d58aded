//! State shared by the loops of a keeper.

use std::cell::{Cell, RefCell};
use std::sync::{Mutex, PoisonError};

use cosmwasm_std::{Decimal, Uint128};
use mars_client::coins::Coins;
use mars_client::network::amount::Amount;
use mars_client::network::{GasPrice, Network};
use mars_client::{Error, Kind, Mars, Result};

use crate::account::{Account, Budget, Estimate};
use crate::config::Config;
use crate::guard::Guard;
use crate::health::Health;
use crate::jobs::liquidate::Pace;
use crate::jobs::{Job, is_worth, peg};
use crate::markets::Markets;
use crate::node::BlockClock;
use crate::routes::Route;
use crate::tick::{Call, Tick};
use crate::watcher::Watcher;

pub struct Shared {
    pub config: Config,
    pub watcher: Watcher,
    pub markets: Markets,
    pub routes: Vec<Route>,
    pub health: Health,
    /// None in a single run, which cannot wait to confirm a danger.
    pub guard: RefCell<Option<Guard>>,
    /// In base units of the fee coin.
    pub max_daily_spend: Uint128,
    /// The most that one transaction pays for loans, uusdm; none: no loans are liquidated.
    pub max_usdm: Option<Uint128>,
    /// Where the last series of liquidations left off.
    pub pace: Cell<Pace>,
    /// None: the keeper does not trade.
    pub peg: Option<peg::Limits>,
    fee_decimals: u32,
    clock: Mutex<BlockClock>,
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
    pub fn new(config: Config, network: Network, log: Box<dyn Fn(&str)>) -> Result<Self> {
        let spend = Amount::parse(&config.chain.max_daily_spend, &network.assets).map_err(|error| {
            Error::Usage(format!(
                "keeper file: chain.max_daily_spend: {error}; marsd keeper example has fees for this network"
            ))
        })?;
        let denom = &config.chain.max_gas_price.denom;
        if let Ok(base) = Coins::of(&network).in_base_units(config.chain.max_gas_price.clone())
            && base.denom != *denom
        {
            return Err(Error::Config(format!(
                "max_gas_price is in {denom}, but must be in the base unit, {}",
                base.denom
            )));
        }
        if Coins::of(&network).denom(&(&spend.asset).into()).as_ref() != Some(denom) {
            return Err(Error::Config(format!("max_daily_spend must be in {denom}, like max_gas_price")));
        }
        let max_usdm = config.liquidate.as_ref().map(|liquidate| &liquidate.max_usdm);
        let max_usdm = max_usdm.map(|text| usdm("liquidate.max_usdm", text, &network)).transpose()?;
        let peg = config.peg.as_ref().map(|peg| peg::Limits::new(peg, &network)).transpose()?;
        let (max_daily_spend, fee_decimals) = (spend.value, spend.asset.decimals());
        let (chain, outputs) = (&config.chain, config.watch.clone());
        let watcher = Watcher::new(network, &chain.nodes, chain.max_block_age, outputs, log)?;
        let markets = Markets::new(&config.sources(), &watcher.urgent)?;
        let routes = config.routes.iter().map(|route| Route::new(route, &watcher)).collect::<Result<_>>()?;
        Ok(Self {
            config,
            watcher,
            markets,
            routes,
            health: Health::default(),
            guard: RefCell::default(),
            max_daily_spend,
            max_usdm,
            pace: Cell::default(),
            peg,
            fee_decimals,
            clock: Mutex::new(BlockClock::new()),
        })
    }

    /// The usual gas price of the network, and the maximum of the operator.
    pub fn gas_prices(&self) -> Result<[GasPrice; 2]> {
        let denom = &self.config.chain.max_gas_price.denom;
        let token = self
            .watcher
            .mars
            .network()
            .fees
            .fee_tokens
            .iter()
            .find(|token| token.denom == *denom)
            .ok_or_else(|| {
                Error::Config(format!(
                    "max_gas_price is in {denom}, which is not among the network's fees.fee_tokens"
                ))
            })?;
        Ok([token.gas_price()?, self.config.chain.max_gas_price.clone()])
    }

    /// See [`Watcher::tick`].
    pub async fn tick(&self) -> Result<Tick<'_>> {
        self.tick_on(&self.watcher.mars).await
    }

    /// The same, on the job's connection.
    pub async fn tick_for(&self, job: Job) -> Result<Tick<'_>> {
        self.tick_on(self.mars_for(job)).await
    }

    fn mars_for(&self, job: Job) -> &Mars {
        if matches!(job, Job::Feed | Job::Guard) { &self.watcher.urgent } else { &self.watcher.mars }
    }

    async fn tick_on<'a>(&self, mars: &'a Mars) -> Result<Tick<'a>> {
        let tick = self.watcher.tick_on(mars).await?;
        self.clock.lock().unwrap_or_else(PoisonError::into_inner).update(tick.now);
        Ok(tick)
    }

    /// The time of the chain now, which is later than that of its last block.
    pub fn chain_time(&self) -> u64 {
        self.clock.lock().unwrap_or_else(PoisonError::into_inner).now()
    }

    /// Simulates a call.
    pub async fn estimate(&self, account: &mut Account, job: Job, call: &Call, now: u64) -> Result<Estimate> {
        account.expire_bid(now);
        account.estimate(self.mars_for(job), call).await
    }

    /// Tells whether a call with this reward is worth a fee. One without a reward is a duty, at any fee.
    pub fn is_worth(&self, reward: Uint128) -> impl Fn(Uint128) -> bool + Sync {
        let (decimals, usd) = (self.fee_decimals, self.config.chain.fee_coin_usd);
        move |fee| {
            reward.is_zero()
                || is_worth(reward, Decimal::from_atomics(fee, decimals).unwrap_or(Decimal::MAX), usd)
        }
    }

    /// Sends a call and waits for its result.
    pub async fn send(&self, account: &mut Account, job: Job, call: &Call, now: u64) -> Result<Planned> {
        let estimate = self.estimate(account, job, call, now).await;
        let estimate = estimate.inspect_err(|_| self.watcher.metrics.call(job, "failed"))?;
        self.send_estimated(account, job, call, estimate, now).await
    }

    /// Like [`Shared::send`], for a call that has just been simulated.
    pub async fn send_estimated(
        &self,
        account: &mut Account,
        job: Job,
        call: &Call,
        estimate: Estimate,
        now: u64,
    ) -> Result<Planned> {
        let metrics = &self.watcher.metrics;
        let budget = Budget { max_daily_spend: self.max_daily_spend, is_worth: &self.is_worth(call.reward) };
        let sent = account.send(estimate, job, budget, now).await;
        let result = match sent.as_ref().map_err(Error::kind) {
            Ok(_) => "done",
            Err(Kind::TimedOut) => "unknown",
            Err(_) => "failed",
        };
        metrics.call(job, result);
        let (tx, fee) = sent?;
        metrics.paid(job, fee, call.reward);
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
