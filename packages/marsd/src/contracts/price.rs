//! Adds what a trade loses to a command's output.

use mars_client::trade::{self, Deal, Quote};
use serde_json::json;

use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;

/// For a query that simulates a trade: prints its warnings, and adds them to the output. A refused one has no `deal`.
pub async fn report(context: &Context, deal: Option<Deal>, output: Output) -> Outcome {
    let Some(deal) = deal else { return Ok(output) };
    Ok(with_loss(output, Some(&context.quoted(trade::report(context, deal).await)?)))
}

/// Adds `loss` and `warnings` to the JSON. A payment in USDM has no quote, and loses nothing.
pub fn with_loss(output: Output, quote: Option<&Quote>) -> Output {
    let (loss, warnings) = quote.map(|quote| (quote.loss(), quote.warnings.as_slice())).unwrap_or_default();
    output.with_field("loss", json!(loss)).with_field("warnings", json!(warnings))
}
