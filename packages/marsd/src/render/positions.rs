use crate::render::table::Table;
use mars_client::chain::Included;
use mars_types::events;
use mars_types::swap::PoolResponse;
use mars_types::treasury::{AllocateReceipt, PositionKind, PositionsResponse};

use crate::context::Context;
use crate::failure::Failure;
use crate::figures::{lp_text, usd};
use crate::output::Output;
use crate::render::event;
use crate::render::swap::amounts;
use crate::render::table::{fields, list};
use crate::render::units::token;

pub fn allocate_receipt(
    context: &Context,
    pool: &PoolResponse,
    receipt: &AllocateReceipt,
) -> Result<Table, Failure> {
    Ok(fields([
        ("deposited", amounts(context, pool, &receipt.amounts)),
        ("USDM minted", token(context, "usdm", receipt.usdm)?),
        ("LP tokens", lp_text(receipt.lp)),
        ("reward", token(context, "usdm", receipt.reward)?),
    ]))
}

pub fn positions(context: &Context, response: &PositionsResponse) -> Result<Table, Failure> {
    let rows = response.positions.iter().map(|entry| {
        let fair = entry.position.assets.iter().zip(&entry.fair);
        let fair: Vec<String> = fair.map(|(asset, amount)| context.show_amount(asset, *amount)).collect();
        Ok([
            entry.position.pool.to_string(),
            format!("{:?}", entry.position.kind).to_lowercase(),
            lp_text(entry.position.lp),
            token(context, "usdm", entry.position.minted)?,
            fair.join(" + "),
            usd(entry.position.cap),
            match (entry.position.exit_only, entry.position.kind) {
                (true, _) => "exit only",
                (false, PositionKind::Xms) => "open, not backing",
                (false, _) => "open",
            }
            .into(),
        ])
    });
    let rows: Vec<[String; 7]> = rows.collect::<Result<_, Failure>>()?;
    Ok(list(&[">pool", "kind", ">LP tokens", ">USDM minted", "fair value", ">cap", "state"], rows))
}

pub fn allocated(context: &Context, pool: &PoolResponse, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Allocated>(tx)?;
    let rows = [
        ("pool", pool.pool.to_string()),
        ("deposited", amounts(context, pool, &receipt.amounts("amounts"))),
        ("USDM minted", receipt.token(context, "usdm", "usdm")),
        ("LP tokens", receipt.lp("lp")),
        ("reward", receipt.token(context, "reward", "usdm")),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn removed(context: &Context, pool: &PoolResponse, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Removed>(tx)?;
    let rows = [
        ("pool", pool.pool.to_string()),
        ("LP tokens", receipt.lp("lp")),
        ("withdrawn", amounts(context, pool, &receipt.amounts("amounts"))),
        ("USDM burned", receipt.token(context, "burned", "usdm")),
    ];
    Some(receipt.with(fields(rows)))
}
