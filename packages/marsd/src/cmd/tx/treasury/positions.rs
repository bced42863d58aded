//! The treasury's own liquidity.

use cosmwasm_std::Uint128;
use mars_client::amount::Amount;
use mars_client::chain::Included;
use mars_types::swap::{PoolResponse, QueryMsg as QueryPool};
use mars_types::treasury::{AllocateReceipt, ExecuteMsg, QueryMsg};

use crate::args::tx::TxArgs;
use crate::cmd::tx::treasury::call::{expected, send, simulate};
use crate::context::names::SWAP;
use crate::context::{Context, ask};
use crate::failure::Failure;
use crate::failure::Outcome;
use crate::pools::in_order;
use crate::render::positions::{allocate_receipt, allocated, removed};
use mars_client::moment::Moment;

pub async fn allocate(context: &Context, pool: u32, amount: &str, deadline: Moment, tx: &TxArgs) -> Outcome {
    let (amount, held) = external_amount(context, pool, context.amount(amount)?).await?;
    let deadline = deadline.after(context.now().await?);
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
    let network = context.network()?;
    for name in ["usdm", "xms"] {
        if amount.asset.cw20_address() == Some(&network.contract(name)?.address) {
            let symbol = &amount.asset.symbol;
            return Err(Failure::usage(format!(
                "give the amount of the other asset; {symbol} is added to match it"
            )));
        }
    }
    let value = amount.value;
    let held: PoolResponse = ask(context, &context.chain()?, SWAP, &QueryPool::Pool { pool }).await?;
    in_order(context, &held, vec![amount])?;
    Ok((value, held))
}

pub async fn unwind(context: &Context, pool: u32, tx: &TxArgs) -> Outcome {
    let held: PoolResponse = ask(context, &context.chain()?, SWAP, &QueryPool::Pool { pool }).await?;
    let receipt = Box::new(move |context: &Context, tx: &Included| removed(context, &held, tx));
    send(context, tx, &ExecuteMsg::Unwind { pool }, None, receipt).await
}
