//! Repays a loan, limiting the cost to the simulated amount plus a small margin.

use cosmwasm_std::Uint128;
use mars_client::io::json::json_of;
use mars_client::network::names::FIXED_INCOME;
use mars_client::trade::{Purpose, warnings};
use mars_client::tx::message;
use mars_types::fixed_income::{Cw20HookMsg, DAY, DateResponse, ExecuteMsg, QueryMsg, RepayReceipt, Size};
use mars_types::{AssetUnchecked, Bps, Refusal, RefusalCode, events};

use super::args::{Call, Loan, PoolLimits};
use super::limits::{Side, Trade};
use super::show::{repay_receipt, state};
use super::tx::simulate;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::receipt::event::show_income;
use crate::submit::balance::Funds;
use crate::submit::flags::GasFlag;
use crate::submit::{Draft, send_token, submit};

pub async fn run(
    context: &Context,
    loan: &Loan,
    amount: Option<&str>,
    take: bool,
    limits: &PoolLimits,
    call: &Call,
) -> Outcome {
    let (date, asset, tx) = (loan.date.0, context.asset_id(&loan.asset)?, &call.tx);
    let borrower = loan.borrower(context, tx)?;
    // An amount larger than any debt repays the loan in full.
    let max = amount
        .map(|amount| of_token(context, amount, "usdm"))
        .transpose()?
        .map_or(Uint128::MAX, |max| max.value);
    let simulated = async |usdm| {
        let (asset, borrower) = (asset.clone(), borrower.clone());
        simulate::<RepayReceipt>(
            context,
            &QueryMsg::SimulateRepay { date, asset, borrower, size: Size::Usdm(usdm) },
        )
        .await
    };
    let mut receipt = simulated(max).await?;

    let now = context.now().await?;
    let deadline = call.deadline.after(now);
    let pool = context.loans().date(date).await?;
    let late_from = date.saturating_add(pool.terms.grace).max(now);
    let late_fee = late_fee(receipt.notes, pool.terms.late, deadline.saturating_sub(late_from));
    let margin = limits.margin(receipt.notes, receipt.cost).saturating_add(late_fee);
    if !receipt.loan.debt.is_zero() {
        receipt = simulated(max.saturating_sub(margin)).await?;
    }
    limits
        .check(
            context,
            Purpose::Exit,
            &[Trade { date, side: Side::Buy, notes: receipt.notes, usdm: receipt.cost }],
        )
        .await?;
    warn_of_lost_interest(context, &pool, &receipt, now)?;

    let (token, contract) = (context.contract("usdm")?, context.contract(FIXED_INCOME)?);
    let funds = Funds::query(context, tx, &AssetUnchecked::cw20(token)).await?;
    if funds.balance < receipt.cost && matches!(tx.flags.gas, GasFlag::Auto) {
        let message = "the repayment costs more than the balance (uusdm)";
        let refusal = Box::new(Refusal::new(RefusalCode::Balance, message, receipt.cost, funds.balance));
        return Err(Failure::WouldRefuse {
            refusal,
            advice: Some("use --amount to repay part of the loan".into()),
        });
    }
    let usdm = funds.affordable(receipt.cost, receipt.cost.saturating_add(margin).min(max));
    let hook = Cw20HookMsg::Repay {
        date,
        asset: asset.clone(),
        borrower: Some(borrower),
        notes: receipt.notes,
        deadline,
    };
    let mut messages = vec![send_token(context, tx, token, contract, usdm, &hook)?];
    if take {
        let msg = ExecuteMsg::Take { date, asset, amount: receipt.loan.collateral, recipient: None };
        messages.push(message::execute(tx.sender(context)?.as_ref(), contract, &msg, vec![])?);
    }
    let expected = Some(Output::new(json_of(&receipt)?, repay_receipt(context, &receipt, usdm)?));
    submit(context, tx, Draft { messages, expected, receipt: Box::new(show_income::<events::Repaid>) }).await
}

/// Only warns: trading stops in a crash, which is when a borrower must be able to repay.
pub fn warn_of_lost_interest(
    context: &Context,
    pool: &DateResponse,
    receipt: &RepayReceipt,
    now: u64,
) -> Result<(), Failure> {
    let interest = warnings::repayment_discount(pool, receipt.notes, now).unwrap_or_default();
    let cause = match &pool.closed {
        _ if receipt.cost < receipt.notes || interest.is_zero() => return Ok(()),
        Some(refusal) if refusal.code == RefusalCode::DateClosed => return Ok(()),
        Some(_) => format!(" ({})", state(context, pool)),
        None => String::new(),
    };
    context.warn(format!(
        "repaying costs face value while notes do not trade{cause}; \
         if your loan is safe, waiting can save up to {} of interest",
        context.show_token("usdm", interest)?
    ));
    Ok(())
}

/// The late fee of a debt for this time, uusdm.
fn late_fee(notes: Uint128, daily_fee: Bps, seconds: u64) -> Uint128 {
    let share = (daily_fee.u128().saturating_mul(seconds.into()), Bps::ONE.u128().saturating_mul(DAY.into()));
    notes.checked_mul_ceil(share).unwrap_or(Uint128::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_late_fee_grows_by_the_second() {
        let fees = [0, 1, 864].map(|seconds| late_fee(Uint128::new(20_000_000), Bps(10), seconds).u128());
        assert_eq!(fees, [0, 1, 200]);
    }
}
