//! Repays a loan for little more than was simulated.

use cosmwasm_std::Uint128;
use mars_client::message;
use mars_types::fixed_income::{Cw20HookMsg, DAY, DateResponse, ExecuteMsg, QueryMsg, RepayReceipt, Size};
use mars_types::{Bps, events};

use super::{simulate, tolerated};
use crate::args::tx::notes::{Call, Loan};
use crate::context::assets::of_token;
use crate::context::names::FIXED_INCOME;
use crate::context::{Context, ask};
use crate::failure::Outcome;
use crate::output::{Output, json_of};
use crate::render::event::show_income;
use crate::render::notes::repay_receipt;
use crate::submit::{Draft, send_token, submit};

pub async fn run(context: &Context, loan: &Loan, amount: Option<&str>, take: bool, call: &Call) -> Outcome {
    let (date, asset, tx) = (loan.date.0, context.asset_id(&loan.asset)?, &call.tx);
    let (borrower, chain) = (loan.borrower(context, tx)?, context.chain()?);
    // More than anybody owes pays the whole debt.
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
    let terms = ask::<DateResponse>(context, &chain, FIXED_INCOME, &QueryMsg::Date { date }).await?.terms;
    let late_from = date.saturating_add(terms.grace).max(now);
    let margin = margin(&receipt, terms.late, deadline.saturating_sub(late_from));
    if !receipt.loan.debt.is_zero() {
        receipt = simulated(max.saturating_sub(margin)).await?;
    }
    let usdm = receipt.cost.saturating_add(margin).min(max);

    let network = context.network()?;
    let (token, contract) = (&network.contract("usdm")?.address, &network.contract(FIXED_INCOME)?.address);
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
    submit(context, chain, tx, Draft { messages, expected, receipt: Box::new(show_income::<events::Repaid>) })
        .await
}

/// By how much the cost may rise until the deadline, uusdm: a hundredth of the interest that early repayment saves, or
/// the late fee of that time.
fn margin(receipt: &RepayReceipt, daily_fee: Bps, seconds_late: u64) -> Uint128 {
    let share =
        (daily_fee.u128().saturating_mul(seconds_late.into()), Bps::ONE.u128().saturating_mul(DAY.into()));
    let fee = receipt.notes.checked_mul_ceil(share).unwrap_or(Uint128::MAX);
    tolerated(receipt.notes.saturating_sub(receipt.cost)).saturating_add(fee)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_margin_is_a_hundredth_of_the_saved_interest_or_the_coming_late_fee() {
        let margin = |cost: u128, seconds_late| {
            let receipt =
                RepayReceipt { notes: 20_000_000u128.into(), cost: cost.into(), loan: Default::default() };
            margin(&receipt, Bps(10), seconds_late).u128()
        };
        assert_eq!(margin(19_300_000, 0), 7_000);
        assert_eq!(margin(20_000_000, 0), 0);
        assert_eq!(margin(20_100_000, 864), 200);
    }
}
