//! What the keeper can do with the collateral that it takes.
//!
//! A sale needs its contract's quote, but only if it could pay. What rules it out is an upper bound on its own proceeds.
//! That another loan's sale does not pay proves nothing: a smaller one moves the price less, and may fit under a cap.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::Uint128;
use futures_util::try_join;
use mars_client::chain::together;
use mars_client::protocol::{pauses, pools};
use mars_client::trade::route::{self, Goal, Route};
use mars_client::{Any, Error, Mars, Result};
use mars_types::swap::{self, Hop, PoolResponse, SwapReceipt};
use mars_types::treasury::{self, MintReceipt};
use mars_types::{Asset, RefusalCode, Simulation};

use super::payment::{DEADLINE, Payment, less_slippage, sum};
use crate::tick::Tick;

/// The buyers of one asset, and what they have quoted so far.
pub struct Market {
    pub asset: Asset,
    usdm: Asset,
    pools: Vec<PoolResponse>,
    /// What the asset's backing cap leaves for mints. None if the treasury has paused or delisted the asset.
    room: Option<Uint128>,
    /// The proceeds in uusdm, or none if the contract refuses.
    quotes: BTreeMap<Offer, Option<Uint128>>,
}

/// So many base units of the asset, and how they are turned into USDM.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Offer {
    Mint(Uint128),
    /// Along the best route for this amount.
    Swap(Uint128),
}

/// The offers whose quotes a decision needs.
#[derive(Debug, Default)]
pub struct Unquoted(pub BTreeSet<Offer>);

impl Unquoted {
    pub fn and(mut self, offers: impl IntoIterator<Item = Offer>) -> Self {
        self.0.extend(offers);
        self
    }

    fn or<T>(self, decided: T) -> Result<T, Self> {
        if self.0.is_empty() { Ok(decided) } else { Err(self) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sale {
    pub offer: Offer,
    /// At today's price, less slippage, in uusdm.
    pub min_out: Uint128,
}

/// Decisions, which read nothing.
impl Market {
    pub fn new(asset: Asset, usdm: Asset, pools: Vec<PoolResponse>, room: Option<Uint128>) -> Self {
        Self { asset, usdm, pools, room, quotes: BTreeMap::new() }
    }

    pub fn note(&mut self, quotes: impl IntoIterator<Item = (Offer, Option<Uint128>)>) {
        self.quotes.extend(quotes);
    }

    /// Whether to keep collateral that cannot be sold now. A balance that does not cover the debt is saved for
    /// payments with a sale, unless the treasury has no room for this collateral. An asset that the treasury has
    /// paused or delisted, such as a stranded IBC coin, may be worth far less than its price.
    pub fn may_hold(&self, payment: &Payment, covers_debt: bool) -> bool {
        self.room.is_some_and(|room| covers_debt || room < payment.min_taken)
    }

    /// The best sale of all the collateral, if its price recovers each payment. No loan's bonus pays for another's loss.
    pub fn sale(&self, payments: &[Payment]) -> Result<Option<Sale>, Unquoted> {
        let amount = sum(payments, |it| it.min_taken);
        let pays = |proceeds: &Uint128| {
            let part = |it: &Payment| less_slippage(*proceeds).checked_multiply_ratio(it.min_taken, amount);
            payments.iter().all(|it| part(it).is_ok_and(|part| part >= it.receipt.paid))
        };
        let (mut sales, mut unquoted) = (vec![], Unquoted::default());
        for offer in [Offer::Mint(amount), Offer::Swap(amount)] {
            match self.quotes.get(&offer) {
                Some(quote) => {
                    sales.extend(quote.filter(pays).map(|it| Sale { offer, min_out: less_slippage(it) }));
                }
                None => unquoted.0.extend(self.ceiling(offer).filter(pays).map(|_| offer)),
            }
        }
        unquoted.or(sales.into_iter().max_by_key(|sale| sale.min_out))
    }

    /// The sale of each payment's collateral by itself.
    pub fn sales_alone(&self, payments: &[Payment]) -> Result<Vec<Option<Sale>>, Unquoted> {
        let (mut sales, mut unquoted) = (vec![], Unquoted::default());
        for payment in payments.chunks(1) {
            match self.sale(payment) {
                Ok(sale) => sales.push(sale),
                Err(Unquoted(offers)) => unquoted.0.extend(offers),
            }
        }
        unquoted.or(sales)
    }

    /// The most that an offer can bring; none if it is sure to be refused.
    ///
    /// A route is computed with the swap contract's own arithmetic. The treasury pays one price for any amount and
    /// rounds down once, and each of its limits that refuses an amount refuses all larger ones.
    fn ceiling(&self, offer: Offer) -> Option<Uint128> {
        let amount = match offer {
            Offer::Swap(amount) => return self.route(amount).map(|route| route.amount.into()),
            Offer::Mint(amount) => amount,
        };
        self.quotes.iter().try_fold(Uint128::MAX, |ceiling, quote| match quote {
            (Offer::Mint(other), Some(minted)) => {
                let scaled = minted.saturating_add(Uint128::one()).checked_multiply_ratio(amount, *other);
                Some(scaled.map_or(ceiling, |scaled| scaled.min(ceiling)))
            }
            (Offer::Mint(other), None) if *other <= amount => None,
            _ => Some(ceiling),
        })
    }

    fn route(&self, amount: Uint128) -> Option<Route> {
        let [offer, ask] = [&self.asset, &self.usdm].map(|asset| asset.clone().into());
        route::best(&self.pools, &offer, &ask, Goal::Sell(amount.u128()))
    }
}

/// Queries and messages.
impl Market {
    pub async fn query(mars: &Mars, asset: &Asset, usdm: &Asset) -> Result<Self> {
        let open_pools = async {
            let pools = pools::known(mars, &[asset.clone().into()]).await?;
            Ok(route::unpaused(&pools, &pools::pauses(mars.chain(), mars.contract("swap")?, &pools).await?))
        };
        let is_paused = pauses::is_asset_paused(mars, asset.clone().into());
        let (pools, known, is_paused) = try_join!(open_pools, mars.treasury().assets(), is_paused)?;
        let entry = known.assets.iter().find(|entry| entry.listed && entry.asset == *asset && !is_paused);
        let room = entry.map(|entry| entry.cap.saturating_sub(entry.held));
        Ok(Self::new(asset.clone(), usdm.clone(), pools, room))
    }

    /// Asks the contracts for these quotes.
    pub async fn ask(&mut self, mars: &Mars, Unquoted(offers): Unquoted) -> Result<()> {
        let quotes = together(offers.iter().map(|offer| self.quote(mars, *offer))).await?;
        self.note(offers.into_iter().zip(quotes));
        Ok(())
    }

    async fn quote(&self, mars: &Mars, offer: Offer) -> Result<Option<Uint128>> {
        let (asset, min_out, deadline) = (self.asset.clone().into(), None, None);
        match offer {
            Offer::Mint(amount) => {
                let mint = treasury::QueryMsg::SimulateMint { asset, amount, min_out, deadline };
                Ok(match mars.treasury().query::<Simulation<MintReceipt>>(&mint).await?.result() {
                    Ok(minted) => Some(minted.usdm),
                    // The one refusal that a larger amount can escape.
                    Err(refusal) => (refusal.code == RefusalCode::TooSmall).then(Uint128::zero),
                })
            }
            Offer::Swap(amount) => {
                let route = self.hops(amount)?;
                let sell = swap::QueryMsg::SimulateSwap { offer: asset, amount, route, min_out, deadline };
                let sold = mars.swap().query::<Simulation<SwapReceipt>>(&sell).await?;
                Ok(sold.receipt.map(|sold| sold.ask.amount))
            }
        }
    }

    /// The message that makes a sale.
    pub fn message(&self, tick: Tick<'_>, Sale { offer, min_out }: Sale) -> Result<Any> {
        let (deadline, recipient) = (tick.now.saturating_add(DEADLINE), None);
        match offer {
            Offer::Mint(amount) => {
                let hook = treasury::Cw20HookMsg::Mint { min_out, deadline, recipient };
                tick.pay("treasury", &hook, &self.asset, amount.u128())
            }
            Offer::Swap(amount) => {
                let route = self.hops(amount)?;
                let hook = swap::Cw20HookMsg::Swap { route, min_out, deadline, recipient, miner: None };
                tick.pay("swap", &hook, &self.asset, amount.u128())
            }
        }
    }

    fn hops(&self, amount: Uint128) -> Result<Vec<Hop>> {
        let missing = || Error::Internal(format!("a swap of {amount} {} has no route", self.asset));
        self.route(amount).map(|route| route.hops).ok_or_else(missing)
    }
}
