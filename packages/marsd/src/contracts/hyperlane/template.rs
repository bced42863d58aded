//! Fills in the proposals that create the contract and set its routes.

use std::num::NonZeroU32;

use mars_client::chain::Chain;
use mars_client::interchain::hyperlane::registry::is_registered;
use mars_client::interchain::hyperlane::{Hyperlane, terms, usdm_denom};
use mars_client::network::names::{DAO, HYPERLANE};
use mars_client::protocol::decode::Form;
use mars_client::protocol::guardian;
use mars_client::tx::wasm::checksum;
use mars_deploy::built_in::CONTRACTS;
use mars_inspect::describe::settings::at;
use mars_types::Contract;
use serde_json::{Value, json};

use crate::context::Context;
use crate::contracts::gov::template::in_units;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

const WASM: &str = Contract::Hyperlane.info().wasm;
const REGISTRATION: &str = r#"
# Registers the contract, so that its guardian cannot veto its own replacement.
[[messages]]
[messages.execute]
contract = "governance"
msg = { update_contracts = { add = [{ role = "other", address = "${hyperlane}" }], remove = [] } }
"#;

/// The new contract gets the DAO's guardian, while that has any power.
pub async fn creation(context: &Context, blank: &str, domain: &str) -> Outcome {
    let domain: NonZeroU32 = domain.parse().map_err(|_| {
        Failure::usage(format!("{domain:?} is not a domain; expected a number from 1 to {}", u32::MAX))
    })?;
    let network = context.network_file()?;
    if let Ok(existing) = network.contract(HYPERLANE) {
        return Err(Failure::usage(format!(
            "this network already has a Hyperlane contract, {}",
            existing.address
        )));
    }
    let (denom, now) = (usdm_denom(network)?, context.now().await?);
    let guardian = guardian::query(context.chain(), context.contract(DAO)?).await?;
    let guardian = guardian.filter(|guardian| now < guardian.sunset);
    let code_id = stored_code(context.chain()).await?.unwrap_or_else(|| {
        context.warn(format!(
            "the chain does not have this release's {WASM}; an uploader must run marsd tx wasm store, then fill in code_id"
        ));
        0
    });
    let values = json!({"code_id": code_id, "guardian": guardian, "domain": domain, "denom": denom});
    Ok(Output::plain(fill(blank, &values)?))
}

/// With a `name`, starts from the terms of that route.
pub async fn route(context: &Context, blank: &str, name: Option<&str>) -> Outcome {
    let mut text = blank.to_string();
    if let Some(name) = name {
        let contract = Hyperlane::query(context).await?;
        let current = &contract.route(name)?.terms;
        let title = format!("Change the Hyperlane route to {}", current.name);
        let message =
            in_units(context, HYPERLANE, Form::Execute, &json!({"set_route": terms::written(current)}))?;
        text = fill(&text, at(&message, "set_route"))?;
        text = fill(&text, &json!({"title": title}))?;
    }
    if context.has(HYPERLANE) && !is_registered(context).await? {
        text += REGISTRATION;
    }
    Ok(Output::plain(text))
}

async fn stored_code(chain: &Chain) -> Result<Option<u64>, Failure> {
    let Some((_, wasm)) = CONTRACTS.iter().find(|(name, _)| *name == WASM) else { return Ok(None) };
    let wanted = checksum(wasm);
    Ok(chain.codes().await?.into_iter().find(|code| code.data_hash == wanted).map(|code| code.code_id))
}

/// Replaces the values of a template's `KEY = VALUE` lines, and keeps its comments. Null removes a line.
fn fill(template: &str, values: &Value) -> Result<String, Failure> {
    let filled = |line: &str| {
        Ok(match line.split_once(" = ").and_then(|(key, _)| Some((key, values.get(key)?))) {
            None => format!("{line}\n"),
            Some((_, Value::Null)) => String::new(),
            Some((key, value)) => {
                format!("{key} = {}\n", toml::Value::try_from(value).map_err(Failure::internal)?)
            }
        })
    };
    template.lines().map(filled).collect()
}
