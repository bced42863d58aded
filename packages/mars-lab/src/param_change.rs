//! Treasury parameters to try, from a file or a proposal.

use std::fs;
use std::path::Path;

use serde_json::{Map, Value};

use crate::chain::{LiveChain, fields};
use crate::error::Error;

#[derive(Default)]
pub struct ParamChange {
    /// Parameters in force if they differ from the defaults.
    pub before: Map<String, Value>,
    pub change: Map<String, Value>,
}

impl ParamChange {
    /// Reads TOML or JSON with parameters, or with a message or proposal that sets them.
    ///
    /// # Errors
    /// If the file contains neither.
    pub fn load(path: &Path) -> Result<Self, Error> {
        let text = fs::read_to_string(path).map_err(|error| Error::File { path: path.into(), error })?;
        let invalid = |reason: String| Error::ParamChange { path: path.into(), reason };
        let json = path.extension().is_some_and(|extension| extension == "json");
        let document: Value = if json {
            serde_json::from_str(&text).map_err(|error| invalid(error.to_string()))?
        } else {
            toml::from_str(&text).map_err(|error| invalid(error.to_string()))?
        };
        let change = updated_params(&document).unwrap_or(&document).as_object().cloned();
        let change = change.ok_or_else(|| invalid("it is not a table of parameters".into()))?;
        Ok(Self { change, ..Self::default() })
    }

    /// The change that a proposal on a live chain would make.
    ///
    /// # Errors
    /// If the proposal does not change the parameters, or `marsd` fails.
    pub fn proposed(chain: &LiveChain, proposal: u64) -> Result<Self, Error> {
        let proposed = chain.proposed(proposal)?;
        let Some(Value::Object(change)) = proposed else {
            return Err(Error::NoParameters { proposal });
        };
        Ok(Self { before: fields(&chain.params()?), change })
    }
}

/// The parameters of the first `update_params` or `patch_params` in a document.
fn updated_params(document: &Value) -> Option<&Value> {
    match document {
        Value::Object(fields) => match fields.get("update_params").or(fields.get("patch_params")) {
            Some(update) => update.get("params"),
            None => fields.values().find_map(updated_params),
        },
        Value::Array(list) => list.iter().find_map(updated_params),
        _ => None,
    }
}
