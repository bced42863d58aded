//! The price check of every command that trades. `mars_client::trade` has the rule, and this module puts it in words.

pub mod declined;

mod warn;

use cosmwasm_std::Uint128;
use mars_client::trade::{self, Comparison, Deal, Limits, PoolLoss, Prices, Purpose, Quote, WARN_LOSS};
use mars_client::{Error, Kind};
use mars_types::{Asset, AssetUnchecked};
use serde_json::json;

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use mars_format::figures::{amounts, points};

/// Takes the best route within the limits, and prints its warnings. `goal` is for errors, like "turn 5USDM
/// into USDC".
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

/// Like [`choose`], for a command that has only one route.
pub async fn check(context: &Context, deal: Deal, mut limits: Limits) -> Result<Quote, Failure> {
    limits.way = Some(deal.offer.way);
    let quote = appraise(context, deal, &limits).await?;
    choose(context, &quote.into(), &limits, "make this trade").cloned()
}

/// Like [`choose`], for one-sided liquidity and notes.
pub fn check_pool(context: &Context, trade: PoolLoss, limits: &Limits) -> Result<(), Failure> {
    limits.check_pool(trade).map_err(declined::explain_pool)?;
    if trade.distance > Some(WARN_LOSS) {
        context.warn(format!("this loses {} at the oracle's prices", points(trade.distance)));
    }
    match trade.impact {
        None => context.say("price impact unknown: a pool has no price yet"),
        Some(impact) if impact > WARN_LOSS => context.warn(format!("price impact: {}", points(trade.impact))),
        Some(_) => context.say(format!("price impact: {}", points(trade.impact))),
    }
    Ok(())
}

/// The prices that a check under these limits goes by.
pub async fn prices(context: &Context, assets: &[Asset], limits: &Limits) -> Result<Prices, Failure> {
    let prices = Prices::query(context, assets).await;
    prices.or_else(|error| without_prices(context, error, limits))
}

/// The stricter of the user's minimum and the one that the limit on loss implies, for a quote that pays one asset.
pub fn strictest(context: &Context, own: Uint128, quote: &Quote, limits: &Limits) -> Uint128 {
    match limits.loss_floors(quote).pop() {
        Some(floor) => raise_minimum(context, own, floor.least, &floor.asset),
        None => own,
    }
}

/// The greater of the user's minimum and the `least` that the limit on loss implies.
pub fn raise_minimum(context: &Context, own: Uint128, least: Uint128, asset: &AssetUnchecked) -> Uint128 {
    if least > own {
        let least = context.show_amount(asset, least);
        context.note(format!("the limit on loss raises your minimum to {least}; see --max-loss"));
    }
    own.max(least)
}

/// For a query that simulates a trade: prints its warnings, and adds them to the output. A refused one has no `deal`.
pub async fn report(context: &Context, deal: Option<Deal>, output: Output) -> Result<Output, Failure> {
    let Some(deal) = deal else { return Ok(output) };
    let quote = appraise(context, deal, &Limits::of(Purpose::Exit)).await?;
    warn::of(context, &quote);
    Ok(with_loss(output, Some(&quote)))
}

/// Adds `loss` and `warnings` to the JSON. A payment in USDM has no quote, and loses nothing.
pub fn with_loss(output: Output, quote: Option<&Quote>) -> Output {
    let (loss, warnings) = quote.map(|quote| (quote.loss(), quote.warnings.as_slice())).unwrap_or_default();
    output.with_field("loss", json!(loss)).with_field("warnings", json!(warnings))
}

async fn appraise(context: &Context, deal: Deal, limits: &Limits) -> Result<Quote, Failure> {
    let quote = trade::appraise(context, &deal.pays, deal.offer.clone()).await;
    quote.or_else(|error| Ok(deal.at(&without_prices(context, error, limits)?)))
}

/// A broken oracle has no prices, and a missing price alone refuses nothing. But a node that fails to answer lifts no
/// limit, and a user who names a limit relies on it.
fn without_prices(context: &Context, error: Error, limits: &Limits) -> Result<Prices, Failure> {
    let node_failed = error.kind() == Kind::Unreachable && !error.is_unexpected_contract_response();
    if limits.max_loss.is_some() || (node_failed && limits.purpose != Purpose::Exit) {
        return Err(error.into());
    }
    context.warn(format!("the oracle's prices cannot be read: {error}"));
    Ok(Prices::default())
}
