//! The price check of every command that trades. `mars_client::trade` has the rule, and this module puts it in words.

pub mod declined;
pub mod show;
mod warn;

use cosmwasm_std::Uint128;
use mars_client::trade::{self, Comparison, Deal, Limits, Prices, Quote};
use serde_json::json;

use self::show::{amounts, points};
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;

/// Takes the best way within the limits, and prints its warnings. `goal` is for errors, like "turn 5USDM into USDC".
pub fn choose<'a>(
    context: &Context,
    all: &'a Comparison,
    limits: &Limits,
    goal: &str,
) -> Result<&'a Quote, Failure> {
    let (best, chosen) = (all.preferred(limits).first().copied(), all.within(limits));
    // The warnings of a quote that is declined often give the reason.
    if let Some(quote) = chosen.as_ref().ok().copied().or(best) {
        warn::of(context, quote);
    }
    let chosen = chosen.map_err(|reason| declined::explain(context, reason, all, limits, goal))?;
    if let Some(best) = best.filter(|best| best.offer.way != chosen.offer.way && chosen.lead.is_none()) {
        context.warn(format!(
            "you would get {} for {} if you {}, but that can lose {} and is over its limit; see --max-loss",
            amounts(context, &best.offer.gets),
            context.show_amount(&best.pays.asset, best.pays.amount),
            best.offer.way,
            points(Some(best.loss()))
        ));
    }
    Ok(chosen)
}

/// Like [`choose`], for a command that has only one way.
pub async fn check(context: &Context, deal: Deal, mut limits: Limits) -> Result<Quote, Failure> {
    limits.way = Some(deal.offer.way);
    let quote = match limits.max_loss {
        Some(_) => trade::appraise(&context.chain()?, context.network()?, &deal.pays, deal.offer).await?,
        None => appraise_if_possible(context, deal).await?,
    };
    choose(context, &quote.into(), &limits, "make this trade").cloned()
}

/// The stricter of the user's minimum and the one that `--max-loss` implies, for a quote that pays one asset.
pub fn strictest(context: &Context, own: Uint128, quote: &Quote, limits: &Limits) -> Uint128 {
    let Some(floor) = limits.loss_floors(quote).pop().filter(|floor| floor.least > own) else { return own };
    let least = context.show_amount(&floor.asset, floor.least);
    context.say(format!("note: --max-loss raises your minimum to {least}"));
    floor.least
}

/// For a query that simulates a trade: prints its warnings, and adds them to the output. A refused one has no `deal`.
pub async fn report(context: &Context, deal: Option<Deal>, output: Output) -> Result<Output, Failure> {
    let Some(deal) = deal else { return Ok(output) };
    let quote = appraise_if_possible(context, deal).await?;
    warn::of(context, &quote);
    Ok(with_loss(output, Some(&quote)))
}

/// Adds `loss` and `warnings` to the JSON. A payment in USDM has no quote, and loses nothing.
pub fn with_loss(output: Output, quote: Option<&Quote>) -> Output {
    let (loss, warnings) = quote.map(|quote| (quote.loss(), quote.warnings.as_slice())).unwrap_or_default();
    output.with_field("loss", json!(loss)).with_field("warnings", json!(warnings))
}

/// Without a limit on loss, prices only lead to warnings, so a failure to read them must not stop the trade.
async fn appraise_if_possible(context: &Context, deal: Deal) -> Result<Quote, Failure> {
    let quote = trade::appraise(&context.chain()?, context.network()?, &deal.pays, deal.offer.clone()).await;
    Ok(quote.unwrap_or_else(|error| {
        context.warn(format!("the oracle's prices cannot be read: {error}"));
        deal.at(&Prices::default())
    }))
}
