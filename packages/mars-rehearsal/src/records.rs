//! Reads the keys of a contract's storage, which name its maps and the records in them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use mars_client::proto::cosmwasm::wasm::v1::Model;
use mars_client::protocol::decode::Example;
use mars_node::address;
use mars_node::dev::{Action, Step};
use mars_types::Asset;
use serde::de::IgnoredAny;

/// Of each map, this many pools, maturities or the like are tried, each with this many accounts.
const MAX_SUBJECTS: usize = 8;
const MAX_ACCOUNTS: usize = 3;

/// Every part of a map's key but the last follows its length.
fn split(key: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = key.split_first_chunk()?;
    rest.split_at_checked(u16::from_be_bytes(*length).into()).filter(|(part, _)| !part.is_empty())
}

/// The name of the map or the single item that has this key.
fn name(key: &[u8]) -> String {
    String::from_utf8_lossy(split(key).map_or(key, |(map, _)| map)).into()
}

pub fn is_in_map(key: &[u8]) -> bool {
    split(key).is_some()
}

/// The last key under each name.
pub fn samples(state: &[Model]) -> BTreeMap<String, &[u8]> {
    state.iter().map(|entry| (name(&entry.key), entry.key.as_slice())).collect()
}

/// Sorts records by size. A holder's record begins with its amount, in postcard or in JSON, where a longer number is a
/// larger one.
fn digits(value: &[u8]) -> usize {
    match serde_json::from_slice::<IgnoredAny>(value) {
        Ok(_) => value
            .iter()
            .skip_while(|byte| !byte.is_ascii_digit())
            .take_while(|byte| byte.is_ascii_digit())
            .count(),
        // A byte of postcard has about two digits, and its top bit says that more follow.
        Err(_) => 2 * (1 + value.iter().take_while(|byte| **byte >= 0x80).count()),
    }
}

/// An example for the largest records of each map, since dust could earn nothing either way. A record without an account keeps that of `plain`.
pub fn holders(
    state: &[Model],
    plain: &Example,
    prefix: &str,
    is_user: impl Fn(&str) -> bool,
) -> BTreeSet<Example> {
    let mut maps = BTreeMap::<String, BTreeMap<_, BTreeSet<String>>>::new();
    let mut records = Vec::from_iter(state.iter().rev());
    records.sort_by_cached_key(|record| Reverse(digits(&record.value)));
    for Model { key, .. } in records {
        let Example { account, asset, number, text } = example(key, plain, prefix);
        let (subjects, subject) = (maps.entry(name(key)).or_default(), (asset, number, text));
        if is_user(&account) && (subjects.len() < MAX_SUBJECTS || subjects.contains_key(&subject)) {
            let accounts = subjects.entry(subject).or_default();
            if accounts.len() < MAX_ACCOUNTS {
                accounts.insert(account);
            }
        }
    }
    let examples = maps.into_values().flatten().flat_map(|((asset, number, text), accounts)| {
        accounts.into_iter().map(move |account| Example {
            account,
            asset: asset.clone(),
            number,
            text: text.clone(),
        })
    });
    examples.collect()
}

/// The names under which a contract looked for records in these steps.
pub fn read_in(steps: &[Step], contract: &str) -> BTreeSet<String> {
    let (mut names, mut running) = (BTreeSet::new(), Vec::<(u32, &str)>::new());
    for Step { depth, action, .. } in steps {
        running.retain(|(since, _)| since < depth);
        match action {
            Action::Call { contract, .. } => running.push((*depth, contract)),
            Action::Read { key, .. } | Action::Scan { start: Some(key), .. }
                if running.last().is_some_and(|(_, reader)| *reader == contract) =>
            {
                names.extend(hex::decode(key).map(|key| name(&key)));
            }
            _ => {}
        }
    }
    names
}

/// Puts the parts of a key in place of the values of `plain`. `prefix` is that of the chain's addresses.
pub fn example(key: &[u8], plain: &Example, prefix: &str) -> Example {
    let (mut example, mut numbers) = (plain.clone(), vec![]);
    let mut rest = split(key).map(|(_, rest)| rest).unwrap_or_default();
    while !rest.is_empty() {
        let (part, after) = split(rest).unwrap_or((rest, &[]));
        match str::from_utf8(part).ok().filter(|text| !text.contains(char::is_control)) {
            Some(text) if address::decode(prefix, text).is_ok() => example.account = text.into(),
            Some(text) => match Asset::from_key(text) {
                Ok(asset) => example.asset = asset.into(),
                Err(_) => example.text = text.into(),
            },
            None => numbers.push(part.iter().fold(0, |number, byte| number << 8 | u64::from(*byte))),
        }
        rest = after;
    }
    // The first number names the record, such as a pool or a maturity.
    Example { number: numbers.first().copied().unwrap_or(plain.number), ..example }
}
