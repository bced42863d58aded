//! Provides and withdraws liquidity.

use cosmwasm_std::Uint128;
use mars_client::chain::Included;
use mars_client::deploy::provide_messages;
use mars_client::io::json::json_of;
use mars_client::network::names::SWAP;
use mars_client::trade::{Limits, Prices, Purpose, deposit_loss, withdrawal_loss};
use mars_client::tx::message;
use mars_types::AssetUnchecked;
use mars_types::swap::{Cw20HookMsg, ExecuteMsg, PoolResponse, ProvideReceipt, QueryMsg, WithdrawReceipt};

use super::args::{Provide, Withdraw};
use super::pools::{in_order, lp_amount};
use super::show::{collected, provide_receipt, provided, withdraw_receipt, withdrawn};
use super::tx::{receipt_or_refusal, send};
use crate::context::Context;
use crate::contracts::price;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, submit};

pub async fn provide(context: &Context, args: Provide) -> Outcome {
    let given = context.amounts(&args.amounts)?;
    let pool = context.swap().pool(args.pool).await?;
    let requested =
        args.min_lp.as_deref().map(|text| lp_amount(&context.subject, &pool, text)).transpose()?;
    let amounts = in_order(context, &pool, given)?;
    let values: Vec<Uint128> = amounts.iter().map(|amount| amount.value).collect();
    let query = QueryMsg::SimulateProvide {
        pool: args.pool,
        amounts: values.clone(),
        min_lp: requested,
        deadline: None,
        sender: None,
    };
    let receipt: ProvideReceipt = receipt_or_refusal(context.swap().query(&query).await?)?;
    let limits = args.price.limits(Purpose::Trade);
    let loss = deposit_loss(&prices_of(context, &pool, &limits).await?, &pool, &values, receipt.lp);
    price::check_pool(context, loss, &limits)?;
    let min_lp = match requested {
        Some(own) => {
            let (least, token) = (limits.pool_floor(loss, receipt.lp), AssetUnchecked::cw20(&pool.lp_token));
            price::raise_minimum(context, own, least, &token)
        }
        None => args.limits.slippage.below(receipt.lp),
    };
    let deadline = context.time(args.limits.deadline).await?;
    let sender = args.tx.sender(context)?;
    let swap = context.contract(SWAP)?;
    let messages = provide_messages(sender.as_ref(), swap, args.pool, &amounts, min_lp, deadline)?;
    let messages = messages.into_iter().map(|(message, ..)| message).collect();
    let expected = Some(Output::new(json_of(&receipt)?, provide_receipt(&receipt)));
    let receipt = Box::new(move |context: &Context, tx: &Included| provided(context, &pool, tx));
    submit(context, &args.tx, Draft::of(messages).expecting(expected).with_receipt(receipt)).await
}

pub async fn withdraw(context: &Context, args: Withdraw) -> Outcome {
    let id = args.pool;
    let pool = context.swap().pool(id).await?;
    let terms = &args.terms;
    let lp = match &args.lp {
        Some(text) => lp_amount(&context.subject, &pool, text)?,
        None => {
            let query = cw20::Cw20QueryMsg::Balance { address: terms.tx.sender(context)?.to_string() };
            context.chain().smart::<cw20::BalanceResponse>(pool.lp_token.as_str(), &query).await?.balance
        }
    };
    let one = args.one.as_deref().map(|name| context.asset_id(name)).transpose()?;
    let query = match one.clone() {
        None => QueryMsg::SimulateWithdraw { pool: id, lp, min_outs: None, deadline: None },
        Some(asset) => QueryMsg::SimulateWithdrawOne { pool: id, lp, asset, min_out: None, deadline: None },
    };
    let receipt: WithdrawReceipt = receipt_or_refusal(context.ask(SWAP, &query).await?)?;
    if one.is_some() {
        let limits = args.price.limits(Purpose::Trade);
        let loss = withdrawal_loss(&prices_of(context, &pool, &limits).await?, &pool, lp, &receipt.amounts);
        price::check_pool(context, loss, &limits)?;
    }
    let deadline = context.time(terms.limits.deadline).await?;
    let recipient = terms.recipient(context)?;
    let min_outs: Vec<Uint128> =
        receipt.amounts.iter().map(|out| terms.limits.slippage.below(*out)).collect();
    let hook = match one {
        None => Cw20HookMsg::Withdraw { pool: id, min_outs, deadline, recipient },
        Some(asset) => {
            let min_out = min_outs.into_iter().max().unwrap_or_default();
            Cw20HookMsg::WithdrawOne { pool: id, asset, min_out, deadline, recipient }
        }
    };
    let message = send(context, &terms.tx, pool.lp_token.as_str(), lp, &hook)?;
    let expected = Some(Output::new(json_of(&receipt)?, withdraw_receipt(context, &pool, &receipt)));
    let receipt = Box::new(move |context: &Context, tx: &Included| withdrawn(context, &pool, tx));
    submit(context, &terms.tx(), Draft::of(vec![message]).expecting(expected).with_receipt(receipt)).await
}

async fn prices_of(context: &Context, pool: &PoolResponse, limits: &Limits) -> Result<Prices, Failure> {
    let assets: Vec<_> = pool.assets.iter().map(|entry| entry.asset.clone()).collect();
    price::prices(context, &assets, limits).await
}

pub async fn collect_fees(context: &Context, pools: Vec<u32>, tx: &TxArgs) -> Outcome {
    let sender = tx.sender(context)?;
    let swap = context.contract(SWAP)?;
    let message = message::execute(sender.as_ref(), swap, &ExecuteMsg::CollectFees { pools }, vec![])?;
    let draft = Draft::of(vec![message]).with_receipt(collected);
    submit(context, tx, draft).await
}
