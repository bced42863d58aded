//! Compares a contract's settings with the deployment file, and finds the message to correct them.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::placeholder;

/// A difference. `call` is the message that corrects it, or none if that is not possible.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Difference {
    pub detail: String,
    pub call: Option<Value>,
}

/// Fields of the instantiate message that do not describe the current state, because they change later.
const TRANSIENT: [&str; 1] = ["owner"];

/// Compares the instantiate message in the file with the current settings: fields of the contract's `config`
/// response, otherwise those of the message that instantiated it.
pub(super) fn of_message(file: &Value, init: &Value, config: Option<&Value>) -> Vec<Difference> {
    let fields = |value: &Value| value.as_object().cloned().unwrap_or_default();
    let (file, init) = (fields(file), fields(init));
    let names: BTreeSet<&String> = file.keys().chain(init.keys()).collect();
    let mut found = vec![];
    for name in names.into_iter().filter(|name| !TRANSIENT.contains(&name.as_str())) {
        let expected = file.get(name).unwrap_or(&Value::Null);
        // A field that is in neither message has its default value.
        if expected.is_null() && init.get(name).unwrap_or(&Value::Null).is_null() {
            continue;
        }
        let now = now(name, &init, config);
        if is_equal(expected, now) {
            continue;
        }
        let mut detail = vec![];
        leaves(name, now, expected, &mut detail);
        found.push(Difference { detail: detail.join("; "), call: call(name, now, expected, config) });
    }
    found
}

fn now<'a>(name: &str, init: &'a Map<String, Value>, config: Option<&'a Value>) -> &'a Value {
    // An emission can be changed until it is funded.
    let field = if name == "emission" { "planned" } else { name };
    let field =
        config.and_then(|config| config.get(field)).filter(|value| name != "emission" || !value.is_null());
    field.or(init.get(name)).unwrap_or(&Value::Null)
}

/// Compares values. The order of lists does not matter, nor a time that the file only gives relative to the
/// deployment.
fn is_equal(expected: &Value, now: &Value) -> bool {
    match (expected, now) {
        (Value::Array(expected), Value::Array(now)) => {
            let texts = |list: &[Value]| {
                let mut texts: Vec<String> = list.iter().map(Value::to_string).collect();
                texts.sort_unstable();
                texts
            };
            texts(expected) == texts(now)
        }
        (Value::Object(expected), Value::Object(now)) => {
            expected.len() == now.len()
                && expected.iter().all(|(name, value)| now.get(name).is_some_and(|now| is_equal(value, now)))
        }
        _ => expected == now || placeholder::is_time(expected),
    }
}

/// Collects all differing values with their paths.
fn leaves(path: &str, now: &Value, expected: &Value, found: &mut Vec<String>) {
    match (now, expected) {
        (Value::Object(now), Value::Object(expected)) => {
            let names: BTreeSet<&String> = now.keys().chain(expected.keys()).collect();
            for name in names {
                let (now, expected) = (now.get(name), expected.get(name));
                let value = |value: Option<&Value>| value.cloned().unwrap_or_default();
                leaves(&format!("{path}.{name}"), &value(now), &value(expected), found);
            }
        }
        _ if is_equal(expected, now) => {}
        _ => found.push(format!("{path} is {}, the file says {}", shown(now), shown(expected))),
    }
}

fn shown(value: &Value) -> String {
    match value {
        Value::Null => "nothing".into(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

/// A time like `${in 730d}` counts from the first deployment, so it stands for the time that the contract has stored.
fn with_stored_times(expected: &Value, now: &Value) -> Value {
    let mut resolved = expected.clone();
    for (name, value) in resolved.as_object_mut().into_iter().flatten() {
        if let Some(stored) = now.get(name).filter(|_| placeholder::is_time(value)) {
            value.clone_from(stored);
        }
    }
    resolved
}

/// The owner's message that changes the field `name` to the expected value.
fn call(name: &str, now: &Value, expected: &Value, config: Option<&Value>) -> Option<Value> {
    // Contracts without a `config` query do not support these messages.
    let config = config?;
    Some(match name {
        "params" if !expected.is_null() => json!({"update_params": {"params": expected}}),
        "guardian" => json!({"set_guardian": {"guardian": with_stored_times(expected, now)}}),
        "fee_collector" | "lp_code_id" => json!({"update_config": {name: expected}}),
        "collector" => json!({"set_collector": {"collector": expected}}),
        "emission" if !config.get("planned")?.is_null() => json!({"plan_emission": {"emission": expected}}),
        "sources" | "contracts" | "grantors" => {
            let (now, expected) = (now.as_array()?, expected.as_array()?);
            let add: Vec<&Value> = expected.iter().filter(|entry| !now.contains(entry)).collect();
            let address = |entry: &Value| entry.get("address").unwrap_or(entry).clone();
            let remove: Vec<Value> =
                now.iter().filter(|entry| !expected.contains(entry)).map(address).collect();
            let message = if name == "grantors" { "set_grantors".into() } else { format!("update_{name}") };
            json!({message: {"add": add, "remove": remove}})
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn differences(file: Value, init: Value, config: Option<Value>) -> Vec<(String, Option<Value>)> {
        let found = of_message(&file, &init, config.as_ref());
        found.into_iter().map(|found| (found.detail, found.call)).collect()
    }

    #[test]
    fn only_fields_in_the_file_are_compared() {
        let params = json!({"delay": 1, "voting": 12});
        let init = json!({"owner": "a", "params": params, "sources": ["x", "y"], "guardian": null});
        // Later the ownership was transferred, a guardian was set, and the lists have a different order.
        let config = json!({"params": params, "sources": ["y", "x"], "guardian": {"address": "g"}});
        let file = |params: Value| json!({"owner": "b", "params": params, "sources": ["x", "y"]});
        assert_eq!(differences(file(params), init.clone(), Some(config.clone())), []);
        let changed = json!({"delay": 1, "voting": 600});
        assert_eq!(
            differences(file(changed.clone()), init, Some(config)),
            [(
                "params.voting is 12, the file says 600".into(),
                Some(json!({"update_params": {"params": changed}}))
            )]
        );
    }

    #[test]
    fn immutable_fields_have_no_message() {
        let one = json!({"minter": "a"});
        let other = json!({"minter": "b"});
        assert_eq!(
            differences(other.clone(), one.clone(), None),
            [("minter is a, the file says b".into(), None)]
        );
        assert_eq!(differences(other, one, Some(json!({}))), [("minter is a, the file says b".into(), None)]);
    }

    #[test]
    fn lists_are_updated_by_additions_and_removals() {
        let member = |role: &str, address: &str| json!({"role": role, "address": address});
        let init = json!({"contracts": [member("oracle", "o"), member("swap", "s")]});
        let file = json!({"contracts": [member("oracle", "o"), member("other", "s"), member("other", "n")]});
        let call = json!({"update_contracts": {"add": [member("other", "s"), member("other", "n")], "remove": ["s"]}});
        assert_eq!(differences(file, init.clone(), Some(init))[0].1, Some(call));
    }

    #[test]
    fn times_after_the_deployment_never_differ() {
        let terms = |start: Value, cap: &str| json!({"terms": {"start": start, "cap": cap}});
        let file = terms(json!("${in 1m}"), "5");
        assert_eq!(differences(file.clone(), terms(json!(7), "5"), Some(terms(json!(8), "5"))), []);
        let found = differences(file, terms(json!(7), "4"), Some(terms(json!(8), "4")));
        assert_eq!(found, [("terms.cap is 4, the file says 5".into(), None)]);
    }

    #[test]
    fn emission_can_change_until_it_is_funded() {
        let emission = |total: &str| json!({"emission": {"total": total}});
        let planned = json!({"planned": {"total": "5"}});
        assert_eq!(differences(emission("5"), emission("4"), Some(planned.clone())), []);
        let (detail, call) = differences(emission("6"), emission("4"), Some(planned)).remove(0);
        assert_eq!(detail, "emission.total is 5, the file says 6");
        assert_eq!(call, Some(json!({"plan_emission": {"emission": {"total": "6"}}})));
        let funded = differences(emission("6"), emission("4"), Some(json!({"planned": null}))).remove(0);
        assert_eq!(funded, ("emission.total is 4, the file says 6".into(), None));
    }
}
