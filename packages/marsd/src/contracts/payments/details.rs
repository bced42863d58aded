//! The details of an invoice: its local price, description, reference and return link.

use mars_client::checkout::Details;
use serde_json::json;

use super::shop_name::quoted;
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
