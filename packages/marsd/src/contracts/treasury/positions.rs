//! The treasury's own liquidity.

use cosmwasm_std::Uint128;
use mars_client::chain::Included;
use mars_client::io::moment::Moment;
use mars_client::network::amount::Amount;
use mars_format::figures::{lp_text, usd};
use mars_types::events;
use mars_types::swap::PoolResponse;
use mars_types::treasury::{AllocateReceipt, ExecuteMsg, PositionKind, PositionsResponse, QueryMsg};

use super::call::{expected, send, simulate};
use crate::context::Context;
use crate::contracts::swap::pools::in_order;
use crate::contracts::swap::show::amounts;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{Table, fields, list};
use crate::receipt::event;
use crate::submit::flags::TxArgs;

pub async fn allocate(context: &Context, pool: u32, amount: &str, deadline: Moment, tx: &TxArgs) -> Outcome {
    let (amount, held) = external_amount(context, pool, context.amount(amount)?).await?;
    let deadline = context.time(deadline).await?;
    let query = QueryMsg::SimulateAllocate { pool, amount, deadline: Some(deadline) };
    let receipt: Option<AllocateReceipt> = simulate(context, tx, &query).await?;
    let expected = expected(receipt.as_ref(), |receipt| allocate_receipt(context, &held, receipt))?;
    let receipt = Box::new(move |context: &Context, tx: &Included| allocated(context, &held, tx));
    send(context, tx, &ExecuteMsg::Allocate { pool, amount, deadline }, expected, receipt).await
}

/// The amount to allocate, and the pool. The contract only takes a number, so this checks that it is an
/// amount of the pool's external asset.
async fn external_amount(
    context: &Context,
    pool: u32,
    amount: Amount,
) -> Result<(Uint128, PoolResponse), Failure> {
    for name in ["usdm", "xms"] {
        if amount.asset.cw20_address() == Some(context.contract(name)?) {
            let symbol = &amount.asset.symbol;
            return Err(Failure::usage(format!(
                "give the amount of the other asset; {symbol} is added to match it"
            )));
        }
    }
    let value = amount.value;
    let held = context.swap().pool(pool).await?;
    in_order(context, &held, vec![amount])?;
    Ok((value, held))
}

pub async fn unwind(context: &Context, pool: u32, tx: &TxArgs) -> Outcome {
    let held = context.swap().pool(pool).await?;
    let receipt = Box::new(move |context: &Context, tx: &Included| removed(context, &held, tx));
    send(context, tx, &ExecuteMsg::Unwind { pool }, None, receipt).await
}

pub fn allocate_receipt(
    context: &Context,
    pool: &PoolResponse,
    receipt: &AllocateReceipt,
) -> Result<Table, Failure> {
    Ok(fields([
        ("deposited", amounts(context, pool, &receipt.amounts)),
        ("USDM minted", context.show_token("usdm", receipt.usdm)?),
        ("LP tokens", lp_text(receipt.lp)),
        ("reward", context.show_token("usdm", receipt.reward)?),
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
            context.show_token("usdm", entry.position.minted)?,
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
