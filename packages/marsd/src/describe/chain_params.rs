//! Compares a module's proposed parameters with those in force.

use std::collections::BTreeMap;

use mars_client::chain::Chain;
use prost::Message;
use serde_json::Value;

use super::Description;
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

/// The chain accepts values for these with which it halts, or can no longer vote.
const VITAL: [&str; 7] = [
    "block.max_bytes",
    "block.max_gas",
    "bond_denom",
    "sig_verify_cost_secp256k1",
    "tx_sig_limit",
    "tx_size_cost_per_byte",
    "validator.pub_key_types",
];

/// Describes a `MsgUpdateParams`, given as JSON. `earlier` has what the proposal has already set, by module.
pub async fn describe(
    context: &Context,
    chain: &Chain,
    message: &Value,
    earlier: &mut BTreeMap<String, Value>,
) -> Option<Description> {
    let mut fields = message.as_object()?.clone();
    let kind = fields.remove("@type")?;
    let module = kind.as_str()?.strip_prefix('/')?.strip_suffix(".MsgUpdateParams")?;
    // The chain accepts no other signer than its governance.
    fields.remove("authority");
    // An omitted group stays as it is.
    fields.retain(|_, group| !group.is_null());
    // Those of consensus are fields of the message itself.
    let proposed = fields.remove("params").unwrap_or(fields.into());
    let names = proposed.as_object()?.keys().cloned().collect();
    let before = match earlier.insert(module.into(), proposed.clone()) {
        Some(set_earlier) => Some(set_earlier),
        None => current(chain, module).await,
    };
    let replaced = match before {
        Some(before) => Replaced { before, known: names, ..Replaced::default() },
        None => Replaced { unknown: names, ..Replaced::default() },
    };
    let changes = in_call(&proposed, &replaced, |params| leaves(context, module, params));
    let vital =
        changes.iter().filter(|change| VITAL.contains(&change.path.as_str()) && !change.is_unchanged());
    let warnings = vital.map(|change| {
        format!("the chain proposal changes {}, and a wrong value can stop the chain for good", change.path)
    });
    let line = format!("replace all parameters of {module}: {}", listed(&changes, ""));
    Some(Description { line, warnings: warnings.collect(), ..Description::default() })
}

async fn current(chain: &Chain, module: &str) -> Option<Value> {
    let response: Response = chain.query(&format!("/{module}.Query/Params"), &()).await.ok()?;
    let json = to_json(&format!("{module}.QueryParamsResponse"), &response.encode_to_vec()).ok()?;
    serde_json::from_str::<Value>(&json).ok()?.get("params").cloned()
}
