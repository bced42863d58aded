//! What a contract makes of an optional field that a message leaves out. The web app uses the same table.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::parameters::without_indexes;

/// For each contract, and `*` for all of them: the meaning of each path.
type Table = BTreeMap<&'static str, BTreeMap<&'static str, &'static str>>;

static TABLE: LazyLock<Table> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../mars-types/meanings/omitted.json")).unwrap_or_default()
});

pub fn meaning(contract: &str, path: &str) -> Option<&'static str> {
    let path = without_indexes(path);
    [contract, "*"].into_iter().find_map(|key| TABLE.get(key)?.get(path.as_str()).copied())
}

/// The contract's own optional fields in the object at `path`. Serializing a message can leave them out.
pub fn fields_in(contract: &str, path: &str) -> impl Iterator<Item = &'static str> + use<> {
    let path = without_indexes(path);
    let fields = TABLE.get(contract).into_iter().flat_map(BTreeMap::keys);
    fields
        // Serializing keeps this one, and the treasury's hook of the same name does not have it.
        .filter(|field| **field != "claim_basket.amount")
        .filter_map(|field| field.rsplit_once('.'))
        .filter(move |(parent, _)| *parent == path)
        .map(|(_, name)| name)
}

/// Whether a text could pass for an omitted field.
pub fn is_meaning(text: &str) -> bool {
    TABLE.values().flat_map(BTreeMap::values).any(|meaning| *meaning == text)
}
