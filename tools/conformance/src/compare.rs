//! Compares results of wasmd and the node in a common format.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use mars_node::{Event, TxResult};
use serde_json::{Value, json};

/// Events as `[type, [[key, value], ...]]`.
pub fn events(events: &[Event]) -> Value {
    let attributes =
        |event: &Event| event.attributes.iter().map(|a| json!([a.key, a.value])).collect::<Vec<_>>();
    events.iter().map(|event| json!([event.kind, attributes(event)])).collect()
}

/// A result of the node in the same format as the recordings.
pub fn ours(result: &TxResult) -> Value {
    json!({
        "code": result.code, "codespace": result.codespace, "log": result.log,
        "data": if result.data.is_empty() { Value::Null } else { json!(STANDARD.encode(&result.data)) },
        "gas_wanted": result.gas_wanted.to_string(), "gas_used": result.gas_used.to_string(),
        "events": events(&result.events),
    })
}

/// Removes the stack trace and source locations such as `[cosmossdk.io/errors@v1.1.0/errors.go:165]`.
/// Also normalizes the space after `proto:`, which Go's protobuf library varies from build to build.
pub fn without_locations(text: &str) -> String {
    let text = text.split("\nstack:").next().unwrap().replace("proto:\u{a0}", "proto: ");
    let mut parts = text.split(" [");
    let mut result = parts.next().unwrap().to_owned();
    for part in parts {
        match part.split_once(']') {
            Some((place, rest)) if place.contains(".go:") => result.push_str(rest),
            _ => result.extend([" [", part]),
        }
    }
    result
}

/// If the body `theirs` reports a syntax error in JSON, and `ours` does so in the same place, copies Go's wording of
/// it to `ours`. The codes, and everything else in the two bodies, remain to be compared.
pub fn adopt_json_wording(theirs: &Value, ours: &mut Value) {
    let is_gos = |reason: &str| {
        reason.starts_with("invalid character '")
            || ["unexpected end of JSON input", "unexpected EOF"].contains(&reason)
    };
    let is_ours = |reason: &str| reason.contains(" at line ") || reason == "exceeded max depth";
    for (field, before) in [
        ("/message", ""),
        ("/error/data", "error unmarshaling request: "),
        ("/error/data", "error converting json params to arguments: "),
        ("/error/data", "error converting http params to arguments: "),
    ] {
        if let (Some(theirs), Some(ours)) = (theirs.pointer(field), ours.pointer_mut(field))
            && theirs.as_str().and_then(|text| text.strip_prefix(before)).is_some_and(is_gos)
            && ours.as_str().and_then(|text| text.strip_prefix(before)).is_some_and(is_ours)
        {
            *ours = theirs.clone();
        }
    }
}

/// A list of differences.
#[derive(Default)]
pub struct Differences(pub Vec<String>);

impl Differences {
    /// Compares two values, except for source locations of Go. An empty text is the same as none.
    pub fn value(&mut self, name: &str, what: &str, theirs: &Value, ours: &Value) {
        let cut = |value: &Value| match value.as_str() {
            Some("") => Value::Null,
            Some(text) => json!(without_locations(text)),
            None => value.clone(),
        };
        if cut(theirs) != cut(ours) {
            self.0.push(format!("{name}: {what}\n  wasmd: {theirs}\n  ours:  {ours}"));
        }
    }

    /// Compares the results of a transaction.
    pub fn result(&mut self, name: &str, theirs: &Value, ours: &Value) {
        for part in ["code", "codespace", "log", "gas_wanted", "gas_used", "data"] {
            self.value(name, part, &theirs[part], &ours[part]);
        }
        self.events(name, &theirs["events"], &ours["events"]);
    }

    /// Compares events, and adds the first difference.
    pub fn events(&mut self, name: &str, theirs: &Value, ours: &Value) {
        if theirs == ours {
            return;
        }
        let (theirs, ours) = (theirs.as_array().unwrap(), ours.as_array().unwrap());
        let at = theirs.iter().zip(ours).position(|(a, b)| a != b).unwrap_or(theirs.len().min(ours.len()));
        let event = |events: &[Value]| events.get(at).unwrap_or(&Value::Null).to_string();
        self.0.push(format!(
            "{name}: event {at} of {} and {}\n  wasmd: {}\n  ours:  {}",
            theirs.len(),
            ours.len(),
            event(theirs),
            event(ours)
        ));
    }

    /// # Panics
    /// If there are differences.
    pub fn none(&self) {
        assert!(self.0.is_empty(), "{} differences\n{}", self.0.len(), self.0.join("\n"));
    }
}
