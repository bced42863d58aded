//! Sells and buys assets.

use mars_client::trade::route::Goal;
use mars_client::trade::{Limits, Purpose, Quote, SwapQuote, WARN_LOSS};
use mars_types::AssetUnchecked;
use mars_types::swap::SwapReceipt;

use super::args::{Buy, Sell};
use super::pools::quote;
use super::show::{swap_expected, swapped};
use super::tx::receipt_or_refusal;
use crate::context::Context;
use crate::context::assets::amount_of_asset;
use crate::contracts::price;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::max::submit_spending;
use crate::submit::{Draft, submit};
use mars_client::coins::Funds;
use mars_format::figures::points;

pub async fn sell(context: &Context, args: Sell) -> Outcome {
    submit_spending(context, &args.terms.tx(), &args.amount, async |amount| {
        sale(context, &args, amount).await
    })
    .await
}

async fn sale(context: &Context, args: &Sell, amount: &str) -> Result<Draft, Failure> {
    let amount = context.amount(amount)?;
    let ask_for = context.asset_id(&args.asset)?;
    let requested =
        args.min_out.as_deref().map(|text| amount_of_asset(context, text, &ask_for)).transpose()?;
    let offer = AssetUnchecked::from(&amount.asset);
    let quote = quote(context, &offer, &ask_for, Goal::Sell(amount.value.u128()), &args.routing).await?;
    let receipt = receipt_or_refusal(quote.simulation.clone())?;
    let limits = args.price.limits(Purpose::Trade);
    let (appraised, expected) = checked(context, &quote, &receipt, limits).await?;
    let terms = &args.terms;
    let min_out = match requested {
        Some(least) => price::strictest(context, least, &appraised, &limits),
        None => terms.limits.slippage.below(receipt.ask.amount),
    };
    let mut order = terms.order(context).await?;
    order.miner = args.miner.as_deref().map(|miner| context.address(miner)).transpose()?;
    let message = order.sell(&offer, amount.value, quote.route, min_out)?;
    Ok(Draft::of(vec![message]).expecting(expected).with_receipt(swapped))
}

pub async fn buy(context: &Context, args: Buy) -> Outcome {
    let target = context.amount(&args.amount)?;
    let asset = context.asset(&args.asset)?;
    let offer = AssetUnchecked::from(&asset);
    let requested = args.max_in.as_deref().map(|text| amount_of_asset(context, text, &offer)).transpose()?;
    let goal = Goal::Buy(target.value.u128());
    let quote = quote(context, &offer, &AssetUnchecked::from(&target.asset), goal, &args.routing).await?;
    let receipt = receipt_or_refusal(quote.simulation.clone())?;
    let (terms, cost) = (&args.terms, receipt.offer.amount);
    // Converts between a maximum input and the minimum output at the same price.
    let inverse = |limit| cost.checked_multiply_ratio(target.value, limit).ok();
    let limits = args.price.limits(Purpose::Trade);
    let (appraised, expected) = checked(context, &quote, &receipt, limits).await?;
    let by_loss = limits.loss_floors(&appraised).pop().and_then(|floor| inverse(floor.least));
    let max = match requested {
        Some(most) => most.min(by_loss.unwrap_or(most)),
        None => terms.limits.slippage.above(cost),
    };
    let value =
        Funds::query(context, terms.tx.sender(context)?.as_ref(), &offer).await?.affordable(cost, max);
    let mut order = terms.order(context).await?;
    order.miner = args.miner.as_deref().map(|miner| context.address(miner)).transpose()?;
    let message = order.buy(&offer, value, quote.route, target.value)?;
    let draft = Draft::of(vec![message]).expecting(expected).with_receipt(swapped);
    submit(context, &terms.tx(), draft).await
}

/// The swap's appraisal and its preview, if its price is within the limits.
async fn checked(
    context: &Context,
    swap: &SwapQuote,
    receipt: &SwapReceipt,
    limits: Limits,
) -> Result<(Quote, Output), Failure> {
    let deal = swap.deal().ok_or_else(|| Failure::internal("the swap has no result"))?;
    let quote = price::check(context, deal, limits).await?;
    let has_warned_of_impact = quote.loss() > WARN_LOSS && quote.distance <= Some(WARN_LOSS);
    if !has_warned_of_impact {
        context.say(format!("price impact: {}", points(quote.offer.impact)));
    }
    let expected = price::with_loss(swap_expected(context, receipt, swap.price_impact)?, Some(&quote));
    Ok((quote, expected))
}
