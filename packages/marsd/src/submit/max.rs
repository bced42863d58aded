//! Amounts like `maxUSDM`: all that the sender has, less the fee if nothing else pays it.

use cosmwasm_std::Uint128;
use mars_client::coins::Lookup;
use mars_client::network::amount::Amount;
use mars_types::AssetUnchecked;

use super::fee::Shortage;
use super::flags::{TxArgs, TxFlags};
use super::{Draft, submit};
use crate::context::Context;
use crate::failure::{Failure, Outcome};

/// The asset of an amount like `maxUSDM`.
pub fn max_of(amount: &str) -> Option<&str> {
    amount.trim().strip_prefix("max")
}

/// Submits a transaction that spends `amount`. `draft` gets the amount as it was typed, or what `max` stands for.
pub async fn submit_spending(
    context: &Context,
    args: &TxArgs,
    amount: &str,
    draft: impl AsyncFn(&str) -> Result<Draft, Failure>,
) -> Outcome {
    let Some(asset) = max_of(amount) else {
        let draft = draft(amount).await?;
        return submit(context, args, draft).await;
    };
    let (asset, flags) = (asset.trim(), &args.flags);
    if asset.is_empty() || flags.lookup() == Lookup::Nothing {
        return Err(Failure::usage(
            "max needs an asset, like maxUSDM, and with --generate-only also --gas auto",
        ));
    }
    let (asset, coins) = (context.asset(asset)?, context.coins());
    let text = |value: Uint128| match value.is_zero() {
        true => Err(Failure::usage(format!("the sender has no {} to spend", asset.symbol))),
        false => Ok(Amount { value, asset: asset.clone() }.to_string()),
    };
    let balance = coins.balance(context.chain(), args.sender(context)?.as_ref(), &(&asset).into()).await?;
    let whole = draft(&text(balance)?).await?;
    let signer = &args.estimator(context, &flags.chain_id(context).await?)?;
    let (_, choice) =
        flags.choose(context, signer, args.granter(context)?.as_ref(), whole.messages.clone()).await?;
    let Some(Shortage { fee, spendable }) = choice.shortage else {
        return submit(context, args, whole).await;
    };
    warn_of_last_coin(context, &asset.symbol)?;
    // With the fee fixed, nothing is left over.
    let fees = flags.fees.clone().unwrap_or(format!("{} {}", fee.amount, AssetUnchecked::native(&fee.denom)));
    let args = TxArgs { flags: TxFlags { fees: Some(fees), ..flags.clone() }, ..args.clone() };
    submit(context, &args, draft(&text(spendable)?).await?).await
}

/// Warns that the only coin that pays the sender's fees is spent, unless the transaction buys another.
fn warn_of_last_coin(context: &Context, spent: &str) -> Result<(), Failure> {
    let coins = context.coins();
    let accepted =
        context.network_file()?.fees.fee_tokens.iter().filter_map(|token| coins.asset(&token.denom));
    let symbols: Vec<_> = accepted.map(|coin| coin.symbol.clone()).collect();
    if context.subject.received().is_none_or(|asset| !symbols.contains(&asset.symbol)) {
        context.warn(format!(
            "this leaves no {spent} for fees; your next transaction needs {}",
            symbols.join(" or ")
        ));
    }
    Ok(())
}
