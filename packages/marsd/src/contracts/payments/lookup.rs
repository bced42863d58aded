//! Finds the payment of an invoice, by its id.

use mars_client::checkout::DETAILS_MARK;
use mars_types::payments::{InvoiceResponse, QueryMsg};

use crate::context::Context;
use crate::failure::Failure;

/// The payment for the id that a shop chose, whether or not its invoice had details. To the contract, those are two ids.
pub async fn payment_of(context: &Context, merchant: u32, id: &str) -> Result<InvoiceResponse, Failure> {
    let query = |id| QueryMsg::Invoice { merchant, id };
    let exact: InvoiceResponse = context.payments().query(&query(id.to_string())).await?;
    let marked: InvoiceResponse = context.payments().query(&query(format!("{id}{DETAILS_MARK}"))).await?;
    if exact.payment.is_some() && marked.payment.is_some() {
        context.warn(format!("{id}{DETAILS_MARK} was paid too; this is the payment of {id} without details"));
    }
    Ok(if exact.payment.is_some() { exact } else { marked })
}
