//! Reads messages as the protocol's contracts do: with their parser, into their types.

mod examples;
mod mistakes;
mod readers;
pub(crate) mod schema;

use cosmwasm_schema::schemars::JsonSchema;
use mars_types::{Contract, governance};
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

pub use examples::Example;
use mistakes::Mistakes;
pub use mistakes::UnknownField;
use readers::{Reader, schema_of};

use crate::io::json;

/// A message as the contract would parse it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Decoded {
    /// The parsed message, or the decoding error.
    pub message: Result<Value, String>,
    pub unknown: Vec<UnknownField>,
    /// An irregularity in the JSON, such as a duplicate field. Contracts tolerate these inside ignored
    /// fields, so `unknown` may then be incomplete.
    pub irregular: Option<json::JsonError>,
}

impl Decoded {
    fn failed(reason: impl ToString) -> Self {
        Self { message: Err(reason.to_string()), unknown: Vec::new(), irregular: None }
    }

    fn new(reader: &Reader, written: &Value, read: Result<Value, String>) -> Self {
        let Mistakes { unknown, mistyped } = match read.as_ref() == Ok(written) {
            true => Mistakes::default(),
            false => Mistakes::find(&(reader.schema)(), written),
        };
        Self { message: read.map_err(|reason| mistyped.unwrap_or(reason)), unknown, irregular: None }
    }
}

/// The ways in which a contract gets a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    Execute,
    /// With cw20 tokens.
    Hook,
    /// As the `params` of the DAO's `patch_params`.
    Params,
}

impl Form {
    /// Null if the contract has no such message.
    pub(crate) fn schema(self, contract: Contract) -> Value {
        let reader = match self {
            Self::Execute => Some(readers::execute(contract)),
            Self::Hook => readers::hook(contract),
            Self::Params => readers::params(contract).map(|(reader, _)| reader),
        };
        reader.map(|reader| (reader.schema)()).unwrap_or_default()
    }
}

/// Decodes a message that executes a contract.
pub fn execute(contract: Contract, message: &[u8]) -> Decoded {
    decode(&readers::execute(contract), message)
}

/// Decodes the message that a contract receives with cw20 tokens.
pub fn hook(contract: Contract, message: &[u8]) -> Decoded {
    match readers::hook(contract) {
        Some(reader) => decode(&reader, message),
        None => Decoded::failed("the contract has no cw20 receive hook"),
    }
}

/// Decodes the `params` of the DAO's `patch_params` as some of this contract's parameters.
pub fn patch(contract: Contract, params: &Value) -> Decoded {
    let Some((reader, defaults)) = readers::params(contract) else {
        return Decoded::failed("the contract has no parameters");
    };
    // The contract reads only complete parameters, so the defaults stand in for those that the patch does not name.
    let all = patched(&defaults, params).map_err(|error| error.to_string());
    let all = all.and_then(|all| (reader.parse)(all.to_string().as_bytes()));
    Decoded::new(&reader, params, all.map(|all| named_by(params, all)))
}

/// Deserializes a type of the contracts, but rejects the fields that a contract would ignore.
///
/// # Errors
/// If there is such a field, or the value is not a `T`.
pub fn strictly<'de, T: DeserializeOwned + JsonSchema, D: Deserializer<'de>>(from: D) -> Result<T, D::Error> {
    let value = Value::deserialize(from)?;
    match Mistakes::find(&schema_of::<T>(), &value).unknown.first() {
        Some(field) => Err(D::Error::custom(field)),
        None => serde_json::from_value(value).map_err(D::Error::custom),
    }
}

/// The parameters after applying the DAO's `patch_params`.
pub(crate) fn patched(params: &impl Serialize, patch: &Value) -> serde_json::Result<Value> {
    let params: governance::ParamValue = serde_json::from_value(serde_json::to_value(params)?)?;
    let patch = governance::ParamValue::deserialize(patch)?;
    serde_json::to_value(params.patched(patch).map_err(serde_json::Error::custom)?)
}

fn decode(reader: &Reader, message: &[u8]) -> Decoded {
    let irregular = json::parse::<Value>(&String::from_utf8_lossy(message)).err();
    let written: Value = serde_json::from_slice(message).unwrap_or_default();
    Decoded { irregular, ..Decoded::new(reader, &written, (reader.parse)(message)) }
}

fn named_by(patch: &Value, params: Value) -> Value {
    let Value::Object(group) = params else { return params };
    let named = |(name, value): (String, Value)| patch.get(&name).map(|patch| (name, named_by(patch, value)));
    Value::Object(group.into_iter().filter_map(named).collect())
}
