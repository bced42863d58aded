use cosmwasm_std::{Decimal, Uint128};
use mars_client::chain::Included;
use mars_format::figures::{grouped, usd, utc};
use mars_types::treasury::{CapTerm, EpochResponse, MintReceipt, RedeemReceipt, ReserveLimits};
use mars_types::{TokenBucket, events};

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields};
use crate::receipt::event;

pub fn mint_receipt(context: &Context, receipt: &MintReceipt) -> Result<Table, Failure> {
    Ok(fields([
        ("pays", context.show_amount(&receipt.asset, receipt.amount)),
        ("credited at", format!("{} USD", grouped(&receipt.price.to_string()))),
        ("value", usd(receipt.value)),
        ("fee", context.show_token("usdm", receipt.fee)?),
        ("gets", context.show_token("usdm", receipt.usdm)?),
        ("room under the cap", context.show_token("usdm", receipt.room)?),
    ]))
}

pub fn redeem_receipt(context: &Context, receipt: &RedeemReceipt) -> Result<Table, Failure> {
    let mut rows = vec![
        ("burns", context.show_token("usdm", receipt.usdm)?),
        ("price of XMS", receipt.price.map_or("-".into(), |price| format!("{price} USD"))),
        ("fee", context.show_token("xms", receipt.fee)?),
        ("gets", context.show_token("xms", receipt.xms)?),
        ("epoch budget left", context.show_token("usdm", receipt.epoch_budget)?),
        ("daily budget left", context.show_token("usdm", receipt.day_budget)?),
        ("left in the reserve", context.show_token("xms", receipt.reserve)?),
    ];
    if !receipt.queued.is_zero() {
        rows.push(("waiting in the queue", context.show_token("usdm", receipt.queued)?));
    }
    if !receipt.settled.is_empty() {
        rows.push(("claims settled first", receipt.settled.len().to_string()));
    }
    Ok(fields(rows))
}

pub fn epoch(context: &Context, response: &EpochResponse) -> Result<Table, Failure> {
    let optional =
        |value: Option<Uint128>| value.map_or(Ok("-".into()), |value| context.show_token("usdm", value));
    let bucket = |bucket: &TokenBucket| -> Result<String, Failure> {
        Ok(format!(
            "{} of {}",
            context.show_token("usdm", bucket.level)?,
            context.show_token("usdm", bucket.capacity)?
        ))
    };
    Ok(fields([
        ("epoch", response.epoch.to_string()),
        ("closed at", utc(response.closed_at)),
        ("XMS price", response.xms_price.map_or("-".into(), |price: Decimal| format!("{price} USD"))),
        ("circulating", context.show_token("xms", response.circulating)?),
        ("depth", response.depth.map_or("-".into(), usd)),
        ("cap by price", optional(response.price_term)?),
        ("cap before the ceiling", optional(response.raw)?),
        ("ceiling", context.show_token("usdm", response.ceiling)?),
        ("cap", context.show_token("usdm", response.cap_user)?),
        ("cap limited by", binding(response.binding).into()),
        ("user-owned", context.show_token("usdm", response.user_owned)?),
        ("room under the cap", context.show_token("usdm", response.room)?),
        ("mint limit", bucket(&response.mint_limit)?),
        ("redemption budget, epoch", bucket(&response.epoch_budget)?),
        ("redemption budget, day", bucket(&response.day_budget)?),
    ]))
}

pub fn binding(term: CapTerm) -> &'static str {
    match term {
        CapTerm::Price => "market value of XMS",
        CapTerm::Depth => "depth of the XMS market",
        CapTerm::Ceiling => "growth limit (ceiling)",
        CapTerm::NoPrice => "XMS has no price",
    }
}

pub fn minted(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Mint>(tx)?;
    let rows = [
        ("paid", receipt.amount(context, "amount", "asset")),
        ("credited at", format!("{} USD", grouped(receipt.text("price")))),
        ("fee", receipt.token(context, "fee", "usdm")),
        ("minted", receipt.token(context, "usdm", "usdm")),
        ("to", receipt.text("recipient").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}

/// Shows what was redeemed immediately and what was queued.
pub fn redeemed(context: &Context, tx: &Included) -> Option<Output> {
    let queued = event::first::<events::ClaimQueued>(tx);
    let waits = queued.as_ref().map(|receipt| {
        [("claim", receipt.text("id").to_string()), ("waiting", receipt.token(context, "usdm", "usdm"))]
    });
    let Some(receipt) = event::first::<events::Redeem>(tx) else {
        let receipt = queued?;
        let of = ("owner", receipt.text("owner").to_string());
        return Some(receipt.with(fields(waits.into_iter().flatten().chain([of]))));
    };
    let rows = [
        ("burned", receipt.token(context, "usdm", "usdm")),
        ("price of XMS", format!("{} USD", receipt.text("price"))),
        ("fee", receipt.token(context, "fee", "xms")),
        ("received", receipt.token(context, "xms", "xms")),
        ("to", receipt.text("recipient").to_string()),
    ];
    Some(receipt.with(fields(rows.into_iter().chain(waits.into_iter().flatten()))))
}

pub fn limits_table(context: &Context, limits: Option<&ReserveLimits>) -> Result<Table, Failure> {
    let Some(ReserveLimits { per_day, per_usdm }) = limits else {
        return Ok(fields([("limits", "none: the price of XMS decides how much of it leaves".to_string())]));
    };
    Ok(fields([
        ("redemptions, per day", context.show_token("xms", per_day.capacity)?),
        ("  available now", context.show_token("xms", per_day.level)?),
        ("exits, per USDM", format!("{per_usdm} XMS")),
    ]))
}
