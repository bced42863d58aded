//! The unit and the hint of each error code, from the table that `mars-sdk` and the web app use too.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use mars_types::{Contract, Refusal, RefusalCode};
use serde::Deserialize;

/// What the numbers in a refusal are. docs/reference/meanings.md describes each.
#[derive(Debug, Default, Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    Usd,
    Usdm,
    Xms,
    Token,
    Paid,
    Received,
    Input,
    Bps,
    Duration,
    Time,
    Day,
    Number,
    #[default]
    Text,
}

#[derive(Deserialize)]
struct Entry {
    unit: Option<Unit>,
    hint: Option<String>,
    /// The unit if the message contains this text.
    #[serde(default)]
    unit_if: BTreeMap<String, Unit>,
    /// The hint at this limit. At 0, for example, a smaller amount does not help.
    #[serde(default)]
    hint_at: BTreeMap<String, String>,
    #[serde(default, rename = "in")]
    by_contract: BTreeMap<String, Entry>,
}

static TABLE: LazyLock<BTreeMap<RefusalCode, Entry>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../mars-types/meanings/errors.json")).unwrap_or_default()
});

/// The contract's own entry, followed by the general one.
fn entries(code: RefusalCode, contract: Option<Contract>) -> impl Iterator<Item = &'static Entry> {
    let general = TABLE.get(&code);
    general.and_then(|entry| entry.by_contract.get(contract?.info().key)).into_iter().chain(general)
}

pub fn unit(refusal: &Refusal, contract: Option<Contract>) -> Unit {
    let entries = || entries(refusal.code, contract);
    let named = entries().flat_map(|entry| &entry.unit_if).find(|(text, _)| refusal.message.contains(*text));
    named.map(|(_, unit)| *unit).or_else(|| entries().find_map(|entry| entry.unit)).unwrap_or_default()
}

pub fn hint(refusal: &Refusal, contract: Option<Contract>) -> Option<&'static str> {
    let entries = || entries(refusal.code, contract);
    let at_limit = entries().find_map(|entry| entry.hint_at.get(&refusal.limit));
    at_limit.or_else(|| entries().find_map(|entry| entry.hint.as_ref())).map(String::as_str)
}
