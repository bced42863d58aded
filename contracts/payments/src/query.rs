use cosmwasm_std::{Deps, StdResult};
use mars_types::payments::{
    ConfigResponse, InvoiceResponse, MerchantResponse, MerchantsResponse, PaymentResponse, PaymentsResponse,
    RefundResponse, RefundsResponse, DEFAULT_LIMIT, MAX_LIMIT,
};
use mars_types::{Invariant, InvariantsResponse, ListError};

use crate::error::ContractError;
use crate::merchant;
use crate::state::{
    Payment, PaymentRecord, Refund, Totals, CONFIG, COUNT, FEE, PAID, PAYMENTS, PROPOSED_OWNERS, REFUNDS,
    TOTALS,
};

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    Ok(ConfigResponse {
        usdm: config.usdm,
        swap: config.swap,
        fee_collector: config.fee_collector,
        guardian: mars_access::guardian(deps.storage)?,
        fee: FEE.load(deps.storage)?,
    })
}

pub fn merchant(deps: Deps, merchant: u32) -> Result<MerchantResponse, ContractError> {
    let details = merchant::load(deps.storage, merchant)?;
    let Totals { payments, paid, refunded, fees } =
        TOTALS.may_load(deps.storage, merchant)?.unwrap_or_default();
    let [paid, refunded, fees] = [paid, refunded, fees].map(Into::into);
    let proposed_owner = PROPOSED_OWNERS.may_load(deps.storage, merchant)?;
    Ok(MerchantResponse { merchant, details, payments, paid, refunded, fees, proposed_owner })
}

pub fn merchants(
    deps: Deps,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Result<MerchantsResponse, ContractError> {
    let numbers = merchant_ids(deps, start_after, limit)?;
    let merchants: Result<_, _> = numbers.map(|number| self::merchant(deps, number)).collect();
    Ok(MerchantsResponse { merchants: merchants? })
}

/// Returns one page of merchant ids.
fn merchant_ids(
    deps: Deps,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> StdResult<impl Iterator<Item = u32>> {
    let first = start_after.unwrap_or_default().saturating_add(1);
    Ok((first..=COUNT.load(deps.storage)?).take(page_size(limit)))
}

pub fn invoice(deps: Deps, merchant: u32, id: &str) -> Result<InvoiceResponse, ContractError> {
    merchant::load(deps.storage, merchant)?;
    let number = PAID.may_load(deps.storage, (merchant, id))?;
    let payment = number.map(|number| load_payment(deps, merchant, number)).transpose()?.flatten();
    Ok(InvoiceResponse { payment })
}

pub fn payments(
    deps: Deps,
    merchant: u32,
    start_after: Option<u64>,
    limit: Option<u32>,
) -> Result<PaymentsResponse, ContractError> {
    let numbers = PAYMENTS.keys_under(deps.storage, merchant, start_after, page_size(limit))?;
    let payments: StdResult<Vec<_>> =
        numbers.into_iter().filter_map(|number| load_payment(deps, merchant, number).transpose()).collect();
    Ok(PaymentsResponse { payments: payments? })
}

fn load_payment(deps: Deps, merchant: u32, number: u64) -> StdResult<Option<PaymentResponse>> {
    let to_response = |PaymentRecord { payment, signed }| PaymentResponse {
        payment: number,
        invoice: payment.invoice,
        payer: payment.payer,
        refund_to: payment.refund_to,
        usdm: payment.usdm.into(),
        fee: payment.fee.into(),
        refunded: payment.refunded.into(),
        asset: payment.asset,
        amount: payment.amount.into(),
        time: payment.time,
        expiry: signed.as_ref().map(|signed| signed.expiry),
        key: signed.map(|signed| signed.key.into()),
    };
    Ok(PaymentRecord::may_load(deps.storage, merchant, number)?.map(to_response))
}

pub fn refunds(
    deps: Deps,
    merchant: u32,
    start_after: Option<u64>,
    limit: Option<u32>,
) -> Result<RefundsResponse, ContractError> {
    let numbers = REFUNDS.keys_under(deps.storage, merchant, start_after, page_size(limit))?;
    let refunds: Result<_, _> =
        numbers.into_iter().map(|number| load_refund(deps, merchant, number)).collect();
    Ok(RefundsResponse { refunds: refunds? })
}

fn load_refund(deps: Deps, merchant: u32, refund: u64) -> Result<RefundResponse, ContractError> {
    let not_found = || ListError::not_found("refund", refund);
    let Refund { payment, usdm, refunded, time } =
        REFUNDS.may_load(deps.storage, (merchant, refund))?.ok_or_else(not_found)?;
    let Payment { invoice, refund_to, .. } =
        PaymentRecord::may_load(deps.storage, merchant, payment)?.ok_or_else(not_found)?.payment;
    let [usdm, refunded] = [usdm, refunded].map(Into::into);
    Ok(RefundResponse { refund, payment, invoice, refund_to, usdm, refunded, time })
}

/// Checks that refunds do not exceed payments. The contract holds no funds, so there is no balance to check.
pub fn invariants(
    deps: Deps,
    start_after: Option<u32>,
    limit: u32,
) -> Result<InvariantsResponse, ContractError> {
    let mut invariants = vec![];
    for merchant in merchant_ids(deps, start_after, Some(limit))? {
        let Totals { paid, refunded, .. } = TOTALS.may_load(deps.storage, merchant)?.unwrap_or_default();
        invariants.push(Invariant::at_most(
            format!("refunds_of_merchant_{merchant}_were_paid"),
            refunded,
            paid,
        ));
    }
    Ok(invariants.into())
}

fn page_size(limit: Option<u32>) -> usize {
    usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX)
}
