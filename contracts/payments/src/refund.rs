use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, tokens};
use mars_math::{minus, plus};
use mars_types::payments::RefundReceipt;
use mars_types::{events, ListError};

use crate::error::ContractError;
use crate::merchant;
use crate::state::{PaymentRecord, Refund, CONFIG, PAID, PAYMENTS, REFUNDS, TOTALS};

/// State after a refund.
struct RefundResult {
    number: u64,
    record: PaymentRecord,
    receipt: RefundReceipt,
}

/// Forwards the merchant's USDM to the payment's refund address.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    usdm: Uint128,
    merchant: u32,
    invoice: String,
) -> Result<Response, ContractError> {
    let RefundResult { number, record, receipt } =
        compute_refund(deps.as_ref(), sender, usdm, merchant, &invoice)?;
    PAYMENTS.save(deps.storage, (merchant, number), &record)?;
    let time = env.block.time.seconds();
    let refund = Refund { payment: number, usdm: usdm.u128(), refunded: record.payment.refunded, time };
    let previous = REFUNDS.last_key_under(deps.storage, merchant)?.unwrap_or_default();
    REFUNDS.save(deps.storage, (merchant, previous.saturating_add(1)), &refund)?;
    let mut totals = TOTALS.may_load(deps.storage, merchant)?.unwrap_or_default();
    totals.refunded = plus(totals.refunded, usdm.u128())?;
    TOTALS.save(deps.storage, merchant, &totals)?;
    let RefundReceipt { refund_to, refunded, left } = receipt;
    let pay = tokens::transfer(&CONFIG.load(deps.storage)?.usdm, &refund_to, usdm)?;
    Ok(Response::new()
        .add_attribute("action", "refund")
        .add_event(events::Refunded { merchant, invoice, usdm, refunded, left })
        .add_message(pay))
}

/// Simulates a refund without changing state.
pub fn simulate(
    deps: Deps,
    sender: &Addr,
    usdm: Uint128,
    merchant: u32,
    invoice: &str,
) -> Result<RefundReceipt, ContractError> {
    Ok(compute_refund(deps, sender, usdm, merchant, invoice)?.receipt)
}

fn compute_refund(
    deps: Deps,
    sender: &Addr,
    usdm: Uint128,
    merchant: u32,
    invoice: &str,
) -> Result<RefundResult, ContractError> {
    let details = merchant::load(deps.storage, merchant)?;
    if ![&details.owner, &details.payout].contains(&sender) {
        let expected = "its owner or payout address";
        return Err(ContractError::NotMerchant { sender: sender.clone(), expected });
    }
    let not_found = || ListError::not_found("payment", invoice);
    let number = PAID.may_load(deps.storage, (merchant, invoice))?.ok_or_else(not_found)?;
    let mut record = PaymentRecord::may_load(deps.storage, merchant, number)?.ok_or_else(not_found)?;
    let payment = &mut record.payment;
    assert_nonzero(usdm)?;
    payment.refunded = plus(payment.refunded, usdm.u128())?;
    if payment.refunded > payment.usdm {
        let (refunded, paid) = (payment.refunded.into(), payment.usdm.into());
        return Err(ContractError::RefundLimit { refunded, paid });
    }
    let receipt = RefundReceipt {
        refund_to: payment.refund_to.clone(),
        refunded: payment.refunded.into(),
        left: minus(payment.usdm, payment.refunded)?.into(),
    };
    Ok(RefundResult { number, record, receipt })
}
