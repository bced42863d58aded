//! Partial parameter updates for any contract.

use std::collections::BTreeMap;
use std::fmt;

use cosmwasm_schema::schemars::JsonSchema;
use cosmwasm_schema::schemars::r#gen::SchemaGenerator;
use cosmwasm_schema::schemars::schema::{Schema, SchemaObject};
use serde::de::{Error, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use crate::refusal::InvalidInput;

/// A parameter or a group of parameters, in the JSON of a contract's `config` response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum ParamValue {
    Number(u64),
    /// An amount or a decimal.
    Text(String),
    List(Vec<Self>),
    Group(BTreeMap<String, Self>),
}

impl ParamValue {
    /// Applies `patch` to these parameters. Groups are merged and lists are replaced.
    ///
    /// # Errors
    /// If `patch` names a parameter that does not exist.
    pub fn patched(self, patch: Self) -> Result<Self, InvalidInput> {
        match (self, patch) {
            (Self::Group(mut group), Self::Group(patch)) => {
                for (name, value) in patch {
                    let unknown = || InvalidInput::new("parameter", &name, "a parameter of the contract");
                    let current = group.remove(&name).ok_or_else(unknown)?;
                    group.insert(name, current.patched(value)?);
                }
                Ok(Self::Group(group))
            }
            (_, value) => Ok(value),
        }
    }
}

// Implemented manually to reject duplicate keys, which a derived implementation would silently
// drop.
impl<'de> Deserialize<'de> for ParamValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ParamVisitor)
    }
}

struct ParamVisitor;

impl<'de> Visitor<'de> for ParamVisitor {
    type Value = ParamValue;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a whole number, a string, a list or a group of parameters")
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<ParamValue, E> {
        Ok(ParamValue::Number(number))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<ParamValue, E> {
        Ok(ParamValue::Text(text.into()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut entries: A) -> Result<ParamValue, A::Error> {
        let mut list = Vec::new();
        while let Some(entry) = entries.next_element()? {
            list.push(entry);
        }
        Ok(ParamValue::List(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<ParamValue, A::Error> {
        let mut group = BTreeMap::new();
        while let Some((name, value)) = entries.next_entry()? {
            if group.insert(name, value).is_some() {
                return Err(A::Error::custom("duplicate parameter"));
            }
        }
        Ok(ParamValue::Group(group))
    }
}

/// The schema accepts any JSON value, because each contract has different parameters.
impl JsonSchema for ParamValue {
    fn schema_name() -> String {
        "ParamValue".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        // ts-codegen cannot read the schema `true`.
        let mut schema = SchemaObject::default();
        schema.metadata().description = Some("Any JSON value.".into());
        schema.into()
    }
}
