//! Compares the pools with the treasury, and finds the way to trade that pays most.
//!
//! [`trade`] quotes every way, [`Comparison::best`] takes the best unless its price is poor, and
//! [`Order::execute`] makes the message.

mod order;
mod pools;
mod slippage;
mod treasury;
mod value;

use std::fmt;

use cosmwasm_std::{Addr, Uint128};
use mars_types::{Asset, AssetAmount, AssetUnchecked, Refusal, RefusalCode, Simulation};
use serde::Serialize;

pub use self::order::Order;
pub use self::pools::{SwapQuote, provide_impact, quote_swap, withdraw_impact};
pub use self::slippage::{Shortfall, floors};
pub use self::value::{Offer, Quote, Warning, rank};
use crate::amount::Amount;
use crate::chain::Chain;
use crate::network::{self, Network};
use crate::route::Goal;
pub use crate::value::Prices;
use crate::{Error, Result};

/// The loss beyond which a trade gets a warning, in basis points.
pub const WARN_LOSS: i64 = 100;
/// The loss beyond which a trade needs the user's consent, in basis points. [`Comparison::loss_limit`] can be lower.
pub const MAX_LOSS: i64 = 500;

/// A way to turn one asset into another.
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

/// A way that cannot take the trade.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Unavailable {
    pub way: Way,
    /// None for a swap without a route.
    pub refusal: Option<Refusal>,
    /// The payment that the treasury still takes, in base units, confirmed by a simulation.
    pub fits: Option<Uint128>,
}

impl Unavailable {
    fn new(way: Way, refusal: Option<Refusal>) -> Box<Self> {
        Box::new(Self { way, refusal, fits: None })
    }
}

/// What one way pays, or why it cannot.
type Attempt = Result<Offer, Box<Unavailable>>;

/// Every way that applies to a pair of assets.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Comparison {
    /// The best first.
    pub quotes: Vec<Quote>,
    pub unavailable: Vec<Unavailable>,
}

/// Why no quote was chosen.
#[derive(Debug, thiserror::Error)]
pub enum Declined {
    /// Both figures are in basis points.
    #[error("the trade can lose {loss} basis points, and the maximum is {max_loss}")]
    PoorPrice { loss: i64, max_loss: i64 },
    #[error("{0}")]
    Refused(Box<Refusal>),
    #[error("no way leads to the wanted asset for this amount")]
    NoWay,
}

impl Comparison {
    /// The best quote, unless it loses more than [`Self::loss_limit`].
    pub fn best(&self) -> Result<&Quote, Declined> {
        self.choose(None, self.loss_limit())
    }

    /// The default limit on the loss of the best quote. It is 1% for a swap while the treasury refuses, because waiting
    /// is cheaper, and while [the exit is in doubt](Self::is_exit_in_doubt).
    pub fn loss_limit(&self) -> i64 {
        let Some(swap) = self.quotes.first().filter(|best| best.offer.way == Way::Swap) else {
            return MAX_LOSS;
        };
        let refusal = self.treasury_refusal().and_then(|it| it.refusal.as_ref());
        // Whoever gets a fair price for a depegged coin should not wait.
        let is_fair = swap.distance.is_some_and(|distance| distance <= WARN_LOSS);
        let should_wait = refusal.is_some_and(|it| it.code != RefusalCode::BelowStableGate || !is_fair);
        if should_wait || self.is_exit_in_doubt() { WARN_LOSS } else { MAX_LOSS }
    }

    /// Whether an exit pays assets whose last reports the contracts do not use, and which may be false.
    pub fn is_exit_in_doubt(&self) -> bool {
        self.quotes.iter().any(|quote| !quote.stale.is_empty() || !quote.held.is_empty())
    }

    /// The treasury's way that would normally take this trade, if it refuses for now.
    pub fn treasury_refusal(&self) -> Option<&Unavailable> {
        let is_temporary = |it: &Refusal| !matches!(it.code, RefusalCode::NotListed | RefusalCode::TooSmall);
        self.unavailable
            .iter()
            .find(|each| each.way != Way::Swap && each.refusal.as_ref().is_some_and(is_temporary))
    }

    /// The quote of `way`, or else the best, unless it loses more than `max_loss` basis points.
    pub fn choose(&self, way: Option<Way>, max_loss: i64) -> Result<&Quote, Declined> {
        match self.quotes.iter().find(|quote| way.map_or(!quote.other_assets, |way| quote.offer.way == way)) {
            Some(quote) if quote.loss() > max_loss => {
                Err(Declined::PoorPrice { loss: quote.loss(), max_loss })
            }
            Some(quote) => Ok(quote),
            None => {
                let mut asked = self.unavailable.iter().filter(|each| way.is_none_or(|way| each.way == way));
                let refusal = asked.find_map(|each| each.refusal.clone());
                Err(refusal.map_or(Declined::NoWay, |refusal| Declined::Refused(Box::new(refusal))))
            }
        }
    }
}

/// Quotes every way to sell `pays` for `wanted`: a swap, a mint, an exit or a redemption. Needs no key.
pub async fn trade(
    chain: &Chain,
    network: &Network,
    pays: &Amount,
    wanted: &network::Asset,
) -> Result<Comparison> {
    let (offer, ask) = (AssetUnchecked::from(&pays.asset), AssetUnchecked::from(wanted));
    if offer == ask {
        return Err(Error::Usage(format!("{} cannot be traded for itself", wanted.symbol)));
    }
    if pays.value.is_zero() {
        return Err(Error::Usage(format!("the amount of {} to trade is 0", pays.asset.symbol)));
    }
    let swap = quote_swap(chain, network, &offer, &ask, Goal::Sell(pays.value.u128())).await?;
    let pays = AssetAmount { asset: trusted(offer), amount: pays.value };
    compare(chain, network, &pays, &trusted(ask), swap.as_ref()).await
}

/// Like [`trade`], for a caller that has already quoted the pools.
pub async fn compare(
    chain: &Chain,
    network: &Network,
    pays: &AssetAmount,
    wanted: &Asset,
    swap: Option<&SwapQuote>,
) -> Result<Comparison> {
    // The treasury comes first, and so wins a tie: no other trader can move its price.
    let mut results = treasury::offers(chain, network, pays, wanted).await?;
    results.push(swap.map_or_else(|| Err(Unavailable::new(Way::Swap, None)), SwapQuote::offer));
    let offers: Vec<Offer> = results.iter().flatten().cloned().collect();
    let amounts = offers.iter().flat_map(|offer| &offer.gets).chain([pays]);
    let assets: Vec<Asset> = amounts.map(|each| each.asset.clone()).collect();
    let prices = Prices::query(chain, network, &assets).await?;
    let mut unavailable: Vec<_> = results.into_iter().filter_map(Result::err).map(|it| *it).collect();
    for each in &mut unavailable {
        each.fits = treasury::fit(chain, network, &prices, pays, wanted, each).await?;
    }
    Ok(Comparison { quotes: rank(&prices, pays, wanted, offers), unavailable })
}

/// Values a simulated mint or exit.
pub async fn appraise(chain: &Chain, network: &Network, pays: &AssetAmount, offer: Offer) -> Result<Quote> {
    let assets: Vec<Asset> = offer.gets.iter().chain([pays]).map(|each| each.asset.clone()).collect();
    let prices = Prices::query(chain, network, &assets).await?;
    let wanted = offer.gets.first().unwrap_or(pays).asset.clone();
    Ok(Quote::of(&prices, pays, &wanted, offer))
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
