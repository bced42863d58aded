use cosmwasm_std::{Decimal, Uint128};
use mars_client::chain::Included;
use mars_client::io::json::json_of;
use mars_format::figures::{decimal, lp_text, span, utc};
use mars_format::percent::Percent;
use mars_types::events;
use mars_types::swap::{
    PoolKind, PoolObservation, PoolResponse, ProvideReceipt, SwapReceipt, WithdrawReceipt,
};

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields};
use crate::receipt::event::{self, EventReceipt};

/// The simulated result of a swap, with its price impact.
pub fn swap_receipt(context: &Context, receipt: &SwapReceipt, impact: Option<Decimal>) -> Table {
    let impact = impact.map_or("unknown".into(), |impact| format!("{} %", Percent(impact)));
    let mut rows = vec![
        ("pays".into(), context.show_amount(&receipt.offer.asset, receipt.offer.amount)),
        ("gets".into(), context.show_amount(&receipt.ask.asset, receipt.ask.amount)),
        ("price impact".into(), impact),
    ];
    for hop in &receipt.hops {
        let ask = context.show_amount(&hop.ask.asset, hop.ask.amount);
        let fee = context.show_amount(&hop.ask.asset, hop.fee);
        rows.push((format!("pool {}", hop.pool), format!("{ask}, fee {fee}")));
    }
    fields(rows)
}

/// The expected result of a swap, with the price impact in the JSON too.
pub fn swap_expected(
    context: &Context,
    receipt: &SwapReceipt,
    impact: Option<Decimal>,
) -> Result<Output, Failure> {
    Ok(Output::new(json_of(receipt)?, swap_receipt(context, receipt, impact))
        .with_field("price_impact", json_of(&impact)?))
}

pub fn provide_receipt(receipt: &ProvideReceipt) -> Table {
    fields([
        ("gets", lp_text(receipt.lp)),
        ("LP supply afterwards", lp_text(receipt.lp_supply)),
        ("locked forever", lp_text(receipt.locked)),
    ])
}

pub fn withdraw_receipt(context: &Context, pool: &PoolResponse, receipt: &WithdrawReceipt) -> Table {
    fields([
        ("burns", lp_text(receipt.lp)),
        ("gets", amounts(context, pool, &receipt.amounts)),
        ("fee", amounts(context, pool, &receipt.fees)),
    ])
}

/// Formats amounts that are in the order of a pool's assets.
pub fn amounts(context: &Context, pool: &PoolResponse, amounts: &[Uint128]) -> String {
    let texts: Vec<String> = pool
        .assets
        .iter()
        .zip(amounts)
        .map(|(entry, amount)| context.show_amount(&entry.asset, *amount))
        .collect();
    texts.join(" + ")
}

pub fn kind(kind: &PoolKind) -> String {
    match kind {
        PoolKind::ConstantProduct {} => "x × y = k".into(),
        PoolKind::Stable { amplification, .. } => format!("stable, A = {amplification}"),
    }
}

pub fn pool_row(context: &Context, pool: &PoolResponse) -> [String; 5] {
    [
        pool.pool.to_string(),
        kind(&pool.kind),
        amounts(context, pool, &pool.reserves),
        pool.fee.total.to_string(),
        decimal(pool.lp_supply, 6),
    ]
}

pub fn pool_fields(context: &Context, pool: &PoolResponse) -> Table {
    fields([
        ("pool", pool.pool.to_string()),
        ("kind", kind(&pool.kind)),
        ("reserves", amounts(context, pool, &pool.reserves)),
        ("fee", format!("{}, of which {} go to the protocol", pool.fee.total, pool.fee.protocol)),
        ("uncollected fees", amounts(context, pool, &pool.fees_owed)),
        ("LP tokens", decimal(pool.lp_supply, 6)),
        ("LP token", pool.lp_token.to_string()),
        ("first liquidity", pool.opened.map_or("none yet".into(), utc)),
    ])
}

pub fn observed<'a>(
    context: &'a Context,
    pool: &'a PoolObservation,
) -> impl Iterator<Item = Vec<String>> + 'a {
    let base = pool.assets.first().map(|entry| context.symbol(&entry.asset)).unwrap_or_default();
    pool.prices.iter().map(move |price| {
        let short = |price: Decimal| format!("{:.12}", price.to_string());
        let mut row = vec![base.clone(), context.symbol(&price.quote), short(price.spot.low)];
        row.extend(price.twaps.iter().map(|twap| short(twap.low)));
        row.push(span(pool.age));
        row
    })
}

pub fn swapped(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Swapped>(tx)?;
    let rows = [
        ("paid", receipt.amount(context, "offered", "offer")),
        ("received", receipt.amount(context, "received", "ask")),
        ("via pools", receipt.text("route").to_string()),
        ("to", receipt.text("recipient").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn provided(context: &Context, pool: &PoolResponse, tx: &Included) -> Option<Output> {
    liquidity(context, pool, event::first::<events::LiquidityAdded>(tx)?, ["provided", "received"])
}

pub fn withdrawn(context: &Context, pool: &PoolResponse, tx: &Included) -> Option<Output> {
    liquidity(context, pool, event::first::<events::LiquidityRemoved>(tx)?, ["received", "burned"])
}

/// `names` are the labels of the pool's assets and of its LP tokens.
fn liquidity(
    context: &Context,
    pool: &PoolResponse,
    receipt: EventReceipt,
    names: [&'static str; 2],
) -> Option<Output> {
    let [assets, lp] = names;
    let rows = [
        ("pool", pool.pool.to_string()),
        (assets, amounts(context, pool, &receipt.amounts("amounts"))),
        (lp, receipt.lp("lp")),
        ("LP supply", receipt.lp("lp_supply")),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn collected(context: &Context, tx: &Included) -> Option<Output> {
    let mut fees = event::all::<events::FeesCollected>(tx);
    // The contract sorts them by address, which differs on every chain.
    fees.sort_by_cached_key(|receipt| receipt.symbol(context, "asset"));
    event::listed(fees, ["to the fee collector"], |receipt| [receipt.amount(context, "amount", "asset")])
}
