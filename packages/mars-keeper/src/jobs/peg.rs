//! Arbitrage between the USDM pool and the treasury. Below a dollar the keeper buys USDM and exits; above, it
//! mints and sells.
//!
//! Both steps of a trade are one transaction, whose minimums guarantee a gain. If somebody else is faster, the
//! transaction fails and costs only its fee. Simulations apply the pauses and the limits.

mod limits;
mod trade;

use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_math::PRICE_ONE;
use mars_types::swap::{self, Hop, SwapReceipt};
use mars_types::treasury::{self, AssetFloor, BasketReceipt, BasketTerms, MintRequirement};
use mars_types::{Asset, AssetAmount, PriceBand, Simulation};

pub use self::limits::Limits;
use self::limits::Token;
use self::trade::{Exit, Holding, Mint, Trade};
use crate::tick::{Call, Tick};

/// Time until a trade expires, seconds.
const DEADLINE: u64 = 60;

/// The best trade that `account` can make now, if there is one.
pub async fn due(tick: Tick<'_>, account: &str, limits: &Limits) -> Result<Vec<Call>> {
    let market = Market::query(tick, account, limits).await?;
    if let Some(exit) = trade::best(limits, async |usdm| market.exit(usdm).await).await? {
        return Ok(vec![market.buy_and_exit(&exit)?]);
    }
    let mint = trade::best(limits, async |usdm| market.mint(usdm).await).await?;
    mint.iter().map(|mint| market.mint_and_sell(mint)).collect()
}

/// The stable pool of USDM and the keeper's stablecoin.
pub async fn pool(tick: Tick<'_>, limits: &Limits) -> Result<u32> {
    let assets = vec![limits.usdm.clone().into(), limits.coin.asset.clone().into()];
    Ok(tick.swap().pool_of(true, assets).await?.pool)
}

struct Market<'a> {
    tick: Tick<'a>,
    limits: &'a Limits,
    pool: u32,
    /// The keeper's balance of its stablecoin.
    balance: u128,
    /// The assets in an exit's payout that count toward profit, at the oracle's low price.
    holdings: Vec<Holding>,
}

impl<'a> Market<'a> {
    async fn query(tick: Tick<'a>, account: &str, limits: &'a Limits) -> Result<Self> {
        let coin = &limits.coin;
        let mut holdings = vec![Holding { token: coin.clone(), price18: PRICE_ONE, room: u128::MAX }];
        for (token, max) in &limits.accepted {
            let (Some(band), Some(of_coin)) = (band(tick, token).await?, band(tick, coin).await?) else {
                continue;
            };
            // In the keeper's stablecoin, which never counts as cheaper than a dollar.
            let price18 = mars_math::mul_div_floor(band.low18(), PRICE_ONE, of_coin.high18().max(PRICE_ONE));
            let room = max.saturating_sub(tick.balance(account, &token.asset).await?);
            holdings.push(Holding { token: token.clone(), price18: price18.unwrap_or(0), room });
        }
        let (pool, balance) = (pool(tick, limits).await?, tick.balance(account, &coin.asset).await?);
        Ok(Self { tick, limits, pool, balance, holdings })
    }

    fn route(&self, ask: &Asset) -> Vec<Hop> {
        vec![Hop { pool: self.pool, ask: ask.clone().into() }]
    }

    fn deadline(&self) -> u64 {
        self.tick.now.saturating_add(DEADLINE)
    }

    fn basket(&self, min_out: Vec<AssetFloor>) -> BasketTerms {
        BasketTerms { min_out, skip: vec![], deadline: self.deadline(), recipient: None }
    }

    /// Simulates buying this much USDM and exiting with it.
    async fn exit(&self, usdm: u128) -> Result<Option<Exit>> {
        let buy = swap::QueryMsg::SimulateSwapExactOut {
            offer: self.limits.coin.asset.clone().into(),
            amount_out: usdm.into(),
            route: self.route(&self.limits.usdm),
            max_in: None,
            deadline: None,
        };
        let Some(bought) = self.tick.swap().query::<Simulation<SwapReceipt>>(&buy).await?.receipt else {
            return Ok(None);
        };
        let (amount, basket) = (Some(usdm.into()), self.basket(vec![]));
        let exit = treasury::QueryMsg::SimulateClaimBasket { id: None, amount, basket };
        let Some(exited) = self.tick.treasury().query::<Simulation<BasketReceipt>>(&exit).await?.receipt
        else {
            return Ok(None);
        };
        let exit =
            Exit::new(&self.limits.coin, usdm, bought.offer.amount.u128(), &exited.paid, &self.holdings);
        Ok(exit.filter(|exit| exit.max_in <= self.balance))
    }

    /// Simulates minting this much USDM and selling it.
    async fn mint(&self, usdm: u128) -> Result<Option<Mint>> {
        let coin = &self.limits.coin;
        let mint =
            treasury::QueryMsg::RequiredForMint { asset: coin.asset.clone().into(), usdm: usdm.into() };
        let MintRequirement { amount: cost, simulation } = self.tick.treasury().query(&mint).await?;
        if simulation.receipt.is_none() || cost.u128() > self.balance {
            return Ok(None);
        }
        let sell = swap::QueryMsg::SimulateSwap {
            offer: self.limits.usdm.clone().into(),
            amount: usdm.into(),
            route: self.route(&coin.asset),
            min_out: None,
            deadline: None,
        };
        let sold = self.tick.swap().query::<Simulation<SwapReceipt>>(&sell).await?.receipt;
        Ok(sold.and_then(|sold| Mint::new(coin, usdm, cost.u128(), sold.ask.amount.u128())))
    }

    fn buy_and_exit(&self, exit: &Exit) -> Result<Call> {
        let Limits { usdm, coin, .. } = self.limits;
        let buy = swap::Cw20HookMsg::SwapExactOut {
            route: self.route(usdm),
            amount_out: exit.usdm.into(),
            deadline: self.deadline(),
            recipient: None,
            miner: None,
        };
        let floor = |min: &AssetAmount| AssetFloor { asset: min.asset.clone().into(), least: min.amount };
        let basket = self.basket(exit.min_out.iter().map(floor).collect());
        let messages = vec![
            self.tick.pay("swap", &buy, &coin.asset, exit.max_in)?,
            self.tick.pay("treasury", &treasury::Cw20HookMsg::ClaimBasket { basket }, usdm, exit.usdm)?,
        ];
        let why = format!("{} uusdm cost less in pool {} than the exit pays", exit.usdm, self.pool);
        Ok(Call { messages, why, reward: Uint128::new(exit.min_gain()) })
    }

    fn mint_and_sell(&self, mint: &Mint) -> Result<Call> {
        let Limits { usdm, coin, .. } = self.limits;
        let deadline = self.deadline();
        let issue = treasury::Cw20HookMsg::Mint { min_out: mint.usdm.into(), deadline, recipient: None };
        let (route, min_out) = (self.route(&coin.asset), mint.min_out.into());
        let sell = swap::Cw20HookMsg::Swap { route, min_out, deadline, recipient: None, miner: None };
        let messages = vec![
            self.tick.pay("treasury", &issue, &coin.asset, mint.cost)?,
            self.tick.pay("swap", &sell, usdm, mint.usdm)?,
        ];
        let why = format!("{} uusdm sell for more in pool {} than they cost to mint", mint.usdm, self.pool);
        Ok(Call { messages, why, reward: Uint128::new(mint.min_gain()) })
    }
}

async fn band(tick: Tick<'_>, token: &Token) -> Result<Option<PriceBand>> {
    Ok(tick.oracle().price(token.asset.clone().into()).await?.price.map(|price| price.band))
}
