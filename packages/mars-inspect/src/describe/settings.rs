//! Finds the values that a message replaces, by a table that the web app uses too.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde::Deserialize;
use serde_json::{Value, json};

use super::omitted;

/// Where the current values are for one part of a message.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Setting {
    /// `$name` stands for that field of the message.
    pub query: Value,
    /// A list in the response, and the fields that identify an entry, each with its path there.
    pub list: Option<String>,
    pub keys: BTreeMap<String, String>,
    /// The fields that are set, each with its path in the response or in that entry.
    pub fields: BTreeMap<String, String>,
    /// If a field is a list: the parts of its entries that are settings.
    only: Vec<String>,
    /// The part that identifies an entry of that list. Without one, entries are compared by position.
    identity: Option<String>,
    /// A list of addresses in the response, which the message edits with `remove` and `add`.
    pub members: Option<String>,
    /// The change takes effect later, so the next message still finds the old values.
    deferred: bool,
}

/// For each contract, and `*` for all of them: the setting at each path of a message.
static TABLE: LazyLock<BTreeMap<String, BTreeMap<String, Setting>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../mars-types/meanings/settings.json")).unwrap_or_default()
});

pub fn of(contract: &str) -> impl Iterator<Item = (&'static String, &'static Setting)> {
    [contract, "*"].into_iter().filter_map(|key| TABLE.get(key)).flatten()
}

/// A contract's address, and a query as JSON.
pub type Query = (String, String);
/// `None` if the query failed.
pub type Responses = BTreeMap<Query, Option<Value>>;

/// What a call replaces.
#[derive(Debug, Default)]
pub struct Replaced {
    /// The call, with the old values in place of the new ones.
    pub before: Value,
    /// The paths of those values, and of the settings whose old value cannot be read.
    pub known: Vec<String>,
    pub unknown: Vec<String>,
    /// What has to be queried first.
    pub missing: Vec<Query>,
}

impl Replaced {
    /// Also applies the call to the responses. A call that edits members gets a field with the resulting list.
    pub fn find(contract: &str, address: &str, call: &mut Value, responses: &mut Responses) -> Self {
        let mut found = Self { before: call.clone(), ..Self::default() };
        for (path, setting) in of(contract) {
            for (path, part) in parts(call, path) {
                let query = (address.to_string(), filled(&setting.query, &part).to_string());
                let Some(response) = responses.get_mut(&query) else {
                    found.missing.push(query);
                    continue;
                };
                let mut current = response.as_mut().and_then(|response| setting.entry(response, &part));
                let members = setting.members.iter().map(|name| (name, name));
                for (field, source) in setting.fields.iter().chain(members) {
                    let path = format!("{path}.{field}");
                    let mut new = at(&part, field).clone();
                    if new.is_null() && omitted::meaning(contract, &path) == Some("unchanged") {
                        continue;
                    }
                    let Some(current) = current.as_deref_mut() else {
                        found.unknown.push(path);
                        continue;
                    };
                    let mut old = setting.aligned(setting.without_statistics(at(current, source)), &new);
                    if setting.members.is_some() {
                        old = addresses(&old).collect();
                        new = edited(&old, &part);
                        put(call, &path, new.clone());
                    }
                    if !setting.deferred {
                        put(current, source, new);
                    }
                    put(&mut found.before, &path, old);
                    found.known.push(path);
                }
            }
        }
        found
    }
}

impl Setting {
    /// The part of the response that is about this part of a message. A missing entry is added.
    fn entry<'a>(&self, response: &'a mut Value, part: &Value) -> Option<&'a mut Value> {
        let Some(list) = &self.list else { return Some(response) };
        let list = response.get_mut(list)?.as_array_mut()?;
        let matches =
            |entry: &Value| self.keys.iter().all(|(field, path)| at(entry, path) == at(part, field));
        if !list.iter().any(matches) {
            let mut entry = Value::Null;
            self.keys.iter().for_each(|(field, path)| put(&mut entry, path, at(part, field).clone()));
            list.push(entry);
        }
        list.iter_mut().find(|entry| matches(entry))
    }

    fn without_statistics(&self, value: &Value) -> Value {
        let settings = |entry| Value::from_iter(self.only.iter().map(|name| (name, at(entry, name).clone())));
        match value.as_array() {
            Some(list) if !self.only.is_empty() => list.iter().map(settings).collect(),
            _ => value.clone(),
        }
    }

    /// Puts each old entry at the place of the new one with its identity, and those that are dropped at the end.
    fn aligned(&self, old: Value, new: &Value) -> Value {
        let (Some(identity), Some(entries), Some(new)) = (&self.identity, old.as_array(), new.as_array())
        else {
            return old;
        };
        let key = |entry: &Value| at(entry, identity).to_string();
        let mut rest: BTreeMap<_, _> = entries.iter().map(|entry| (key(entry), entry.clone())).collect();
        let kept = Vec::from_iter(new.iter().map(|entry| rest.remove(&key(entry)).unwrap_or_default()));
        kept.into_iter().chain(rest.into_values()).collect()
    }
}

/// The object at `path`, or each entry of the list there.
fn parts(call: &Value, path: &str) -> Vec<(String, Value)> {
    match at(call, path) {
        Value::Null => Vec::new(),
        Value::Array(list) => (0u64..).map(|index| format!("{path}.{index}")).zip(list.clone()).collect(),
        part => vec![(path.into(), part.clone())],
    }
}

fn filled(query: &Value, part: &Value) -> Value {
    match (query, query.as_str().and_then(|text| text.strip_prefix('$'))) {
        (Value::Object(fields), _) => {
            fields.iter().map(|(name, value)| (name, filled(value, part))).collect()
        }
        (_, Some(field)) => at(part, field).clone(),
        (other, None) => other.clone(),
    }
}

fn addresses(members: &Value) -> impl Iterator<Item = Value> {
    members.as_array().into_iter().flatten().map(|member| member.get("address").unwrap_or(member).clone())
}

fn edited(members: &Value, part: &Value) -> Value {
    let stays = |member: &Value| addresses(at(part, "remove")).all(|removed| removed != *member);
    addresses(members).filter(stays).chain(addresses(at(part, "add"))).collect()
}

/// The value at a path like `limits.asset_caps.0.cap`, or null.
pub fn at<'a>(value: &'a Value, path: &str) -> &'a Value {
    value.pointer(&format!("/{}", path.replace('.', "/"))).unwrap_or(&Value::Null)
}

/// Sets the value at a path, and creates the objects that lead to it.
fn put(root: &mut Value, path: &str, value: Value) {
    let place = path.split('.').try_fold(root, |parent, name| {
        if parent.is_null() {
            *parent = json!({});
        }
        match parent {
            Value::Array(list) => list.get_mut(name.parse::<usize>().ok()?),
            other => Some(other.as_object_mut()?.entry(name).or_insert(Value::Null)),
        }
    });
    if let Some(place) = place {
        *place = value;
    }
}

/// Applies a patch, which replaces lists as a whole.
pub fn merge(params: &mut Value, patch: &Value) {
    match (params, patch) {
        (Value::Object(group), Value::Object(patch)) => {
            patch.iter().for_each(|(name, value)| merge(group.entry(name).or_insert(Value::Null), value));
        }
        (value, patch) => *value = patch.clone(),
    }
}
