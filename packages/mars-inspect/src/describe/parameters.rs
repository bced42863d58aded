//! Labels and effects of the parameters that voters can change. The web app and the manual use the same table,
//! and `app/tools/parameters.mjs` checks it against the schemas.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde::Deserialize;

use super::text::indented;

#[derive(Debug, Deserialize)]
pub struct Parameter {
    /// Suffixes of the paths where the parameter occurs.
    fields: Vec<String>,
    pub label: String,
    pub effect: String,
}

/// The parameters of each contract, and under `*` those that contracts share.
static TABLE: LazyLock<BTreeMap<String, Vec<Parameter>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../mars-types/meanings/parameters.json")).unwrap_or_default()
});

impl Parameter {
    /// The parameter at a path like `update_params.params.levels.0.factor` or `config.guardian.sunset`.
    pub fn find(contract: &str, path: &str) -> Option<&'static Self> {
        let path = format!(".{}", without_indexes(path));
        [contract, "*"]
            .into_iter()
            .filter_map(|key| TABLE.get(key))
            .flatten()
            .find(|parameter| parameter.fields.iter().any(|suffix| path.ends_with(&format!(".{suffix}"))))
    }

    /// Whether the contract accepts it only because stored proposals have it.
    pub fn is_unused(&self) -> bool {
        self.label.ends_with("(unused)")
    }

    /// The label with the field name, like `Minimum bonus (least)`.
    pub fn title(&self, field: &str) -> String {
        format!("{} ({field})", self.label)
    }

    /// The title and the value, if given, followed by the effect on indented lines.
    pub fn explain(&self, field: &str, value: Option<&str>) -> String {
        let value = value.map(|value| format!(": {value}")).unwrap_or_default();
        format!("{}{value}\n{}", self.title(field), indented(&self.effect, "  "))
    }
}

/// Turns `levels.0.factor` into `levels.factor`.
pub(super) fn without_indexes(path: &str) -> String {
    path.split('.').filter(|name| name.parse::<usize>().is_err()).collect::<Vec<_>>().join(".")
}
