//! Shows proposals, and describes their messages.

use cosmwasm_std::{BankMsg, CosmosMsg, WasmMsg};
use mars_client::chain::Included;
use mars_types::events;
use mars_types::governance::{ProposalSummary, TimelockReason, TimelockResponse, WeightResponse};
use serde_json::{Value, json};

use crate::context::Context;
use crate::failure::Failure;
use crate::figures::{span, utc};
use crate::output::{Output, json_of};
use crate::render::event;
use crate::render::table::fields;
use crate::render::units::token;
use crate::render::values::leaves;

pub fn row(context: &Context, proposal: &ProposalSummary) -> Result<[String; 7], Failure> {
    Ok([
        proposal.proposal.to_string(),
        proposal.status.to_string(),
        proposal.title.clone(),
        token(context, "xms", proposal.tally.votes_for)?,
        token(context, "xms", proposal.tally.against)?,
        token(context, "xms", proposal.quorum)?,
        utc(proposal.eta.unwrap_or(proposal.ends)),
    ])
}

/// Describes messages of the DAO, one text each. Contracts are shown by name, parameters with their changes.
pub async fn rendered(
    context: &Context,
    messages: &[CosmosMsg],
    weight: &WeightResponse,
) -> Result<Vec<String>, Failure> {
    let mut texts = Vec::new();
    for (number, message) in (1u64..).zip(messages) {
        let heavy = if weight.heavy_messages.contains(&number) { " (heavy)" } else { "" };
        texts.push(format!("{number}. {}{heavy}", text(context, message).await?));
    }
    Ok(texts)
}

/// The length of a timelock, and the reason if it is longer than usual.
pub fn timelock_text(timelock: &TimelockResponse) -> String {
    let reason = match timelock.reason {
        TimelockReason::Standard => "",
        TimelockReason::Doubled => ", doubled",
        TimelockReason::Handover => {
            ", because it can replace code, an admin or an owner, or change how assets are valued"
        }
        TimelockReason::BeyondVeto => ", because it cannot be vetoed",
    };
    format!("{}{reason}", span(timelock.seconds))
}

/// Joins the texts of [`rendered`].
pub fn in_lines(texts: &[String]) -> String {
    if texts.is_empty() { "no messages".into() } else { texts.join("\n") }
}

async fn text(context: &Context, message: &CosmosMsg) -> Result<String, Failure> {
    let name = |address: &str| context.name(address);
    let coins = |coins: &[cosmwasm_std::Coin]| {
        let coins = coins.iter().map(|coin| context.show_coin(&coin.denom, &coin.amount.to_string()));
        coins.collect::<Vec<_>>().join(", ")
    };
    Ok(match message {
        CosmosMsg::Bank(BankMsg::Send { to_address, amount }) => {
            format!("the DAO sends {} to {}", coins(amount), name(to_address))
        }
        CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) => {
            let with_funds = if funds.is_empty() { String::new() } else { format!(" with {}", coins(funds)) };
            let call = match serde_json::from_slice::<Value>(msg) {
                Ok(call) => call_text(context, contract_addr, call).await,
                Err(_) => format!("a message that is not JSON: {msg}"),
            };
            format!("{}{with_funds}: {call}", name(contract_addr))
        }
        CosmosMsg::Wasm(WasmMsg::Migrate { contract_addr, new_code_id, msg }) => {
            let code = match context.chain()?.code(*new_code_id).await {
                Ok((code, _)) => format!("checksum {}", hex::encode(code.data_hash)),
                Err(_) => "which does not exist on this chain".into(),
            };
            let msg = String::from_utf8_lossy(msg);
            format!("{} is migrated to code {new_code_id} ({code}) with {msg}", name(contract_addr))
        }
        CosmosMsg::Wasm(WasmMsg::UpdateAdmin { contract_addr, admin }) => {
            format!("{} becomes the admin of {}", name(admin), name(contract_addr))
        }
        CosmosMsg::Wasm(WasmMsg::ClearAdmin { contract_addr }) => {
            format!("{} can never be migrated again", name(contract_addr))
        }
        other => json_of(other)?.to_string(),
    })
}

/// Describes a contract call. For contracts of the protocol, fields are shown with their units, and
/// parameters only if they change. Other calls are shown as JSON, because the meaning of their fields is
/// unknown.
async fn call_text(context: &Context, address: &str, mut call: Value) -> String {
    for pointer in ["/send/msg", "/call_dao/msg"] {
        if let Some(inner) = call.pointer_mut(pointer) {
            decode(inner);
        }
    }
    let contract = context.name(address);
    let verb = call.as_object().filter(|call| call.len() == 1).and_then(|call| call.iter().next());
    let Some((verb, fields)) = verb.filter(|_| contract != address) else {
        return call.to_string();
    };
    if let Some(params) = fields.get("params")
        && let Some(changes) = changes(context, &contract, address, params).await
    {
        return format!("{verb}: {changes}");
    }
    // Messages for other contracts cannot be interpreted here.
    let inner = fields.get("msg").map(|msg| ("msg".to_string(), msg.to_string()));
    let fields = leaves(context, &contract, &json!({verb: fields}));
    let fields = fields.into_iter().filter_map(|(path, text)| {
        let path = path.strip_prefix(verb.as_str())?.strip_prefix('.')?.to_string();
        (!path.starts_with("msg")).then_some((path, text))
    });
    let fields: Vec<String> = fields.chain(inner).map(|(path, text)| format!("{path} {text}")).collect();
    if fields.is_empty() { verb.clone() } else { format!("{verb}: {}", fields.join(", ")) }
}

/// `name: old → new` for each parameter that differs from the current one.
async fn changes(context: &Context, contract: &str, address: &str, params: &Value) -> Option<String> {
    let config: Value = context.chain().ok()?.smart(address, &json!({"config": {}})).await.ok()?;
    let current = leaves(context, contract, config.get("params")?);
    let changed = leaves(context, contract, params).into_iter().filter_map(|(name, value)| {
        let old = current.iter().find(|(of, _)| *of == name).map_or("none", |(_, old)| old);
        (old != value).then(|| format!("{name}: {old} → {value}"))
    });
    let changed: Vec<String> = changed.collect();
    Some(if changed.is_empty() { "nothing changes".into() } else { changed.join(", ") })
}

/// Decodes the message inside a cw20 `send` or a `call_dao`.
fn decode(inner: &mut Value) {
    let binary = serde_json::from_value::<cosmwasm_std::Binary>(inner.clone()).ok();
    if let Some(clear) = binary.and_then(|binary| serde_json::from_slice::<Value>(&binary).ok()) {
        *inner = clear;
    }
}

pub fn proposed(_: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Proposed>(tx)?;
    let rows = [
        ("proposal", receipt.text("proposal").to_string()),
        ("weight", if receipt.text("heavy") == "true" { "heavy" } else { "light" }.to_string()),
        ("voting", format!("{} to {}", receipt.moment("starts"), receipt.moment("ends"))),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn voted(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Voted>(tx)?;
    let rows = [
        ("proposal", receipt.text("proposal").to_string()),
        ("vote", receipt.text("choice").to_string()),
        ("with", receipt.token(context, "power", "xms")),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn queued(_: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Queued>(tx)?;
    let doubled = if receipt.text("doubled") == "true" { ", doubled" } else { "" };
    let rows = [
        ("proposal", receipt.text("proposal").to_string()),
        ("timelock", format!("{}{doubled}", span(receipt.text("timelock").parse().unwrap_or_default()))),
        ("can be executed", format!("{} to {}", receipt.moment("eta"), receipt.moment("expires"))),
    ];
    Some(receipt.with(fields(rows)))
}
