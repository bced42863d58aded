//! Creates a pool, and pays the fee for that.

use cw20::{Cw20ExecuteMsg, Expiration};
use mars_client::network::names::SWAP;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::message;
use mars_types::swap::ExecuteMsg;
use mars_types::{Asset, AssetAmount, RefusalCode};

use crate::context::Context;
use crate::context::assets::amount_of_asset;
use crate::failure::{Failure, Outcome};
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, submit};

pub async fn create(context: &Context, tx: &TxArgs, msg: &ExecuteMsg, max_fee: Option<&str>) -> Outcome {
    let (sender, swap) = (tx.sender(context)?.to_string(), context.contract(SWAP)?);
    let (mut messages, mut funds) = (vec![], vec![]);
    match accepted_fee(context, &sender, max_fee).await? {
        Some(AssetAmount { asset: Asset::Native(denom), amount }) => {
            funds.push(Coin { denom, amount: amount.to_string() });
        }
        Some(AssetAmount { asset: Asset::Cw20(token), amount }) => {
            // Without an expiry, that of an earlier allowance would apply, which may have passed.
            let expires = Some(Expiration::Never {});
            let allow = Cw20ExecuteMsg::IncreaseAllowance { spender: swap.into(), amount, expires };
            messages.push(message::execute(&sender, token.as_str(), &allow, vec![])?);
        }
        None => {}
    }
    messages.push(message::execute(&sender, swap, msg, funds)?);
    submit(context, tx, Draft::of(messages)).await
}

async fn accepted_fee(
    context: &Context,
    sender: &str,
    max: Option<&str>,
) -> Result<Option<AssetAmount>, Failure> {
    let Some(max) = max else {
        // The chain decides, because an earlier allowance may cover the fee.
        if let Ok(Some(AssetAmount { asset, amount })) = fee_of(context, sender).await {
            let fee = context.show_amount(&asset, amount);
            let advice = format!("creating a pool costs {fee}; --max-creation-fee lets marsd pay that");
            context.warn(advice.clone());
            let unpaid = match asset {
                Asset::Native(_) => RefusalCode::WrongFunds,
                Asset::Cw20(_) => RefusalCode::Allowance,
            };
            context.subject.advises(unpaid, advice);
        }
        return Ok(None);
    };
    context.amount(max)?;
    let Some(fee) = fee_of(context, sender).await? else { return Ok(None) };
    let shown = context.show_amount(&fee.asset, fee.amount);
    if amount_of_asset(context, max, &fee.asset.clone().into())? < fee.amount {
        return Err(Failure::Guarded {
            message: format!("creating a pool costs {shown}, more than the maximum of {max}"),
            hint: "raise --max-creation-fee".into(),
        });
    }
    context.printer.before_asking(format!("creation fee: {shown}"));
    Ok(Some(fee))
}

/// The owner pays none.
async fn fee_of(context: &Context, sender: &str) -> Result<Option<AssetAmount>, Failure> {
    let config = context.swap().config().await?;
    let Some(fee) = config.creation_fee.filter(|fee| !fee.amount.is_zero()) else { return Ok(None) };
    let roles = context.swap().ownership().await?;
    Ok((roles.owner.as_deref() != Some(sender)).then_some(fee))
}
