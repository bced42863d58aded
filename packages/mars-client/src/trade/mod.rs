//! Compares the pools with the treasury, and finds the way to trade that pays most.
//!
//! [`trade`] quotes every way, [`Comparison::best`] takes the best unless its price is poor, and
//! [`Order::execute`] makes the message.

mod order;
mod pools;
mod slippage;
mod value;

use std::fmt;

use cosmwasm_std::{Addr, Uint128};
use mars_types::treasury::{BasketReceipt, BasketTerms, MintReceipt, QueryMsg, RedeemReceipt};
use mars_types::{Asset, AssetAmount, AssetUnchecked, Refusal, Simulation};
use serde::Serialize;

pub use self::order::Order;
pub use self::pools::{SwapQuote, provide_impact, quote_swap, withdraw_impact};
pub use self::slippage::{Shortfall, floors};
pub use self::value::{Offer, Prices, Quote, rank};
use crate::amount::Amount;
use crate::chain::Chain;
use crate::network::{self, Network};
use crate::route::Goal;
use crate::{Error, Result};

/// The loss beyond which a trade needs the user's consent, in basis points.
pub const MAX_LOSS: i64 = 500;
/// A deadline that never passes: the end of the year 9999.
const NEVER: u64 = 253_402_300_799;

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
}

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
    /// The best quote, unless it loses more than [`MAX_LOSS`].
    pub fn best(&self) -> Result<&Quote, Declined> {
        self.choose(None, MAX_LOSS)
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
    let mut results = in_treasury(chain, network, pays, wanted).await?;
    results.push(swap.map_or(Err(Unavailable { way: Way::Swap, refusal: None }), SwapQuote::offer));
    let offers: Vec<Offer> = results.iter().flatten().cloned().collect();
    let amounts = offers.iter().flat_map(|offer| &offer.gets).chain([pays]);
    let assets: Vec<Asset> = amounts.map(|each| each.asset.clone()).collect();
    let prices = Prices::query(chain, network, &assets).await?;
    let unavailable = results.into_iter().filter_map(Result::err).collect();
    Ok(Comparison { quotes: rank(&prices, pays, wanted, offers), unavailable })
}

async fn in_treasury(
    chain: &Chain,
    network: &Network,
    pays: &AssetAmount,
    wanted: &Asset,
) -> Result<Vec<Result<Offer, Unavailable>>> {
    let treasury = &network.contract("treasury")?.address;
    let (usdm, xms) = (token(network, "usdm")?, token(network, "xms")?);
    let only = |amount: Uint128| vec![AssetAmount { asset: wanted.clone(), amount }];
    let (amount, min_out, deadline) = (pays.amount, None, None);
    let mut results = Vec::new();
    if *wanted == usdm && pays.asset != xms {
        let query = QueryMsg::SimulateMint { asset: pays.asset.clone().into(), amount, min_out, deadline };
        let simulation: Simulation<MintReceipt> = chain.smart(treasury, &query).await?;
        results.push(offered(Way::Mint, simulation, |receipt| only(receipt.usdm)));
    }
    if pays.asset == usdm && *wanted == xms {
        let query = QueryMsg::SimulateRedeem { usdm: amount, queue: false, min_out, deadline };
        let simulation: Simulation<RedeemReceipt> = chain.smart(treasury, &query).await?;
        results.push(offered(Way::Redeem, simulation, |receipt| only(receipt.xms)));
    }
    if pays.asset == usdm {
        let basket = BasketTerms { min_out: vec![], skip: vec![], deadline: NEVER, recipient: None };
        let query = QueryMsg::SimulateClaimBasket { id: None, amount: Some(amount), basket };
        let simulation: Simulation<BasketReceipt> = chain.smart(treasury, &query).await?;
        let shortfall = match &simulation.receipt {
            Some(receipt) => Shortfall::of(network, receipt)?,
            None => None,
        };
        let offer = offered(Way::Exit, simulation, |receipt| receipt.paid);
        results.push(offer.map(|offer| Offer { shortfall, ..offer }));
    }
    Ok(results)
}

fn offered<R>(
    way: Way,
    Simulation { receipt, refusal }: Simulation<R>,
    gets: impl FnOnce(R) -> Vec<AssetAmount>,
) -> Result<Offer, Unavailable> {
    receipt.map(|receipt| Offer::new(way, gets(receipt))).ok_or(Unavailable { way, refusal })
}

fn token(network: &Network, name: &str) -> Result<Asset> {
    Ok(trusted(AssetUnchecked::cw20(&network.contract(name)?.address)))
}

/// An asset for a quote, without checking its address: the contracts do that.
pub fn trusted(asset: AssetUnchecked) -> Asset {
    match asset {
        AssetUnchecked::Native(denom) => Asset::Native(denom),
        AssetUnchecked::Cw20(address) => Asset::Cw20(Addr::unchecked(address)),
    }
}
