//! `marsd tx trade`: the best of the pools and the treasury.

use clap::{Args, ValueEnum};
use futures_util::join;
use mars_client::io::json::json_of;
use mars_client::trade::{self, Comparison, Quote, Way};
use mars_format::declined::cannot;
use serde_json::json;

use super::price;
use super::swap::show::swapped;
use super::treasury::exit_quote::claimed;
use super::treasury::show::{minted, redeemed};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{fields, list};
use crate::submit::max::submit_spending;
use crate::submit::terms::{PriceArgs, Terms};
use crate::submit::{Draft, Receipt};
use mars_format::figures::{amounts, dollars, points};

#[derive(Debug, Args)]
pub struct Trade {
    /// Amount to pay, like 100USDM or maxUSDM
    amount: String,
    /// Asset to receive: symbol, denom, native:DENOM or cw20:ADDRESS
    asset: String,
    /// Use this route instead of the best one
    #[arg(long)]
    way: Option<WayArg>,
    #[command(flatten)]
    price: PriceArgs,
    #[command(flatten)]
    terms: Terms,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum WayArg {
    Mint,
    Exit,
    Redeem,
    Swap,
}

impl Trade {
    pub async fn run(self, context: &Context) -> Outcome {
        let draft = async |amount: &str| self.draft(context, amount).await;
        submit_spending(context, &self.terms.tx(), &self.amount, draft).await
    }

    async fn draft(&self, context: &Context, amount: &str) -> Result<Draft, Failure> {
        let (pays, wanted) = (context.amount(amount)?, context.asset(&self.asset)?);
        context.subject.pays(&pays.asset);
        let (order, comparison) = join!(self.terms.order(context), trade::ways(context, &pays, &wanted));
        let (order, comparison) = (order?, comparison?);
        say_ways(context, &comparison, &wanted.symbol);
        let mut limits = self.price.limits(self.terms.limits.slippage);
        limits.way = self.way.map(|way| match way {
            WayArg::Mint => Way::Mint,
            WayArg::Exit => Way::Exit,
            WayArg::Redeem => Way::Redeem,
            WayArg::Swap => Way::Swap,
        });
        let goal = format!("turn {pays} into {}", wanted.symbol);
        let (draft, quote) = Draft::planned(context, context.trade(order, &comparison, &limits, goal).await)?;
        // A missed minimum does not say which of an exit's assets it is about.
        if quote.offer.gets.len() == 1 && !quote.other_assets {
            context.subject.receives(&wanted);
        }
        let receipt: Receipt = match quote.offer.way {
            Way::Mint => Box::new(minted),
            Way::Exit => Box::new(claimed),
            Way::Redeem => Box::new(redeemed),
            Way::Swap => Box::new(swapped),
        };
        Ok(draft.expecting(self.expected(context, &quote, &comparison)?).with_receipt(receipt))
    }

    fn expected(&self, context: &Context, quote: &Quote, all: &Comparison) -> Result<Output, Failure> {
        let floors = quote.floors(self.terms.limits.slippage.fraction());
        let least: Vec<_> =
            floors.iter().map(|floor| context.show_amount(&floor.asset, floor.least)).collect();
        let pays = context.show_amount(&quote.pays.asset, quote.pays.amount);
        let table = fields([
            ("way", quote.offer.way.to_string()),
            ("pays", format!("{pays} ({})", dollars(quote.pays_value))),
            ("gets", format!("{} ({})", gets(context, quote), dollars(quote.gets_value))),
            ("at least", least.join(" + ")),
        ]);
        let (quotes, unavailable) = (json_of(&all.quotes)?, json_of(&all.unavailable)?);
        let json = json!({"quote": json_of(quote)?, "quotes": quotes, "unavailable": unavailable});
        Ok(price::with_loss(Output::new(json, table), Some(quote)))
    }
}

fn say_ways(context: &Context, Comparison { quotes, unavailable, .. }: &Comparison, wanted: &str) {
    let rows = quotes.iter().map(|quote| {
        let (way, impact) = (quote.offer.way.to_string(), points(quote.offer.impact));
        [way, gets(context, quote), dollars(quote.gets_value), points(quote.distance), impact]
    });
    if !quotes.is_empty() {
        let table = list(&["way", "gets", ">worth", ">below the oracle", ">price impact"], rows);
        context.say(table.to_string().trim_end());
    }
    for asset in quotes.iter().filter(|quote| quote.gets_value.is_some()).flat_map(|quote| &quote.unpriced) {
        let symbol = context.symbol(asset);
        context.say(format!("the exit's {symbol} has no price, so these figures leave it out"));
    }
    if quotes.iter().any(|quote| quote.other_assets) {
        context.say(format!("the exit pays mainly assets other than {wanted}, so it needs --way exit"));
    }
    for each in unavailable {
        context.say(cannot(context, &context.subject, each));
    }
}

fn gets(context: &Context, quote: &Quote) -> String {
    amounts(context, &quote.offer.gets)
}
