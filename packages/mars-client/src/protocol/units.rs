//! The units of the numbers in messages and configurations, from a table that the web app uses too.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use mars_types::AssetUnchecked;
use serde::Deserialize;
use serde_json::Value;

/// For each contract, and `*` for all of them: the suffixes of the paths that have each unit.
type Table = BTreeMap<&'static str, BTreeMap<&'static str, Vec<&'static str>>>;

static TABLE: LazyLock<Table> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../mars-types/meanings/units.json")).unwrap_or_default()
});

/// The unit of the field at a path like `update_params.params.levels.0.factor`. The longest suffix decides, and
/// among equal ones the contract's own.
pub fn unit(contract: &str, path: &str) -> Option<&'static str> {
    let names: Vec<&str> = path.split('.').filter(|name| name.parse::<usize>().is_err()).collect();
    let units = ["*", contract].into_iter().filter_map(|key| TABLE.get(key)).flatten();
    let endings = units.flat_map(|(unit, endings)| endings.iter().map(move |ending| (*unit, *ending)));
    let fitting = endings.filter(|(_, ending)| names.ends_with(&ending.split('.').collect::<Vec<_>>()));
    fitting.max_by_key(|(_, ending)| ending.len()).map(|(unit, _)| unit)
}

/// The asset of an amount, if another field of its `parent` gives it: the one that a unit like `of:asset` names, or
/// else a swap's route, by its last hop.
pub fn asset_beside(unit: &str, parent: &Value) -> Option<AssetUnchecked> {
    let asset = match unit.strip_prefix("of:") {
        Some(sibling) => parent.get(sibling)?,
        None => parent.get("route")?.as_array()?.last()?.get("ask")?,
    };
    asset.as_str().map(AssetUnchecked::cw20).or_else(|| AssetUnchecked::deserialize(asset).ok())
}
