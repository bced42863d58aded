//! Chooses the way of an order for the gateway.

use clap::{Args, ValueEnum};
use cosmwasm_std::Uint128;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::trade::{Comparison, Limits, Purpose, Quote, Way, compare_orders, trusted};
use mars_format::percent::Percent;

use crate::context::Context;
use crate::context::assets::amount_of_asset;
use crate::contracts::price;
use crate::failure::Failure;
use crate::submit::terms::PriceArgs;
use mars_format::figures::amounts;

/// What an order would pay now.
pub struct Quoted {
    pub pays: Amount,
    pub gets: Amount,
    pub quote: Quote,
    pub min_out: Uint128,
}

#[derive(Debug, Args)]
pub struct QuoteArgs {
    /// Use this route instead of the best one
    #[arg(long)]
    way: Option<WayArg>,
    #[command(flatten)]
    price: PriceArgs,
    /// Minimum to receive, like 99USDM [default: the quote minus slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    min_out: Option<String>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum WayArg {
    Mint,
    Exit,
    Swap,
}

impl From<WayArg> for Way {
    fn from(way: WayArg) -> Self {
        match way {
            WayArg::Mint => Self::Mint,
            WayArg::Exit => Self::Exit,
            WayArg::Swap => Self::Swap,
        }
    }
}

pub fn usdm(context: &Context) -> Result<Asset, Failure> {
    context.asset(&format!("cw20:{}", context.contract("usdm")?))
}

impl QuoteArgs {
    pub async fn quote(
        &self,
        context: &Context,
        pays: Amount,
        asset: Asset,
        slippage: Percent,
    ) -> Result<Quoted, Failure> {
        context.subject.trades(&pays.asset, &asset);
        let mut limits = self.price.limits(Purpose::Trade);
        limits.way = self.way.map(Way::from);
        limits.min_out = self
            .min_out
            .as_deref()
            .map(|text| amount_of_asset(context, text, &(&asset).into()))
            .transpose()?;
        let all = compare_orders(context, &pays, &asset, limits.way, slippage.fraction()).await?;
        advise(context, &all);
        let goal = format!("turn {pays} into {} through the gateway", asset.symbol);
        let quote = price::choose(context, &all, &limits, &goal)?.clone();
        let gets = Amount { value: quote.offer.amount_of(&trusted((&asset).into())), asset };
        let min_out = minimum(context, &quote, &limits, slippage);
        if min_out > gets.value {
            context.warn("the minimum is above the quote, so the order would be refunded");
        }
        Ok(Quoted { pays, gets, quote, min_out })
    }
}

fn minimum(context: &Context, quote: &Quote, limits: &Limits, slippage: Percent) -> Uint128 {
    let own = match limits.min_out {
        Some(least) => price::strictest(context, least, quote, limits),
        None => quote.floors(slippage.fraction()).iter().map(|floor| floor.least).sum(),
    };
    let floor = limits.order_floor(quote);
    if own < floor {
        context.note(format!(
            "the minimum was raised against front-running; --way {} turns that off",
            quote.offer.way
        ));
    }
    // The gateway rejects an exit without a minimum.
    own.max(floor).max(u8::from(quote.offer.way == Way::Exit).into())
}

/// Says so if a trade on this chain is worth more than any order.
fn advise(context: &Context, orders: &Comparison) {
    if let Some(direct) = orders.on_this_chain().candidates(None).next()
        && orders.quotes.iter().all(|order| order.gets_value < direct.gets_value)
    {
        context.note(format!(
            "you get {} if you {} on this chain; see marsd tx trade",
            amounts(context, &direct.offer.gets),
            direct.offer.way
        ));
    }
}
