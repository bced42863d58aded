//! Warns of mints and redemptions that are worth less than they cost. A check that fails never stops them.

use mars_client::chain::Chain;
use mars_client::trade::{Offer, Quote, Way, appraise, token};
use mars_client::warnings::{is_undercovered, redemption_lags};
use mars_types::oracle::{self, MarketResponse};
use mars_types::treasury::{EpochResponse, MintReceipt, QueryMsg, Queue, RedeemReceipt};
use mars_types::{AssetAmount, AssetUnchecked};

use super::solvency::Solvency;
use crate::context::names::{ORACLE, TREASURY};
use crate::context::{Context, ask};
use crate::contracts::loss::warn_of_distance;
use crate::failure::Failure;
use crate::output::figures::{count, decimal, percent};

pub async fn of_mint(context: &Context, chain: &Chain) {
    say(context, shortfall(context, chain).await);
}

/// After a sudden rise, the treasury credits a deposit at less than the reported price. Returns the basis points lost.
pub async fn of_deposit(context: &Context, chain: &Chain, receipt: &MintReceipt) -> Option<i64> {
    let quote = deposit(context, chain, receipt).await.map_err(|failure| say(context, Err(failure))).ok()?;
    warn_of_distance(context, &quote);
    quote.distance
}

async fn deposit(context: &Context, chain: &Chain, receipt: &MintReceipt) -> Result<Quote, Failure> {
    let network = context.network()?;
    let pays = AssetAmount { asset: receipt.asset.clone(), amount: receipt.amount };
    let gets = AssetAmount { asset: token(network, "usdm")?, amount: receipt.usdm };
    Ok(appraise(chain, network, &pays, Offer::new(Way::Mint, vec![gets])).await?)
}

pub async fn of_redemption(context: &Context, chain: &Chain) {
    say(context, fall(context, chain).await);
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

async fn days_to_pay(context: &Context, receipt: &RedeemReceipt) -> Result<u64, Failure> {
    let chain = context.chain()?;
    let Queue { waiting, .. } = ask(context, &chain, TREASURY, &QueryMsg::Queue {}).await?;
    let EpochResponse { day_budget, .. } = ask(context, &chain, TREASURY, &QueryMsg::Epoch {}).await?;
    let total = waiting.saturating_add(receipt.usdm).saturating_add(receipt.queued);
    let days = total.saturating_sub(day_budget.level).checked_div(day_budget.capacity).unwrap_or_default();
    Ok(days.u128().try_into().unwrap_or(u64::MAX))
}

fn say(context: &Context, found: Result<Option<String>, Failure>) {
    let unchecked = |failure: Failure| Some(format!("this price cannot be checked: {}", failure.text()));
    if let Some(warning) = found.unwrap_or_else(unchecked) {
        context.warn(warning);
    }
}

async fn shortfall(context: &Context, chain: &Chain) -> Result<Option<String>, Failure> {
    let backing = Solvency::query(context, chain).await?.backing;
    if let Some(asset) = backing.unpriced.first() {
        return Ok(Some(format!(
            "USDM's coverage is unknown, because {} has no price",
            context.symbol(asset)
        )));
    }
    Ok(backing.coverage.is_some_and(is_undercovered).then(|| {
        format!(
            "at the last reported prices, the treasury's assets cover only {} of USDM, \
             so an exit may return less than you pay",
            percent(backing.coverage)
        )
    }))
}

async fn fall(context: &Context, chain: &Chain) -> Result<Option<String>, Failure> {
    let network = context.network()?;
    let query = oracle::QueryMsg::Market { asset: AssetUnchecked::cw20(&network.contract("xms")?.address) };
    let MarketResponse { market, .. } = ask(context, chain, ORACLE, &query).await?;
    let Some(market) = market.filter(redemption_lags) else { return Ok(None) };
    let is_old = chain.predates(&network.contract(TREASURY)?.address, [0, 18, 0]).await?;
    let [now, price] = [market.mint, if is_old { market.redeem } else { market.payout_price() }]
        .map(|price| decimal(price.atomics().multiply_ratio(1u128, 10u128.pow(12)), 6));
    Ok(Some(format!(
        "XMS has fallen to {now} USD, but redemptions still value it at {price} USD, and the queue can take \
         a day or longer; to get the treasury's assets at once, use marsd tx treasury exit"
    )))
}
