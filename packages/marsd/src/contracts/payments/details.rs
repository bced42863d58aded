//! The details of an invoice: its local price, description, reference and return link.

use mars_client::chain::Chain;
use mars_client::checkout::{DETAILS_MARK, Details};
use mars_types::payments::{InvoiceResponse, QueryMsg};
use serde_json::json;

use super::shop_name::quoted;
use crate::context::names::PAYMENTS;
use crate::context::{Context, ask};
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::fields;

/// Adds any details to an output, in a table of their own, because the shop wrote them.
pub fn with_details(output: Output, details: &Details) -> Output {
    if details.is_empty() {
        return output;
    }
    let rows = [
        ("price", details.price.as_ref().map(ToString::to_string)),
        ("description", details.description.as_deref().map(quoted)),
        ("reference", details.reference.as_deref().map(quoted)),
        ("return to", details.return_url.clone()),
    ];
    let table = fields(rows.into_iter().filter_map(|(name, value)| Some((name, value?))));
    let mut json = output.json().clone();
    if let Some(object) = json.as_object_mut() {
        object.insert("details".into(), json!(details));
    }
    Output::new(json, format!("{}\n{table}", output.text().trim_end()))
}

/// The payment for the id that a shop chose, whether or not its invoice had details. To the contract, those are two ids.
pub async fn payment_of(
    context: &Context,
    chain: &Chain,
    merchant: u32,
    id: &str,
) -> Result<InvoiceResponse, Failure> {
    let query = |id| QueryMsg::Invoice { merchant, id };
    let exact: InvoiceResponse = ask(context, chain, PAYMENTS, &query(id.to_string())).await?;
    let marked: InvoiceResponse =
        ask(context, chain, PAYMENTS, &query(format!("{id}{DETAILS_MARK}"))).await?;
    if exact.payment.is_some() && marked.payment.is_some() {
        context.warn(format!("{id}{DETAILS_MARK} was paid too; this is the payment of {id} without details"));
    }
    Ok(if exact.payment.is_some() { exact } else { marked })
}
