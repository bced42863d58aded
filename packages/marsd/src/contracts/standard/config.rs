//! Shows a contract's configuration.

use mars_inspect::describe::parameters::Parameter;
use mars_inspect::describe::text::indented;
use mars_inspect::describe::values::{NONE, leaves};
use serde_json::Value;

use crate::context::Context;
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_configuration_has_labels_but_its_json_does_not() {
        let response = json!({"params": {"levels": [{"line": 9_000}, {"line": 8_000}]}});
        let output = config(&Context::for_tests(), "fixed-income", response.clone());
        assert_eq!(output.json(), &response);
        let text = output.text();
        assert!(text.contains("(params.levels.1.line)"), "{text}");
        assert_eq!(text.matches("Liquidation threshold\n  Anyone can liquidate").count(), 1, "{text}");
    }
}
