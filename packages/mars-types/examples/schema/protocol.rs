//! What clients need and the contracts' schemas do not contain: the messages inside a cw20 `Send`, the
//! gateway's memo, the bounds of parameters, the events, and an explanation of each refusal.

use std::collections::BTreeMap;
use std::error::Error;

use cosmwasm_schema::schema_for;
use mars_types::events::EVENTS;
use mars_types::refusal::{InvalidInput, RefusalCode};
use mars_types::{
    airdrop, bridge, collector, fixed_income, gateway, genesis, governance, incentives, membership, payments,
    sale, staking, swap, treasury, vesting,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};

/// Values outside every bound: the minimum and maximum of each type that a parameter has.
const EXTREMES: [&str; 8] = [
    "0",
    "255",
    "65535",
    "4294967295",
    "18446744073709551615",
    "\"0\"",
    "\"340282366920938463463374607431768211455\"",
    "\"340282366920938463463\"",
];

/// The bounds of each parameter by its path, taken from the refusals of `check`.
fn bounds<T: Serialize + DeserializeOwned>(
    params: &T,
    check: impl Fn(&T) -> Result<(), InvalidInput>,
) -> Result<Value, Box<dyn Error>> {
    let whole = serde_json::to_value(params)?;
    let mut found = Map::new();
    for path in leaves(&whole, String::new()) {
        for extreme in EXTREMES {
            let mut changed = whole.clone();
            let Some(leaf) = changed.pointer_mut(&path) else { continue };
            *leaf = serde_json::from_str(extreme)?;
            let Ok(params) = serde_json::from_value::<T>(changed) else { continue };
            if let Err(refused) = check(&params)
                && let Some((min, max)) = refused.limit.split_once(" to ")
            {
                let number = |text: &str| text.trim_end_matches(" bp").to_string();
                let name = path.trim_start_matches('/').replace('/', ".");
                found.insert(name, json!({ "min": number(min), "max": number(max) }));
                break;
            }
        }
    }
    Ok(found.into())
}

/// JSON pointers of all values that are not objects.
fn leaves(value: &Value, path: String) -> Vec<String> {
    match value {
        Value::Object(fields) => {
            fields.iter().flat_map(|(name, field)| leaves(field, format!("{path}/{name}"))).collect()
        }
        _ => vec![path],
    }
}

pub fn json() -> Result<String, Box<dyn Error>> {
    let refusals: BTreeMap<_, _> =
        RefusalCode::ALL.iter().map(|code| (code.as_str(), code.explain())).collect();
    let events: BTreeMap<_, _> = EVENTS
        .iter()
        .map(|event| {
            let attributes: Vec<_> = event
                .attributes
                .iter()
                .map(|(name, meaning)| json!({ "name": name, "meaning": meaning }))
                .collect();
            (event.name, json!({ "meaning": event.meaning, "attributes": attributes }))
        })
        .collect();
    let protocol = json!({
        "receive": {
            "mars-treasury": schema_for!(treasury::Cw20HookMsg),
            "mars-swap": schema_for!(swap::Cw20HookMsg),
            "mars-staking": schema_for!(staking::Cw20HookMsg),
            "mars-vesting": schema_for!(vesting::Cw20HookMsg),
            "mars-airdrop": schema_for!(airdrop::Cw20HookMsg),
            "mars-incentives": schema_for!(incentives::Cw20HookMsg),
            "mars-genesis": schema_for!(genesis::Cw20HookMsg),
            "mars-sale": schema_for!(sale::Cw20HookMsg),
            "mars-bridge": schema_for!(bridge::TransferMsg),
            "mars-fixed-income": schema_for!(fixed_income::Cw20HookMsg),
            "mars-membership": schema_for!(membership::Cw20HookMsg),
            "mars-payments": schema_for!(payments::Cw20HookMsg),
        },
        "memo": { "mars-gateway": schema_for!(gateway::Memo) },
        "bounds": {
            "mars-treasury": bounds(&treasury::Params::default(), treasury::Params::check)?,
            "mars-swap": bounds(&swap::Params::default(), swap::Params::check)?,
            "mars-staking": bounds(&staking::Params::default(), staking::Params::check)?,
            "mars-collector": bounds(&collector::Params::default(), collector::Params::check)?,
            "mars-incentives": bounds(&incentives::Params::default(), incentives::Params::check)?,
            "mars-governance": bounds(&governance::Params::default(), |params| params.check(governance::Pace::Network))?,
        },
        "events": events,
        "refusals": refusals,
    });
    Ok(serde_json::to_string_pretty(&protocol)?)
}
