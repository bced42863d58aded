//! Compares a message with its schema. Contracts ignore unknown fields, and do not say which field has a wrong type.

use std::fmt;

use cosmwasm_std::{Decimal, Uint128};
use serde_json::Value;

use super::schema::{Number, Schema};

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

#[derive(Default)]
pub(super) struct Mistakes {
    pub unknown: Vec<UnknownField>,
    /// The first field of a wrong type, and what it should hold.
    pub mistyped: Option<String>,
}

impl Mistakes {
    pub fn find(schema: &Value, message: &Value) -> Self {
        let mut found = Self::default();
        found.visit(&Schema::new(schema), "", message);
        found
    }

    fn visit(&mut self, schema: &Schema<'_>, prefix: &str, value: &Value) {
        if let (None, Some(path)) = (&self.mistyped, prefix.strip_suffix('.')) {
            self.mistyped =
                expected(schema, value).map(|expected| format!("{path}: {value} is not {expected}"));
        }
        for (index, entry) in value.as_array().into_iter().flatten().enumerate() {
            let Some(schema) = schema.entry(index) else { return };
            self.visit(&schema, &format!("{prefix}{index}."), entry);
        }
        for (name, value) in
            value.as_object().filter(|_| schema.types().contains("object")).into_iter().flatten()
        {
            let path = format!("{prefix}{name}");
            if let Some(schema) = schema.field(name) {
                self.visit(&schema, &format!("{path}."), value);
            } else {
                let nearest = nearest(name, schema.field_names().into_iter());
                self.unknown.push(UnknownField { path, value: value.clone(), nearest });
            }
        }
    }
}

/// What a position should hold, unless `value` fits it.
fn expected(schema: &Schema<'_>, value: &Value) -> Option<String> {
    let (types, words, text) = (schema.types(), schema.words(), value.as_str().unwrap_or_default());
    let (fits, expected) = match schema.number() {
        _ if types.is_empty() || (value.is_null() && types.contains("null")) => return None,
        _ if value.is_object() && types.contains("object") => return None,
        Some(Number::Integer) => {
            let max = schema.max_integer();
            (
                value.as_u64().is_some_and(|number| number <= max),
                format!("a whole number from 0 to {max}, without quotes"),
            )
        }
        Some(Number::Long) => (text.parse::<Uint128>().is_ok(), "an amount in quotes".into()),
        Some(Number::Decimal) => {
            (text.parse::<Decimal>().is_ok(), "a number in quotes, with at most 18 decimals".into())
        }
        None if !words.is_empty() => {
            let tables = schema.field_names().into_iter().map(|name| format!("{{ {name} = ... }}"));
            let all: Vec<String> = words.iter().map(ToString::to_string).chain(tables).collect();
            (words.contains(&value), format!("one of {}", all.join(", ")))
        }
        None if types.contains("string") => (value.is_string(), "a text in quotes".into()),
        None if types.contains("boolean") => (value.is_boolean(), "true or false".into()),
        None if types.contains("array") => (value.is_array(), "a list".into()),
        None => (false, format!("a table of the fields {:?}", Vec::from_iter(schema.field_names()))),
    };
    (!fits).then_some(expected)
}

fn nearest<'a>(name: &str, candidates: impl Iterator<Item = &'a String>) -> Option<String> {
    let similarity = |candidate: &str| strsim::normalized_damerau_levenshtein(name, candidate);
    candidates.max_by(|a, b| similarity(a).total_cmp(&similarity(b))).cloned()
}
