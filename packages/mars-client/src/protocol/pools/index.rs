//! Reads two maps of the swap contract's storage, which are the same in every release. Its query `pool_of` would take
//! a request for every ordered list of up to four assets, and no query lists only the paused pools.

use std::collections::BTreeSet;

use crate::Result;
use crate::chain::{Chain, storage};

/// Pool ids by keys like `constant_product|cw20:ADDRESS|native:DENOM`. A map's name follows its length.
pub const POOL_OF: &str = "\0\x07pool_of";
/// The switches that have ever been paused, by keys like `swap:3`.
const SWITCHES: &str = "\0\x08switches";
const ENTRIES: u64 = 20;
const COIN: &str = "native:";

/// The ids of the stable pools, and of those between coins and these tokens.
pub async fn pools_of(chain: &Chain, swap: &str, tokens: &BTreeSet<String>) -> Result<BTreeSet<u32>> {
    let entries = scan(chain, swap, POOL_OF, |key| next_key(key, tokens)).await?;
    Ok(entries.iter().filter_map(|(_, id)| serde_json::from_slice(id).ok()).collect())
}

pub async fn ever_paused(chain: &Chain, swap: &str) -> Result<BTreeSet<u32>> {
    let entries = scan(chain, swap, SWITCHES, |key| Some(key.into())).await?;
    Ok(entries.iter().filter_map(|(key, _)| key.split_once(':')?.1.parse().ok()).collect())
}

/// `key` itself if its pool is wanted, or else the next key at which a wanted pool can be.
pub fn next_key(key: &str, tokens: &BTreeSet<String>) -> Option<String> {
    let tokens = || tokens.iter().map(String::as_str);
    let coin = key.split('|').nth(1).filter(|base| base.starts_with(COIN));
    let mut wanted = vec!["stable|".to_string()];
    for base in tokens().chain(coin) {
        wanted.extend(tokens().chain([COIN]).map(|quote| format!("constant_product|{base}|{quote}")));
    }
    if wanted.iter().any(|prefix| key.starts_with(prefix)) {
        return Some(key.into());
    }
    wanted.into_iter().chain([format!("constant_product|{COIN}")]).filter(|next| next.as_str() > key).min()
}

/// [`storage::scan`] within one map, whose keys are text.
async fn scan(
    chain: &Chain,
    contract: &str,
    map: &str,
    seek: impl Fn(&str) -> Option<String>,
) -> Result<Vec<(String, Vec<u8>)>> {
    let within = |key: &[u8]| Some(str::from_utf8(key).ok()?.strip_prefix(map)?.to_string());
    let in_map = |key: &[u8]| {
        let next = if key.is_empty() { seek("") } else { seek(&within(key)?) };
        Some(format!("{map}{}", next?).into_bytes())
    };
    let models = storage::scan(chain, contract, ENTRIES, in_map, drop).await?;
    Ok(models.into_iter().filter_map(|model| Some((within(&model.key)?, model.value))).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        let tokens = ["cw20:c", "cw20:m"].map(String::from).into();
        for case in cases("pools", "keys") {
            assert_eq!(next_key(&field::<String>(&case, "key"), &tokens).as_deref(), case["next"].as_str());
        }
    }
}
