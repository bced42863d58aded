//! `marsd tx trade`: the best of the pools and the treasury.

use clap::{Args, ValueEnum};
use cosmwasm_std::Uint128;
use mars_client::amount::Amount;
use mars_client::chain::Chain;
use mars_client::trade::{self, Comparison, Declined, MAX_LOSS, Quote, SwapQuote, Unavailable, Way, trusted};
use mars_types::{Asset, AssetAmount};
use serde_json::json;

use super::loss::{self, alternatives, poor_price, warn_of_distance};
use super::swap::show::swapped;
use super::treasury::exit_quote::claimed;
use super::treasury::show::{minted, redeemed};
use super::treasury::warn;
use crate::context::Context;
use crate::failure::refusal::refusal_text_about;
use crate::failure::{Failure, Outcome};
use crate::input::percent::Percent;
use crate::input::terms::Terms;
use crate::output::figures::{decimal, usd};
use crate::output::table::{fields, list};
use crate::output::{Output, json_of};
use crate::submit::max::submit_spending;
use crate::submit::{Draft, Receipt};

#[derive(Debug, Args)]
pub struct Trade {
    /// Amount to pay, like 100USDM or maxUSDM
    amount: String,
    /// Asset to receive: symbol, denom, native:DENOM or cw20:ADDRESS
    asset: String,
    /// Take this way instead of the best
    #[arg(long)]
    way: Option<WayArg>,
    /// Maximum loss against the oracle's prices, and maximum price impact, in percent [default: 5; without --way, 1 for
    /// a swap while the treasury refuses or an exit's prices are not current]
    #[arg(long, value_name = "PERCENT")]
    max_loss: Option<Percent>,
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
        submit_spending(context, &self.terms.tx, &self.amount, draft).await
    }

    async fn draft(&self, context: &Context, amount: &str) -> Result<Draft, Failure> {
        let (pays, wanted) = (context.amount(amount)?, context.asset(&self.asset)?);
        context.subject.pays(&pays.asset);
        let order = self.terms.order(context).await?;
        let comparison = trade::trade(&context.chain()?, context.network()?, &pays, &wanted).await?;
        say_ways(context, &comparison, &wanted.symbol);
        let way = self.way.map(|way| match way {
            WayArg::Mint => Way::Mint,
            WayArg::Exit => Way::Exit,
            WayArg::Redeem => Way::Redeem,
            WayArg::Swap => Way::Swap,
        });
        // Before the limit applies, because this can be the reason for a refusal.
        let chosen = comparison.choose(way, i64::MAX).ok();
        match chosen.map(|quote| quote.offer.way) {
            Some(Way::Mint) => warn::of_mint(context, &context.chain()?).await,
            Some(Way::Redeem) => warn::of_redemption(context, &context.chain()?).await,
            _ => {}
        }
        if let Some(quote) = chosen {
            loss::warn(context, quote);
        }
        let default = if way.is_none() { comparison.loss_limit() } else { MAX_LOSS };
        let quote = comparison
            .choose(way, self.max_loss.map_or(default, Percent::points))
            .map_err(|declined| explain(context, declined, &comparison, way, &pays, &wanted.symbol))?;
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
        let messages = vec![order.execute(quote, self.terms.limits.slippage.fraction())?];
        Ok(Draft { messages, expected: Some(self.expected(context, quote, &comparison)?), receipt })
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
        Ok(Output::new(
            json!({"quote": json_of(quote)?, "quotes": quotes, "unavailable": unavailable}),
            table,
        ))
    }
}

/// Says why a trade does not go through, and what would.
fn explain(
    context: &Context,
    declined: Declined,
    comparison: &Comparison,
    way: Option<Way>,
    pays: &Amount,
    wanted: &str,
) -> Failure {
    let mut options = alternatives(context, comparison, &trusted((&pays.asset).into()));
    let advice = (!options.is_empty()).then(|| options.join(", or "));
    match declined {
        Declined::Refused(refusal) => Failure::WouldRefuse { refusal, advice },
        Declined::NoWay => {
            let advice = advice.map(|advice| format!("; you can {advice}")).unwrap_or_default();
            Failure::usage(match way {
                Some(way) => format!("--way {way} cannot turn {pays} into {wanted}{advice}"),
                None => format!("neither the pools nor the treasury can turn {pays} into {wanted}{advice}"),
            })
        }
        Declined::PoorPrice { loss, max_loss } => {
            let refused = comparison.treasury_refusal();
            let mut open = comparison.quotes.iter().filter(|it| way.is_none_or(|way| it.offer.way == way));
            if refused.is_none_or(|it| it.fits.is_none()) && open.any(|it| it.smaller_helps(max_loss)) {
                options.push("try a smaller amount".into());
            }
            let cause = refused.and_then(|it| {
                Some(format!("the treasury {} [{}]", cannot(context, it), it.refusal.as_ref()?.code))
            });
            poor_price(loss, max_loss, cause.or_else(|| loss::doubt(comparison)), options)
        }
    }
}

fn cannot(context: &Context, Unavailable { way, refusal, .. }: &Unavailable) -> String {
    let why = refusal.as_ref().map_or("no route can fill this amount".into(), |refusal| {
        refusal_text_about(refusal, &context.subject)
    });
    format!("cannot {way}: {}", context.with_symbols(&why))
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
        context.say(cannot(context, each));
    }
}

/// For commands that keep to the pools: warns of a price far from the oracle's, and says when the treasury pays
/// more, or takes a sale that the pools cannot. It never stops them.
pub async fn advise(
    context: &Context,
    chain: &Chain,
    pays: &AssetAmount,
    wanted: &Asset,
    swap: Option<&SwapQuote>,
) {
    let Ok(network) = context.network() else { return };
    let quotes = match trade::compare(chain, network, pays, wanted, swap).await {
        Ok(comparison) => comparison.quotes,
        Err(error) => return context.warn(format!("this price cannot be checked: {error}")),
    };
    let own = quotes.iter().find(|quote| quote.offer.way == Way::Swap);
    if let Some(own) = own {
        warn_of_distance(context, own);
    }
    let Some(best) = quotes.first().filter(|best| !best.other_assets) else { return };
    let (way, amounts) = (best.offer.way, gets(context, best));
    match own {
        None => context.say(format!("note: the treasury pays {amounts} if you {way}; see marsd tx trade")),
        Some(own) if own.offer.gets != best.offer.gets => context.say(format!(
            "note: the treasury pays more if you {way}: {amounts} instead of {}; see marsd tx trade",
            gets(context, own)
        )),
        Some(_) => {}
    }
}

fn gets(context: &Context, quote: &Quote) -> String {
    amounts(context, &quote.offer.gets)
}

pub fn amounts(context: &Context, all: &[AssetAmount]) -> String {
    all.iter().map(|each| context.show_amount(&each.asset, each.amount)).collect::<Vec<_>>().join(" + ")
}

pub fn dollars(value: Option<Uint128>) -> String {
    value.map_or("no price".into(), usd)
}

pub fn points(points: Option<i64>) -> String {
    let Some(points) = points else { return "unknown".into() };
    format!("{}{} %", if points < 0 { "-" } else { "" }, decimal(points.unsigned_abs().into(), 2))
}
