use mars_client::chain::Included;
use mars_types::events;
use mars_types::treasury::{BasketReceipt, ExitWindowResponse};

use crate::context::Context;
use crate::exits::ExpectedExit;
use crate::failure::Failure;
use crate::figures::{percent, usd};
use crate::output::Output;
use crate::render::event;
use crate::render::table::{Table, fields};
use crate::render::units::token;

pub fn basket_receipt(context: &Context, receipt: &BasketReceipt) -> Result<Table, Failure> {
    let mut rows = vec![("burned", token(context, "usdm", receipt.usdm)?)];
    rows.extend(receipt.paid.iter().map(|paid| ("paid", context.show_amount(&paid.asset, paid.amount))));
    rows.push(("external assets before", usd(receipt.external_high)));
    rows.push(("user-owned USDM before", token(context, "usdm", receipt.user_owned)?));
    if let Some(remaining) = receipt.remaining {
        rows.push(("still queued", token(context, "usdm", remaining)?));
    }
    Ok(fields(rows))
}

pub fn expected_exit(context: &Context, exit: &ExpectedExit) -> Result<Table, Failure> {
    let ExpectedExit { receipt, fee, worth, left, unpriced } = exit;
    let mut rows = vec![("burns", token(context, "usdm", receipt.usdm)?)];
    for paid in &receipt.paid {
        let note = if unpriced.contains(&paid.asset) { " (no current price)" } else { "" };
        rows.push(("pays", format!("{}{note}", context.show_amount(&paid.asset, paid.amount))));
    }
    let per_usdm = worth.and_then(|worth| worth.checked_multiply_ratio(1_000_000u128, receipt.usdm).ok());
    rows.push(("worth", worth.map_or("unknown: a price is missing".into(), usd)));
    rows.push(("worth per USDM", per_usdm.map_or("-".into(), usd)));
    rows.push(("fee, left to the other holders", token(context, "usdm", *fee)?));
    rows.push(("can still exit now", token(context, "usdm", *left)?));
    Ok(fields(rows))
}

pub fn exit_window(context: &Context, response: &ExitWindowResponse) -> Result<Table, Failure> {
    let usdm = |value| token(context, "usdm", value);
    Ok(fields([
        ("can exit now", usdm(response.left)?),
        ("fee", percent(Some(response.fee.u128().into()))),
        ("daily budget", format!("{} of {}", usdm(response.budget.level)?, usdm(response.budget.capacity)?)),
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
        ("paid", paid.collect::<Vec<_>>().join(", ")),
        ("to", receipt.text("recipient").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}
