//! Sells and buys assets.

use mars_client::plan::Planned;
use mars_client::protocol::swap::Swapped;
use mars_client::trade::Order;

use super::args::{Buy, Sell};
use super::show::{swap_expected, swapped};
use crate::context::Context;
use crate::context::assets::amount_of_asset;
use crate::contracts::price::with_loss;
use crate::failure::{Failure, Outcome};
use crate::submit::max::submit_spending;
use crate::submit::terms::Terms;
use crate::submit::{Draft, submit};

pub async fn sell(context: &Context, args: Sell) -> Outcome {
    let sale = async |amount: &str| {
        let amount = context.amount(amount)?;
        let pair = args.routing.pair(context, &amount.asset, &context.asset(&args.asset)?);
        let mut limits = args.price.limits(args.terms.limits.slippage);
        limits.min_out =
            args.min_out.as_deref().map(|text| amount_of_asset(context, text, &pair.ask)).transpose()?;
        let order = order(context, &args.terms, args.miner.as_deref()).await?;
        draft(context, context.swap().sell(order, &pair, amount.value, &limits).await)
    };
    submit_spending(context, &args.terms.tx(), &args.amount, sale).await
}

pub async fn buy(context: &Context, args: Buy) -> Outcome {
    let amount = context.amount(&args.amount)?;
    let pair = args.routing.pair(context, &context.asset(&args.asset)?, &amount.asset);
    let max_in =
        args.max_in.as_deref().map(|text| amount_of_asset(context, text, &pair.offer)).transpose()?;
    let (order, limits) = (
        order(context, &args.terms, args.miner.as_deref()).await?,
        args.price.limits(args.terms.limits.slippage),
    );
    let planned = context.swap().buy(order, &pair, amount.value, max_in, &limits).await;
    submit(context, &args.terms.tx(), draft(context, planned)?).await
}

async fn order<'a>(context: &'a Context, terms: &Terms, miner: Option<&str>) -> Result<Order<'a>, Failure> {
    let mut order = terms.order(context).await?;
    order.miner = miner.map(|miner| context.address(miner)).transpose()?;
    Ok(order)
}

fn draft(context: &Context, planned: Planned<Swapped>) -> Result<Draft, Failure> {
    let (draft, Swapped { receipt, price_impact, quote, .. }) = Draft::planned(context, planned)?;
    let expected = with_loss(swap_expected(context, &receipt, price_impact)?, Some(&quote));
    Ok(draft.expecting(expected).with_receipt(swapped))
}
