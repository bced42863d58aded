//! Claims the payout for notes at maturity: USDM and any foreclosed collateral.

use std::collections::BTreeSet;

use cosmwasm_std::Uint128;
use mars_client::chain::Included;
use mars_client::network::names::FIXED_INCOME;
use mars_client::tx::message;
use mars_format::refusal::refusal_text;
use mars_types::events::{CollateralClaimed, NotesPaid, TermWithdrawn};
use mars_types::fixed_income::{ExecuteMsg, ForeclosedResponse, SALE_AFTER};
use mars_types::{Asset, AssetUnchecked, RefusalCode};

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::receipt::event;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, execute, submit};

/// Loans to foreclose in one transaction. The next claim goes on with the others.
const MAX_FORECLOSURES: usize = 10;

pub async fn run(context: &Context, date: u64, only: Option<&str>, tx: &TxArgs) -> Outcome {
    let claim = ExecuteMsg::Claim { date, recipient: None };
    if let Some(asset) = only {
        let asset = context.asset_id(asset)?;
        let is_usdm = asset == AssetUnchecked::Cw20(context.contract("usdm")?.to_string());
        let msg = if is_usdm { claim } else { ExecuteMsg::ClaimCollateral { date, asset, recipient: None } };
        return execute(context, tx, FIXED_INCOME, &msg, Box::new(payouts)).await;
    }
    let sender = tx.sender(context)?;
    let (mut msgs, assets) = in_kind(context, date, sender.as_ref()).await?;
    if assets.is_empty() {
        return execute(context, tx, FIXED_INCOME, &claim, Box::new(payouts)).await;
    }
    let usdm = context.loans().simulate_claim(date, sender.to_string()).await?;
    msgs.extend(usdm.receipt.map(|_| claim));
    let collect = |asset: Asset| ExecuteMsg::ClaimCollateral { date, asset: asset.into(), recipient: None };
    msgs.extend(assets.into_iter().map(collect));
    let contract = context.contract(FIXED_INCOME)?;
    let messages = msgs.iter().map(|msg| message::execute(sender.as_ref(), contract, msg, vec![]));
    let messages = messages.collect::<Result<_, _>>()?;
    submit(context, tx, Draft { messages, expected: None, receipt: Box::new(payouts) }).await
}

fn payouts(context: &Context, tx: &Included) -> Option<Output> {
    let received =
        [event::all::<TermWithdrawn>(tx), event::all::<NotesPaid>(tx), event::all::<CollateralClaimed>(tx)];
    event::listed(received.into_iter().flatten().collect(), [">received", "for"], |event| {
        let amount = match event.text("asset") {
            "" => event.token(context, "usdm", "usdm"),
            _ => event.amount(context, "amount", "asset"),
        };
        let source = if event.text("units").is_empty() { "notes" } else { "pool shares" };
        [amount, source.into()]
    })
}

/// The foreclosures that are possible now, and the assets of which the account then has a share to claim.
async fn in_kind(
    context: &Context,
    date: u64,
    account: &str,
) -> Result<(Vec<ExecuteMsg>, Vec<Asset>), Failure> {
    // The earliest foreclosure follows an auction.
    if context.now().await? < date.saturating_add(SALE_AFTER) {
        return Ok((vec![], vec![]));
    }
    let held = context.loans().account(date, account.into()).await?;
    let contract = context.contract(FIXED_INCOME)?;
    let ForeclosedResponse { foreclosed } = context.loans().foreclosed(date, account.into()).await?;
    // Claiming USDM turns pool shares into notes, which have received no collateral yet.
    let pool = context.loans().date(date).await?;
    let share = |amount: Uint128, part, whole| amount.checked_multiply_ratio(part, whole).unwrap_or_default();
    let pooled = share(pool.notes, held.units, pool.units);
    let owed = foreclosed
        .into_iter()
        .filter(|entry| !entry.claimable.is_zero() || !share(entry.amount, pooled, pool.issued).is_zero());
    let (mut foreclosures, mut assets) = (vec![], owed.map(|entry| entry.asset).collect::<Vec<_>>());
    let mut notes = BTreeSet::new();
    for loan in context.loans().with_debt(date).await? {
        let (asset, borrower) = (|| loan.asset.clone().into(), || loan.borrower.to_string());
        let simulated = context.loans().simulate_foreclose(date, asset(), borrower()).await?;
        let pause = simulated.refusal.filter(|refusal| refusal.code == RefusalCode::Paused);
        let reason = pause.map(|pause| context.with_symbols(&refusal_text(&pause)));
        notes.extend(
            reason.map(|reason| format!("an unpaid loan cannot be foreclosed now, because {reason}")),
        );
        let taken = simulated.receipt.map_or(Uint128::zero(), |receipt| receipt.taken);
        if share(taken, held.notes.saturating_add(pooled), pool.issued).is_zero() {
            continue;
        }
        foreclosures.push(ExecuteMsg::Foreclose { date, asset: asset(), borrower: borrower() });
        if !assets.contains(&loan.asset) {
            assets.push(loan.asset);
        }
        if foreclosures.len() == MAX_FORECLOSURES {
            break;
        }
    }
    for note in notes {
        context.note(note);
    }
    Ok((foreclosures, assets))
}
