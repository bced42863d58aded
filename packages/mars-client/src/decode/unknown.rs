//! Finds the fields of a message that its type does not have. Contracts ignore them without an error.

use std::collections::BTreeMap;
use std::fmt;

use cosmwasm_schema::schemars::{JsonSchema, schema_for};
use serde_json::Value;

/// A field that the type of a message does not have.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct UnknownField {
    /// Like `set_guardian.new_guardian`.
    pub path: String,
    pub value: Value,
    /// The most similar name that is valid in its place.
    pub nearest: Option<String>,
}

impl fmt::Display for UnknownField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "there is no field {:?}", self.path)?;
        self.nearest.iter().try_for_each(|nearest| write!(f, "; the nearest valid name is {nearest:?}"))
    }
}

pub(super) fn unknown_fields<T: JsonSchema>(message: &Value) -> Vec<UnknownField> {
    let schema = serde_json::to_value(schema_for!(T)).unwrap_or_default();
    let mut search = Search { root: &schema, found: Vec::new() };
    search.visit(&schema, "", message);
    search.found
}

struct Search<'a> {
    root: &'a Value,
    found: Vec<UnknownField>,
}

impl<'a> Search<'a> {
    fn visit(&mut self, schema: &'a Value, prefix: &str, value: &Value) {
        let forms = self.forms(schema);
        match value {
            Value::Array(list) => {
                let Some(items) = forms.iter().find_map(|form| form.get("items")) else { return };
                for (index, entry) in list.iter().enumerate() {
                    // A tuple has a schema for each entry.
                    self.visit(items.get(index).unwrap_or(items), &format!("{prefix}{index}."), entry);
                }
            }
            Value::Object(fields) if forms.iter().any(|form| form.get("type") == Some(&"object".into())) => {
                let properties = forms.iter().filter_map(|form| form.get("properties")?.as_object());
                let known: BTreeMap<&String, &Value> = properties.flatten().collect();
                for (name, value) in fields {
                    let path = format!("{prefix}{name}");
                    if let Some(schema) = known.get(name) {
                        self.visit(schema, &format!("{path}."), value);
                    } else {
                        let nearest = nearest(name, known.keys().copied());
                        self.found.push(UnknownField { path, value: value.clone(), nearest });
                    }
                }
            }
            _ => {}
        }
    }

    /// A schema, and all that it refers to or offers as alternatives.
    fn forms(&self, schema: &'a Value) -> Vec<&'a Value> {
        let referred =
            schema.get("$ref").and_then(|link| self.root.pointer(link.as_str()?.strip_prefix('#')?));
        let listed = ["allOf", "anyOf", "oneOf"].into_iter().filter_map(|key| schema.get(key)?.as_array());
        listed.flatten().chain(referred).flat_map(|form| self.forms(form)).chain([schema]).collect()
    }
}

fn nearest<'a>(name: &str, candidates: impl Iterator<Item = &'a String>) -> Option<String> {
    let similarity = |candidate: &str| strsim::normalized_damerau_levenshtein(name, candidate);
    candidates.max_by(|a, b| similarity(a).total_cmp(&similarity(b))).cloned()
}
