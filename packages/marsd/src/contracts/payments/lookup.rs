//! Finds the payment of an invoice, by its id or by its link.

use mars_client::checkout::DETAILS_MARK;
use mars_client::checkout::invoice::SignedInvoice;
use mars_client::network::names::PAYMENTS;
use mars_types::payments::{InvoiceResponse, QueryMsg};

use crate::context::Context;
use crate::failure::Failure;

/// The payment for the id that a shop chose, whether or not its invoice had details. To the contract, those are two ids.
pub async fn payment_of(context: &Context, merchant: u32, id: &str) -> Result<InvoiceResponse, Failure> {
    let query = |id| QueryMsg::Invoice { merchant, id };
    let exact: InvoiceResponse = context.ask(PAYMENTS, &query(id.to_string())).await?;
    let marked: InvoiceResponse = context.ask(PAYMENTS, &query(format!("{id}{DETAILS_MARK}"))).await?;
    if exact.payment.is_some() && marked.payment.is_some() {
        context.warn(format!("{id}{DETAILS_MARK} was paid too; this is the payment of {id} without details"));
    }
    Ok(if exact.payment.is_some() { exact } else { marked })
}

/// Fails unless the invoice was issued for this chain and its payments contract.
pub async fn check_network(context: &Context, signed: &SignedInvoice) -> Result<(), Failure> {
    let chain_id = context.checked_status().await?.chain_id;
    if signed.contract != context.contract(PAYMENTS)? || signed.chain_id != chain_id {
        return Err(Failure::usage("the link is for another network"));
    }
    Ok(())
}

/// The payment of exactly this invoice. Warns if another one has taken its id.
pub async fn payment_of_link(context: &Context, signed: &SignedInvoice) -> Result<InvoiceResponse, Failure> {
    let (merchant, id) = (signed.invoice.merchant, &signed.invoice.id);
    let mut answer = context.payments().invoice(merchant, id.clone()).await?;
    if answer.payment.take_if(|payment| !signed.is_settled_by(payment)).is_some() {
        context.warn(format!(
            "this link was not paid, and never can be: another invoice with the id {id} was paid instead"
        ));
    } else if answer.payment.as_ref().is_some_and(|payment| payment.key.is_none()) {
        context.warn(format!("the contract did not record which till signed the paid invoice {id}"));
    }
    Ok(answer)
}
