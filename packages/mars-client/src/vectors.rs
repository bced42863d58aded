//! Reads `tests/vectors`, which the TypeScript package must pass too.

use serde::de::DeserializeOwned;
use serde_json::Value;

pub fn cases(file: &str, section: &str) -> Vec<Value> {
    let path = format!("{}/../../tests/vectors/{file}.json", env!("CARGO_MANIFEST_DIR"));
    field(&serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap(), section)
}

pub fn field<T: DeserializeOwned>(case: &Value, name: &str) -> T {
    serde_json::from_value(case[name].clone()).unwrap_or_else(|error| panic!("{name} of {case}: {error}"))
}
