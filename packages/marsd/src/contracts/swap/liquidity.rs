//! Creates pools, and provides and withdraws liquidity.

use mars_client::chain::Included;
use mars_client::protocol::swap::Withdrawal;
use mars_types::swap::NewPool;
use mars_types::{Asset, AssetAmount, AssetUnchecked, RefusalCode};

use super::args::{Provide, Withdraw};
use super::pools::{in_order, lp_amount};
use super::show::{provide_receipt, provided, withdraw_receipt, withdrawn};
use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, submit};

pub async fn create(
    context: &Context,
    tx: &TxArgs,
    pool: NewPool,
    assets: &[String],
    max_fee: Option<&str>,
) -> Outcome {
    let assets = assets.iter().map(|name| context.asset_id(name)).collect::<Result<_, _>>()?;
    let max_fee = max_fee.map(|text| context.amount(text)).transpose()?;
    let planned = context.swap().create_pool(&tx.actor(context)?, pool, assets, max_fee.as_ref()).await;
    let (draft, fee) = Draft::planned(context, planned)?;
    if let Some(AssetAmount { asset, amount }) = fee {
        let fee = context.show_amount(&asset, amount);
        if max_fee.is_some() {
            context.printer.before_asking(format!("creation fee: {fee}"));
        } else {
            let advice = format!("creating a pool costs {fee}; --max-creation-fee lets marsd pay that");
            context.warn(&advice);
            let unpaid =
                if let Asset::Native(_) = asset { RefusalCode::WrongFunds } else { RefusalCode::Allowance };
            context.subject.advises(unpaid, advice);
        }
    }
    submit(context, tx, draft).await
}

pub async fn provide(context: &Context, args: Provide) -> Outcome {
    let (given, pool) = (context.amounts(&args.amounts)?, context.swap().pool(args.pool).await?);
    let mut limits = args.price.limits(args.limits.slippage);
    limits.min_out =
        args.min_lp.as_deref().map(|text| lp_amount(&context.subject, &pool, text)).transpose()?;
    let amounts: Vec<_> = in_order(context, &pool, given)?.iter().map(Into::into).collect();
    let (sender, deadline) = (args.tx.actor(context)?, context.time(args.limits.deadline).await?);
    let (draft, receipt) =
        Draft::planned(context, context.swap().provide(&sender, &pool, &amounts, &limits, deadline).await)?;
    let draft = draft.expecting(Output::of(&receipt, provide_receipt(&receipt))?);
    submit(
        context,
        &args.tx,
        draft.with_receipt(move |context: &Context, tx: &Included| provided(context, &pool, tx)),
    )
    .await
}

pub async fn withdraw(context: &Context, args: Withdraw) -> Outcome {
    let (pool, order) = (context.swap().pool(args.pool).await?, args.terms.order(context).await?);
    let lp = match &args.lp {
        Some(text) => lp_amount(&context.subject, &pool, text)?,
        None => {
            context
                .coins()
                .balance(context.chain(), &order.sender, &AssetUnchecked::cw20(&pool.lp_token))
                .await?
        }
    };
    let one = args.one.as_deref().map(|name| context.asset_id(name)).transpose()?;
    let limits = args.price.limits(args.terms.limits.slippage);
    let (draft, receipt) = Draft::planned(
        context,
        context.swap().withdraw(order, &pool, Withdrawal { lp, one }, &limits).await,
    )?;
    let draft = draft.expecting(Output::of(&receipt, withdraw_receipt(context, &pool, &receipt))?);
    let receipt = move |context: &Context, tx: &Included| withdrawn(context, &pool, tx);
    submit(context, &args.terms.tx(), draft.with_receipt(receipt)).await
}
