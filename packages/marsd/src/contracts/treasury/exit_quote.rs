//! The expected result of burning USDM through the exit window.

use cosmwasm_std::{Decimal, Uint128};
use mars_client::chain::Included;
use mars_client::trade::{Quote, Warning};
use mars_format::figures::{percent, usd};
use mars_inspect::treasury::reserve_limits;
use mars_types::treasury::{BasketReceipt, ExitWindowResponse};
use mars_types::{Asset, Bps, events};
use serde::Serialize;

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields};
use crate::receipt::event;

/// The simulated receipt, with figures from the oracle and the exit window.
#[derive(Serialize)]
pub struct ExpectedExit {
    pub receipt: BasketReceipt,
    /// uusdm.
    pub fee: Uint128,
    /// µUSD at the last reported prices. None if an asset has no price.
    pub worth: Option<Uint128>,
    /// uusdm that can still exit immediately afterwards.
    pub left: Uint128,
    /// Assets that are paid although they have no current price.
    pub unpriced: Vec<Asset>,
    /// Assets that are paid, and whose price the oracle assumes instead of measuring it.
    pub fixed: Vec<Asset>,
    /// The reserve's limit on the XMS that covers a shortfall. None without a shortfall or a limit.
    pub max_xms_per_usdm: Option<Decimal>,
    /// The basis points by which `worth` is below $1 per USDM.
    pub loss: Option<i64>,
    pub warnings: Vec<Warning>,
}

impl ExpectedExit {
    pub async fn query(context: &Context, receipt: BasketReceipt, quote: Quote) -> Result<Self, Failure> {
        let window = context.treasury().exit_window().await?;
        let worth = quote.gets_value.filter(|_| quote.unpriced.is_empty());
        let is_short = receipt.external_high < receipt.user_owned;
        let limits = if is_short { reserve_limits::query(context).await? } else { None };
        Ok(Self {
            loss: worth.map(|_| quote.loss()),
            unpriced: [quote.stale, quote.unpriced].concat(),
            fixed: quote.fixed,
            max_xms_per_usdm: limits.map(|limits| limits.per_usdm),
            warnings: quote.warnings,
            fee: receipt.usdm.mul_ceil((Uint128::from(window.fee.0), Uint128::from(Bps::ONE.0))),
            worth,
            left: window.left.saturating_sub(receipt.usdm),
            receipt,
        })
    }
}

pub fn basket_receipt(context: &Context, receipt: &BasketReceipt) -> Result<Table, Failure> {
    let mut rows = vec![("burns", context.show_token("usdm", receipt.usdm)?)];
    rows.extend(receipt.paid.iter().map(|paid| ("gets", context.show_amount(&paid.asset, paid.amount))));
    rows.push(("external assets before", usd(receipt.external_high)));
    rows.push(("user-owned USDM before", context.show_token("usdm", receipt.user_owned)?));
    if let Some(remaining) = receipt.remaining {
        rows.push(("still queued", context.show_token("usdm", remaining)?));
    }
    Ok(fields(rows))
}

pub fn expected_exit(context: &Context, exit: &ExpectedExit) -> Result<Table, Failure> {
    let ExpectedExit { receipt, fee, worth, unpriced, fixed, max_xms_per_usdm, .. } = exit;
    let mut rows = vec![("burns", context.show_token("usdm", receipt.usdm)?)];
    for paid in &receipt.paid {
        let note = if fixed.contains(&paid.asset) {
            " (its price is assumed)"
        } else if unpriced.contains(&paid.asset) {
            " (no current price)"
        } else {
            ""
        };
        rows.push(("gets", format!("{}{note}", context.show_amount(&paid.asset, paid.amount))));
    }
    rows.extend(max_xms_per_usdm.map(|max| ("max for the shortfall", format!("{max} XMS per USDM"))));
    let per_usdm = worth.and_then(|worth| worth.checked_multiply_ratio(1_000_000u128, receipt.usdm).ok());
    rows.push(("worth", worth.map_or("unknown: a price is missing".into(), usd)));
    rows.push(("worth per USDM", per_usdm.map_or("-".into(), usd)));
    rows.push(("fee, left to the other holders", context.show_token("usdm", *fee)?));
    Ok(fields(rows))
}

pub fn exit_window(context: &Context, response: &ExitWindowResponse) -> Result<Table, Failure> {
    Ok(fields([
        ("can exit now", context.show_token("usdm", response.left)?),
        ("fee", percent(Some(response.fee.u128().into()))),
    ]))
}

pub fn claimed(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::BasketClaimed>(tx)?;
    let paid = receipt.text("paid").split(',').map(|entry| match entry.split_once(' ') {
        Some((value, asset)) => event::amount(context, value, asset),
        None => entry.to_string(),
    });
    let rows = [
        ("burned", receipt.token(context, "usdm", "usdm")),
        ("received", paid.collect::<Vec<_>>().join(", ")),
        ("to", receipt.text("recipient").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}
