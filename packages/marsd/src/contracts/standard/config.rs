//! Shows a contract's configuration.

use serde_json::Value;

use crate::context::Context;
use crate::describe::parameters::Parameter;
use crate::describe::text::indented;
use crate::describe::values::{NONE, leaves};
use crate::output::Output;
use crate::output::table::fields;

/// A table of the fields that have a value, followed by the effect of each parameter.
pub fn config(context: &Context, contract: &str, response: Value) -> Output {
    let mut rows: Vec<(String, String)> = Vec::new();
    let mut effects: Vec<String> = Vec::new();
    for (path, value) in leaves(context, contract, &response).into_iter().filter(|(_, value)| value != NONE) {
        let Some(parameter) = Parameter::find(contract, &format!("config.{path}")) else {
            rows.push((path, value));
            continue;
        };
        rows.push((parameter.title(&path), value));
        let effect = format!("\n{}\n{}", parameter.label, indented(&parameter.effect, "  "));
        if !effects.contains(&effect) {
            effects.push(effect);
        }
    }
    Output::new(response, format!("{}{}", fields(rows), effects.concat()))
}
