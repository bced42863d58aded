//! Expands `${NAME}` placeholders in deployment and proposal files.

use serde_json::Value;

use crate::{Error, Result};

/// Replaces every `${NAME}` in `text` with the address of NAME.
pub fn substitute(text: &str, resolve: &dyn Fn(&str) -> Result<String>) -> Result<String> {
    let mut result = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("${") {
        let (name, tail) =
            after.split_once('}').ok_or_else(|| Error::Config(format!("{text:?}: ${{ without }}")))?;
        result.push_str(before);
        result.push_str(&resolve(name)?);
        rest = tail;
    }
    result.push_str(rest);
    Ok(result)
}

/// Replaces every `${NAME}` in all strings of `value` with the address of NAME.
pub fn substitute_all(value: &Value, resolve: &dyn Fn(&str) -> Result<String>) -> Result<Value> {
    map_strings(value, &|text| Ok(substitute(text, resolve)?.into()))
}

/// Replaces all strings of `value`.
pub fn map_strings(value: &Value, replace: &dyn Fn(&str) -> Result<Value>) -> Result<Value> {
    Ok(match value {
        Value::String(text) => replace(text)?,
        Value::Array(list) => {
            Value::Array(list.iter().map(|item| map_strings(item, replace)).collect::<Result<_>>()?)
        }
        Value::Object(map) => Value::Object(
            map.iter().map(|(k, v)| Ok((k.clone(), map_strings(v, replace)?))).collect::<Result<_>>()?,
        ),
        other => other.clone(),
    })
}
