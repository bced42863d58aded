//! Compares the pools with the treasury, and finds the way to trade that pays most.
//!
//! [`trade`] quotes every way, [`Comparison::best`] takes the best unless its price is poor, and
//! [`Order::execute`] makes the message. Gateway orders and payments of invoices have comparisons of their own, from
//! which [`Comparison::within`] chooses by the same rule.

mod checks;
mod gateway;
mod limit;
mod offer;
mod order;
pub(crate) mod payment;
mod pools;
pub mod route;
mod slippage;
mod treasury;
mod value;
pub mod warnings;

use std::fmt;

use cosmwasm_std::{Addr, Uint128};
use futures_util::future::{join, join_all, join3};
use mars_types::{Asset, AssetAmount, AssetUnchecked, Refusal, Simulation};
use serde::Serialize;

pub use self::checks::{Priced, report};
pub use self::gateway::{compare_gateway_payments, compare_orders, order_action, payment_action};
pub use self::limit::{Limits, MAX_LOSS, NoQuote, PoolLoss, Purpose, WARN_LOSS};
pub use self::offer::{Coverage, Deal, Offer};
pub use self::order::Order;
pub use self::payment::{compare_payments, with_margin};
pub use self::pools::{SwapQuote, deposit_loss, points, quote_swap, withdrawal_loss};
use self::route::Goal;
pub use self::slippage::{Shortfall, above, below, floors};
pub use self::value::{Quote, Warning, rank};
use crate::chain::Chain;
use crate::network::amount::Amount;
use crate::network::{self, Network};
pub use crate::protocol::value::Prices;
use crate::{Error, Mars, Result};

/// A route that turns one asset into another. Output and options call it a way.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Way {
    Mint,
    Exit,
    /// Without the queue.
    Redeem,
    Swap,
}

impl fmt::Display for Way {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Mint => "mint",
            Self::Exit => "exit",
            Self::Redeem => "redeem",
            Self::Swap => "swap",
        })
    }
}

/// A route that cannot take the trade.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Unavailable {
    pub way: Way,
    /// None for a swap without a route.
    pub refusal: Option<Refusal>,
    /// The payment that the treasury still takes, in base units, confirmed by a simulation.
    pub fits: Option<Uint128>,
    /// Set if waiting does not help: the uusdm that the treasury's limits allow at once when they are full.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub capacity: Option<Uint128>,
}

impl Unavailable {
    fn new(way: Way, refusal: Option<Refusal>) -> Box<Self> {
        Box::new(Self { way, refusal, fits: None, capacity: None })
    }
}

/// What one route pays, or why it cannot.
type Attempt = Result<Offer, Box<Unavailable>>;

/// Every route that applies to a pair of assets.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Comparison {
    /// The best first.
    pub quotes: Vec<Quote>,
    pub unavailable: Vec<Unavailable>,
    /// For orders of the gateway: the same trade without it.
    #[serde(skip)]
    direct: Option<Box<Comparison>>,
}

impl Comparison {
    fn new(quotes: Vec<Quote>, unavailable: Vec<Unavailable>) -> Self {
        Self { quotes, unavailable, direct: None }
    }

    /// The routes that make the same trade without the gateway.
    pub fn on_this_chain(&self) -> &Self {
        self.direct.as_deref().unwrap_or(self)
    }
}

impl From<Quote> for Comparison {
    fn from(only: Quote) -> Self {
        Self::new(vec![only], vec![])
    }
}

/// Quotes every route that sells `pays` for `wanted`: a swap, a mint, an exit or a redemption. Needs no key.
pub async fn trade(
    chain: &Chain,
    network: &Network,
    pays: &Amount,
    wanted: &network::Asset,
) -> Result<Comparison> {
    ways(&Mars::new(chain.clone(), network.clone()), pays, wanted).await
}

/// Like [`trade`], for a caller that has a handle.
pub async fn ways(mars: &Mars, pays: &Amount, wanted: &network::Asset) -> Result<Comparison> {
    let (offer, ask) = (AssetUnchecked::from(&pays.asset), AssetUnchecked::from(wanted));
    if offer == ask {
        return Err(Error::Usage(format!("{} cannot be traded for itself", wanted.symbol)));
    }
    if pays.value.is_zero() {
        return Err(Error::Usage(format!("the amount of {} to trade is 0", pays.asset.symbol)));
    }
    let (mars, goal) = (&mars.remembering(), Goal::Sell(pays.value.u128()));
    let (pays, wanted) =
        (&AssetAmount { asset: trusted(offer.clone()), amount: pays.value }, &trusted(ask.clone()));
    let quotes =
        async { compare(mars, pays, wanted, quote_swap(mars, &offer, &ask, goal).await?.as_ref()).await };
    mars.chain().reading_ahead(read_ahead(mars, &pays.asset, wanted, Some(pays.amount)), quotes).await
}

/// Reads what valuing a trade will need, whatever the pools offer. With the `amount` that it pays, that includes the
/// treasury's offers.
pub(crate) async fn read_ahead(mars: &Mars, pays: &Asset, wanted: &Asset, amount: Option<Uint128>) {
    let assets = [pays.clone(), wanted.clone()];
    let may_mint = token(mars.network(), "usdm").is_ok_and(|usdm| usdm == *wanted);
    let coverage = may_mint.then(|| treasury::coverage(mars));
    let pays = amount.map(|amount| AssetAmount { asset: pays.clone(), amount });
    let offers = pays.as_ref().map(|pays| compare(mars, pays, wanted, None));
    let _ = join3(Prices::query(mars, &assets), join_all(coverage), join_all(offers)).await;
}

/// Like [`trade`], for a caller that has already quoted the pools.
pub async fn compare(
    mars: &Mars,
    pays: &AssetAmount,
    wanted: &Asset,
    swap: Option<&SwapQuote>,
) -> Result<Comparison> {
    // The treasury comes first, and so wins a tie: no other trader can move its price.
    let mut results = treasury::offers(mars, pays, wanted).await?;
    results.push(swap.map_or_else(|| Err(Unavailable::new(Way::Swap, None)), SwapQuote::offer));
    let mut offers: Vec<Offer> = results.iter().flatten().cloned().collect();
    let prices = survey(mars, pays, &mut offers).await?;
    let mut unavailable: Vec<_> = results.into_iter().filter_map(Result::err).map(|it| *it).collect();
    for each in &mut unavailable {
        each.fits = treasury::fit(mars, &prices, pays, wanted, each).await?;
        each.capacity = treasury::exceeded_capacity(mars, each).await;
    }
    Ok(Comparison::new(rank(&prices, pays, wanted, offers), unavailable))
}

/// Finds the loss and the warnings of one simulated trade.
pub async fn appraise(mars: &Mars, pays: &AssetAmount, mut offer: Offer) -> Result<Quote> {
    let prices = survey(mars, pays, std::slice::from_mut(&mut offer)).await?;
    Ok(Deal { pays: pays.clone(), offer }.at(&prices))
}

/// Reads the prices of all assets of some offers, and gives a mint its coverage.
async fn survey(mars: &Mars, pays: &AssetAmount, offers: &mut [Offer]) -> Result<Prices> {
    let mut assets: Vec<Asset> = offers.iter().flat_map(Offer::assets).cloned().collect();
    assets.push(pays.asset.clone());
    let cover = async {
        for mint in offers.iter_mut().filter(|offer| offer.way == Way::Mint && offer.coverage.is_none()) {
            // Coverage only leads to a warning, so a failure to read it must not stop a mint.
            mint.coverage = treasury::coverage(mars).await.unwrap_or(Some(Coverage::Unknown(vec![])));
        }
    };
    join(Prices::query(mars, &assets), cover).await.0
}

fn offered<R>(
    way: Way,
    Simulation { receipt, refusal }: Simulation<R>,
    gets: impl FnOnce(R) -> Vec<AssetAmount>,
) -> Attempt {
    receipt.map(|receipt| Offer::new(way, gets(receipt))).ok_or_else(|| Unavailable::new(way, refusal))
}

/// The token of the network's contract with this name.
pub fn token(network: &Network, name: &str) -> Result<Asset> {
    Ok(trusted(AssetUnchecked::cw20(&network.contract(name)?.address)))
}

/// An asset for a quote, without checking its address: the contracts do that.
pub fn trusted(asset: AssetUnchecked) -> Asset {
    match asset {
        AssetUnchecked::Native(denom) => Asset::Native(denom),
        AssetUnchecked::Cw20(address) => Asset::Cw20(Addr::unchecked(address)),
    }
}
