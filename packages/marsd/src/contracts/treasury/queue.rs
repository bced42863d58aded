//! The redemption queue.

use mars_client::chain::Included;
use mars_format::figures::{count, utc};
use mars_types::events;
use mars_types::treasury::{
    CancelReceipt, ClaimsResponse, Clock, ExecuteMsg, QueryMsg, Queue, RecoveryResponse, SettleReceipt,
};
use serde_json::json;

use super::call::{expected, send, simulate};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{Table, fields, list};
use crate::receipt::event;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, submit};

/// The columns of a list of settled claims.
const SETTLED: [&str; 6] = [">claim", "owner", ">burned", ">received", ">returned", ">still queued"];

pub async fn settle(context: &Context, limit: u32, tx: &TxArgs) -> Outcome {
    let receipt: Option<SettleReceipt> = simulate(context, tx, &QueryMsg::SimulateSettle { limit }).await?;
    let expected = expected(receipt.as_ref(), |receipt| settle_receipt(context, receipt))?;
    let why_nothing = match &receipt {
        Some(receipt) if receipt.waiting.is_zero() => "the redemption queue is empty",
        Some(_) => "a budget or the reserve is exhausted",
        None => "the redemption queue is empty, or a budget or the reserve is exhausted",
    };
    let receipt = Box::new(move |context: &Context, tx: &Included| settled(context, tx, why_nothing));
    send(context, tx, &ExecuteMsg::Settle { limit }, expected, receipt).await
}

pub async fn cancel(context: &Context, id: u64, tx: &TxArgs) -> Outcome {
    let (draft, receipt) = Draft::planned(context, context.treasury().cancel(&tx.actor(context)?, id).await)?;
    let expected = expected(receipt.as_ref(), |receipt| cancel_receipt(context, receipt))?;
    submit(context, tx, draft.expecting(expected).with_receipt(cancelled)).await
}

pub fn settle_receipt(context: &Context, receipt: &SettleReceipt) -> Result<Table, Failure> {
    let rows = receipt.claims.iter().map(|claim| {
        Ok([
            claim.id.to_string(),
            claim.owner.to_string(),
            context.show_token("usdm", claim.burned)?,
            context.show_token("xms", claim.paid)?,
            context.show_token("usdm", claim.returned)?,
            context.show_token("usdm", claim.remaining)?,
        ])
    });
    let rows: Vec<[String; 6]> = rows.collect::<Result<_, Failure>>()?;
    Ok(list(&SETTLED, rows))
}

pub fn cancel_receipt(context: &Context, receipt: &CancelReceipt) -> Result<Table, Failure> {
    Ok(fields([
        ("claim", receipt.id.to_string()),
        ("returned", context.show_token("usdm", receipt.returned)?),
        ("fee, burned", context.show_token("usdm", receipt.fee)?),
    ]))
}

pub fn queue(context: &Context, response: &Queue) -> Result<Table, Failure> {
    Ok(fields([
        ("waiting", context.show_token("usdm", response.waiting)?),
        ("first in line", response.head.to_string()),
        ("next claim", response.next.to_string()),
        ("queued in total", context.show_token("usdm", response.submitted)?),
        ("redeemed for XMS", context.show_token("usdm", response.paid)?),
        ("cancelled", context.show_token("usdm", response.cancelled)?),
        ("returned", context.show_token("usdm", response.returned)?),
        ("burned for assets", context.show_token("usdm", response.claimed)?),
    ]))
}

pub fn claims(context: &Context, response: &ClaimsResponse) -> Result<Table, Failure> {
    let rows = response.claims.iter().map(|claim| {
        Ok([
            claim.id.to_string(),
            claim.owner.to_string(),
            context.show_token("usdm", claim.usdm)?,
            utc(claim.since),
            utc(claim.free_from),
        ])
    });
    let rows: Vec<[String; 5]> = rows.collect::<Result<_, Failure>>()?;
    Ok(list(&[">claim", "owner", ">waiting", "since", "free cancellation from"], rows))
}

pub fn recovery(response: &RecoveryResponse) -> Table {
    let clock = |clock: Option<Clock>| match clock {
        Some(Clock { since, closings }) => {
            format!("since {}, at {}", utc(since), count(closings.into(), "closing"))
        }
        None => "no".into(),
    };
    let running = response
        .running
        .map_or("no".into(), |recovery| format!("since {} ({})", utc(recovery.since), recovery.cause));
    fields([
        ("recovery", running),
        ("assets can be claimed", if response.claims_open { "yes" } else { "no" }.into()),
        ("queue larger than the reserve", clock(response.clocks.shortage)),
        ("USDM off its peg", clock(response.clocks.depeg)),
        ("queue with no XMS price", clock(response.clocks.no_price)),
        ("conditions to end it", clock(response.clocks.healed)),
    ])
}

/// The settled claims, or `why_nothing` if there are none.
pub fn settled(context: &Context, tx: &Included, why_nothing: &str) -> Option<Output> {
    let claims = event::listed(event::all::<events::ClaimSettled>(tx), SETTLED, |claim| {
        [
            claim.text("id").to_string(),
            claim.text("owner").to_string(),
            claim.token(context, "burned", "usdm"),
            claim.token(context, "paid", "xms"),
            claim.token(context, "returned", "usdm"),
            claim.token(context, "remaining", "usdm"),
        ]
    });
    Some(claims.unwrap_or_else(|| Output::new(json!([]), format!("nothing was settled: {why_nothing}"))))
}

pub fn cancelled(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::ClaimCancelled>(tx)?;
    let rows = [
        ("claim", receipt.text("id").to_string()),
        ("returned", receipt.token(context, "returned", "usdm")),
        ("fee, burned", receipt.token(context, "fee", "usdm")),
        ("to", receipt.text("owner").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}
