//! Compares a module's proposed parameters with those in force.

use mars_client::chain::Chain;
use prost::Message;
use serde_json::Value;

use super::changes::{in_call, listed};
use super::settings::Replaced;
use super::values::leaves;
use crate::context::Context;
use crate::tx_file::to_json;

/// The response to any module's `Params` query, still encoded.
#[derive(Message)]
struct Response {
    #[prost(bytes = "vec", optional, tag = "1")]
    params: Option<Vec<u8>>,
    #[prost(bytes = "vec", optional, tag = "4")]
    params_of_gov: Option<Vec<u8>>,
}

/// Describes a `MsgUpdateParams`, given as JSON.
pub async fn describe(context: &Context, chain: &Chain, message: &Value) -> Option<String> {
    let mut fields = message.as_object()?.clone();
    let kind = fields.remove("@type")?;
    let module = kind.as_str()?.strip_prefix('/')?.strip_suffix(".MsgUpdateParams")?;
    // The chain accepts no other signer than its governance.
    fields.remove("authority");
    // Those of consensus are fields of the message itself.
    let proposed = fields.remove("params").unwrap_or(fields.into());
    let names = proposed.as_object()?.keys().cloned().collect();
    let replaced = match current(chain, module).await {
        Some(before) => Replaced { before, known: names, ..Replaced::default() },
        None => Replaced { unknown: names, ..Replaced::default() },
    };
    let changes = in_call(&proposed, &replaced, |params| leaves(context, module, params));
    Some(format!("replace all parameters of {module}: {}", listed(&changes, "")))
}

async fn current(chain: &Chain, module: &str) -> Option<Value> {
    let response: Response = chain.query(&format!("/{module}.Query/Params"), &()).await.ok()?;
    let json = to_json(&format!("{module}.QueryParamsResponse"), &response.encode_to_vec()).ok()?;
    serde_json::from_str::<Value>(&json).ok()?.get("params").cloned()
}
