//! Navigates the JSON schema of a message.

use std::collections::BTreeSet;

use serde_json::Value;

/// What one position of a message can hold.
pub(crate) struct Schema<'a> {
    root: &'a Value,
    /// Its schema, and all that this refers to or offers as alternatives.
    forms: Vec<&'a Value>,
}

/// How contracts encode a number.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Number {
    Integer,
    /// Digits in a string.
    Long,
    /// Digits and a point in a string.
    Decimal,
}

impl<'a> Schema<'a> {
    pub fn new(root: &'a Value) -> Self {
        Self { root, forms: forms(root, root) }
    }

    pub fn field(&self, name: &str) -> Option<Self> {
        self.all("properties").find_map(|fields| fields.get(name)).map(|schema| self.at(schema))
    }

    pub fn entry(&self, index: usize) -> Option<Self> {
        // A tuple has a schema for each entry.
        self.all("items").next().map(|items| self.at(items.get(index).unwrap_or(items)))
    }

    pub fn field_names(&self) -> BTreeSet<&'a String> {
        self.all("properties").filter_map(Value::as_object).flat_map(|fields| fields.keys()).collect()
    }

    /// The fields that a struct requires, or the first variant of an enum.
    pub fn required(&self) -> Vec<&'a str> {
        self.all("required")
            .find_map(Value::as_array)
            .into_iter()
            .flatten()
            .filter_map(Value::as_str)
            .collect()
    }

    pub fn min_entries(&self) -> usize {
        self.all("minItems").find_map(|count| count.as_u64()?.try_into().ok()).unwrap_or(0)
    }

    pub fn is_binary(&self) -> bool {
        self.all("$ref").filter_map(Value::as_str).any(|link| link.ends_with("Binary"))
    }

    /// The only strings that are valid, if there is such a list.
    pub fn words(&self) -> Vec<&'a Value> {
        self.all("enum").filter_map(Value::as_array).flatten().collect()
    }

    /// JSON types, such as `string`. Empty if anything is valid.
    pub fn types(&self) -> BTreeSet<&'a str> {
        let each = |types: &'a Value| types.as_array().map_or(std::slice::from_ref(types), Vec::as_slice);
        self.all("type").flat_map(each).filter_map(Value::as_str).collect()
    }

    pub fn number(&self) -> Option<Number> {
        let named = self.all("$ref").find_map(|link| match link.as_str()?.rsplit('/').next()? {
            "Uint64" | "Uint128" => Some(Number::Long),
            "Decimal" | "Decimal256" => Some(Number::Decimal),
            _ => None,
        });
        named.or(self.types().contains("integer").then_some(Number::Integer))
    }

    pub fn max_integer(&self) -> u64 {
        match self.all("format").find_map(Value::as_str) {
            Some("uint8") => u8::MAX.into(),
            Some("uint16") => u16::MAX.into(),
            Some("uint32") => u32::MAX.into(),
            _ => u64::MAX,
        }
    }

    fn at(&self, schema: &'a Value) -> Self {
        Self { root: self.root, forms: forms(self.root, schema) }
    }

    fn all(&self, key: &'static str) -> impl Iterator<Item = &'a Value> {
        self.forms.iter().filter_map(move |form| form.get(key))
    }
}

fn forms<'a>(root: &'a Value, schema: &'a Value) -> Vec<&'a Value> {
    let referred = schema.get("$ref").and_then(|link| root.pointer(link.as_str()?.strip_prefix('#')?));
    let listed = ["allOf", "anyOf", "oneOf"].into_iter().filter_map(|key| schema.get(key)?.as_array());
    listed.flatten().chain(referred).flat_map(|form| forms(root, form)).chain([schema]).collect()
}
