//! Tells a holder why a redemption pays little, or late. A query that fails never stops it.

use mars_client::trade::warnings::redemption_lags;
use mars_client::trade::{Deal, appraise};
use mars_format::figures::{amounts, count, decimal, dollars};
use mars_types::AssetUnchecked;
use mars_types::oracle::MarketResponse;
use mars_types::treasury::{BasketTerms, CancelReceipt, EpochResponse, Queue, RedeemReceipt};

use crate::context::Context;
use crate::failure::Failure;

/// Explains a redemption's loss after XMS has fallen.
pub async fn of_redemption(context: &Context) {
    if let Ok(Some(cause)) = fall(context).await {
        context.warn(cause);
    }
}

/// Warns if the queued part of a redemption would wait for days.
pub async fn of_claim(context: &Context, receipt: &RedeemReceipt) {
    if receipt.claim.is_none() {
        return;
    }
    if receipt.price.is_none() {
        context.warn("XMS has no usable price, so the claim's wait is unknown, and may be weeks");
    } else if let Ok(days @ 1..) = days_to_pay(context, receipt).await {
        context.warn(format!(
            "at today's limits, the claim waits at least {} to be paid in full; to get the treasury's assets at \
             once, use marsd tx treasury exit",
            count(days, "day")
        ));
    }
}

/// Puts the fee for cancelling a claim beside the cost of exiting with it.
pub async fn of_cancelling(context: &Context, receipt: &CancelReceipt) {
    if let Ok(note) = exit_instead(context, receipt).await {
        context.say(note);
    }
}

async fn exit_instead(
    context: &Context,
    &CancelReceipt { id, fee, .. }: &CancelReceipt,
) -> Result<String, Failure> {
    let network = context.network_file()?;
    let basket = BasketTerms { min_out: vec![], skip: vec![], deadline: u32::MAX.into(), recipient: None };
    let simulation = context.treasury().simulate_claim_basket(Some(id), None, basket.clone()).await?;
    let Deal { pays, offer, .. } =
        Deal::exit(network, &basket, &simulation.result().map_err(Failure::would_refuse)?)?;
    let exit = appraise(context, &pays, offer).await?;
    let worth = exit.gets_value.filter(|_| exit.unpriced.is_empty() && exit.stale.is_empty());
    let cost = worth.map(|worth| format!("costs {} and ", dollars(Some(pays.amount.saturating_sub(worth)))));
    Ok(format!(
        "note: cancelling costs {}; exiting {}pays {}: marsd tx treasury claim-basket --claim {id}",
        context.show_token("usdm", fee)?,
        cost.unwrap_or_default(),
        amounts(context, &exit.offer.gets)
    ))
}

async fn days_to_pay(context: &Context, receipt: &RedeemReceipt) -> Result<u64, Failure> {
    let Queue { waiting, .. } = context.treasury().queue().await?;
    let EpochResponse { day_budget, .. } = context.treasury().epoch().await?;
    let total = waiting.saturating_add(receipt.usdm).saturating_add(receipt.queued);
    let days = total.saturating_sub(day_budget.level).checked_div(day_budget.capacity).unwrap_or_default();
    Ok(days.u128().try_into().unwrap_or(u64::MAX))
}

async fn fall(context: &Context) -> Result<Option<String>, Failure> {
    let MarketResponse { market, .. } =
        context.oracle().market(AssetUnchecked::cw20(context.contract("xms")?)).await?;
    let Some(market) = market.filter(redemption_lags) else { return Ok(None) };
    let [now, price] = [market.mint, market.payout_price()]
        .map(|price| decimal(price.atomics().multiply_ratio(1u128, 10u128.pow(12)), 6));
    Ok(Some(format!(
        "XMS has fallen to {now} USD, but redemptions still value it at {price} USD, and the queue can take \
         a day or longer; to get the treasury's assets at once, use marsd tx treasury exit"
    )))
}
