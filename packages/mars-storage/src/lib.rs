//! Storage items in a compact binary format.
//!
//! Chains charge 30 gas per byte written. A record in postcard is about a third as long as in JSON,
//! which repeats field names and spells out numbers. The format is not self-describing, so adding a
//! field requires a migration. Use it for records that most calls write, and JSON
//! (`cw_storage_plus`) for everything else. Keys are encoded as in `cw_storage_plus`.
//!
//! Numbers are plain `u64` and `u128`, because `Uint128` would be written as text.

use std::marker::PhantomData;

use cosmwasm_std::{Addr, Order, QuerierWrapper, StdError, StdResult, Storage};
use cw_storage_plus::{Bound, KeyDeserialize, Map, PrimaryKey};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A single postcard-encoded storage item.
pub struct PackedItem<T> {
    key: &'static str,
    record: PhantomData<T>,
}

impl<T: Serialize + DeserializeOwned> PackedItem<T> {
    pub const fn new(key: &'static str) -> Self {
        Self { key, record: PhantomData }
    }

    /// Loads the record. Fails if it is missing or cannot be decoded.
    pub fn load(&self, storage: &dyn Storage) -> StdResult<T> {
        let bytes = storage.get(self.key.as_bytes()).ok_or_else(|| StdError::not_found(self.key))?;
        unpack(self.key, &bytes)
    }

    /// Like [`PackedItem::load`], but also accepts the `Legacy` layout, which lacks the newer
    /// trailing fields.
    pub fn load_since<Legacy>(&self, storage: &dyn Storage) -> StdResult<T>
    where
        Legacy: DeserializeOwned + Into<T>,
    {
        let bytes = storage.get(self.key.as_bytes()).ok_or_else(|| StdError::not_found(self.key))?;
        unpack_with_fallback::<T, Legacy>(self.key, &bytes)
    }

    pub fn save(&self, storage: &mut dyn Storage, record: &T) -> StdResult<()> {
        storage.set(self.key.as_bytes(), &pack(self.key, record)?);
        Ok(())
    }
}

/// A map from keys to records, ordered by key.
pub struct PackedMap<K, T> {
    keys: Map<K, ()>,
    name: &'static str,
    record: PhantomData<T>,
}

impl<'a, K: PrimaryKey<'a>, T: Serialize + DeserializeOwned> PackedMap<K, T> {
    pub const fn new(name: &'static str) -> Self {
        Self { keys: Map::new(name), name, record: PhantomData }
    }

    /// Loads the record, if present. Fails if it cannot be decoded.
    pub fn may_load(&self, storage: &dyn Storage, key: K) -> StdResult<Option<T>> {
        storage.get(&self.keys.key(key)).map(|bytes| unpack(self.name, &bytes)).transpose()
    }

    /// Like [`PackedMap::may_load`], but also accepts the `Legacy` layout, which lacks the newer
    /// trailing fields.
    pub fn may_load_since<Legacy>(&self, storage: &dyn Storage, key: K) -> StdResult<Option<T>>
    where
        Legacy: DeserializeOwned + Into<T>,
    {
        let bytes = storage.get(&self.keys.key(key));
        bytes.map(|bytes| unpack_with_fallback::<T, Legacy>(self.name, &bytes)).transpose()
    }

    pub fn save(&self, storage: &mut dyn Storage, key: K, record: &T) -> StdResult<()> {
        storage.set(&self.keys.key(key), &pack(self.name, record)?);
        Ok(())
    }

    pub fn has(&self, storage: &dyn Storage, key: K) -> bool {
        storage.get(&self.keys.key(key)).is_some()
    }

    pub fn remove(&self, storage: &mut dyn Storage, key: K) {
        storage.remove(&self.keys.key(key));
    }

    /// Up to `limit` keys after `after`, in ascending order.
    pub fn keys_after<'c>(
        &self,
        storage: &'c dyn Storage,
        after: Option<K>,
        limit: usize,
    ) -> StdResult<Vec<K::Output>>
    where
        K: KeyDeserialize,
        K::Output: 'static,
        T: 'c,
    {
        let after = after.map(Bound::exclusive);
        self.keys.keys(storage, after, None, Order::Ascending).take(limit).collect()
    }

    /// Up to `limit` keys with this prefix after `after`, in ascending order.
    pub fn keys_under<'c>(
        &self,
        storage: &'c dyn Storage,
        prefix: K::Prefix,
        after: Option<K::Suffix>,
        limit: usize,
    ) -> StdResult<Vec<<K::Suffix as KeyDeserialize>::Output>>
    where
        K::Suffix: PrimaryKey<'a> + KeyDeserialize,
        <K::Suffix as KeyDeserialize>::Output: 'static,
        T: 'c,
    {
        let after = after.map(Bound::exclusive);
        self.keys.prefix(prefix).keys(storage, after, None, Order::Ascending).take(limit).collect()
    }

    /// The highest key with this prefix, if there is any.
    pub fn last_key_under(
        &self,
        storage: &dyn Storage,
        prefix: K::Prefix,
    ) -> StdResult<Option<<K::Suffix as KeyDeserialize>::Output>>
    where
        K::Suffix: PrimaryKey<'a> + KeyDeserialize,
        <K::Suffix as KeyDeserialize>::Output: 'static,
    {
        self.keys.prefix(prefix).keys(storage, None, None, Order::Descending).next().transpose()
    }
}

/// Historical value checkpoints, keyed by name and block height.
///
/// Callers store the current value themselves, together with the height of its last change, and record it
/// here only when it changes again in a later block. So the first change costs nothing.
pub struct History(&'static str);

impl History {
    pub const fn new(name: &'static str) -> Self {
        Self(name)
    }

    /// Records that `name` had `value` from block `since` on, until its next entry.
    pub fn record(&self, storage: &mut dyn Storage, name: &str, since: u64, value: u128) -> StdResult<()> {
        storage.set(&self.keys().key((name, since)), &pack(self.0, &value)?);
        Ok(())
    }

    /// The value of `name` at the end of block `height`, or 0 before its first checkpoint. `height`
    /// must precede the value's most recent change.
    pub fn at(&self, storage: &dyn Storage, name: &str, height: u64) -> StdResult<u128> {
        let until = Some(Bound::inclusive(height));
        let since = self.keys().prefix(name).keys(storage, None, until, Order::Descending).next();
        let Some(since) = since.transpose()? else {
            return Ok(0);
        };
        let bytes = storage.get(&self.keys().key((name, since)));
        unpack(self.0, &bytes.ok_or_else(|| StdError::not_found(self.0))?)
    }

    fn keys<'a>(&self) -> Map<(&'a str, u64), ()> {
        Map::new(self.0)
    }
}

/// Reads another contract's record with a raw storage query. Returns `None` if it is missing or
/// cannot be decoded.
pub fn query_packed<T: DeserializeOwned>(
    querier: &QuerierWrapper,
    contract: &Addr,
    key: &str,
) -> StdResult<Option<T>> {
    let bytes = querier.query_wasm_raw(contract, key.as_bytes())?;
    Ok(bytes.and_then(|bytes| unpack(key, &bytes).ok()))
}

fn pack<T: Serialize>(name: &str, record: &T) -> StdResult<Vec<u8>> {
    postcard::to_allocvec(record).map_err(|error| StdError::serialize_err(name, error.to_string()))
}

/// Decodes `T`, falling back to `Legacy`. This is unambiguous: a legacy record is too short to
/// decode as `T`, and a current one leaves trailing bytes when decoded as `Legacy`.
fn unpack_with_fallback<T, Legacy>(name: &str, bytes: &[u8]) -> StdResult<T>
where
    T: DeserializeOwned,
    Legacy: DeserializeOwned + Into<T>,
{
    unpack(name, bytes).or_else(|_| unpack::<Legacy>(name, bytes).map(Into::into))
}

fn unpack<T: DeserializeOwned>(name: &str, bytes: &[u8]) -> StdResult<T> {
    match postcard::take_from_bytes(bytes) {
        Ok((record, [])) => Ok(record),
        Ok((_, rest)) => Err(StdError::parse_err(name, format!("{} trailing bytes", rest.len()))),
        Err(error) => Err(StdError::parse_err(name, error.to_string())),
    }
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::testing::MockStorage;

    use super::*;

    const ITEM: PackedItem<(u64, u128)> = PackedItem::new("item");
    const MAP: PackedMap<&Addr, u128> = PackedMap::new("map");
    const HISTORY: History = History::new("power");

    #[test]
    fn small_numbers_take_few_bytes() {
        let mut storage = MockStorage::new();
        ITEM.save(&mut storage, &(5, 461_501_000_000)).unwrap();
        assert_eq!(storage.get(b"item").unwrap().len(), 1 + 6);
        assert_eq!(ITEM.load(&storage).unwrap(), (5, 461_501_000_000));
        ITEM.save(&mut storage, &(u64::MAX, u128::MAX)).unwrap();
        assert_eq!(ITEM.load(&storage).unwrap(), (u64::MAX, u128::MAX));
    }

    #[test]
    fn missing_or_malformed_records_are_errors() {
        let mut storage = MockStorage::new();
        assert!(ITEM.load(&storage).is_err());
        assert_eq!(MAP.may_load(&storage, &Addr::unchecked("a")).unwrap(), None);
        storage.set(b"item", &[1]);
        assert!(ITEM.load(&storage).is_err(), "too short");
        storage.set(b"item", &[1, 2, 3]);
        assert!(ITEM.load(&storage).is_err(), "too long");
    }

    #[test]
    fn old_and_new_record_formats_both_load() {
        #[derive(Serialize, serde::Deserialize, Debug, PartialEq)]
        struct Extended(u64, u64);
        impl From<u64> for Extended {
            fn from(legacy: u64) -> Self {
                Self(legacy, 0)
            }
        }
        const NUMBERS: PackedMap<u32, u64> = PackedMap::new("n");
        const PAIRS: PackedMap<u32, (u64, u64)> = PackedMap::new("n");
        const EXTENDED: PackedMap<u32, Extended> = PackedMap::new("n");
        let mut storage = MockStorage::new();
        NUMBERS.save(&mut storage, 1, &7).unwrap();
        PAIRS.save(&mut storage, 2, &(8, 9)).unwrap();
        storage.set(&Map::<u32, ()>::new("n").key(3), &[1, 2, 3]);
        let load = |key| EXTENDED.may_load_since::<u64>(&storage, key);
        assert_eq!(
            [1, 2, 4].map(|key| load(key).unwrap()),
            [Some(Extended(7, 0)), Some(Extended(8, 9)), None]
        );
        assert!(load(3).is_err());
    }

    #[test]
    fn a_map_lists_its_keys_in_pages() {
        let mut storage = MockStorage::new();
        let names = ["a", "b", "c"].map(Addr::unchecked);
        for (value, name) in (1..).zip(&names) {
            MAP.save(&mut storage, name, &value).unwrap();
        }
        let page = |after: Option<&Addr>, limit| MAP.keys_after(&storage, after, limit).unwrap();
        assert_eq!(page(None, 2), names[..2]);
        assert_eq!(page(Some(&names[1]), 2), names[2..]);
        assert!(MAP.has(&storage, &names[2]));
        assert_eq!(MAP.may_load(&storage, &names[2]).unwrap(), Some(3));
        MAP.remove(&mut storage, &names[2]);
        assert!(!MAP.has(&storage, &names[2]));
    }

    #[test]
    fn history_returns_the_value_at_a_height_for_each_name() {
        let mut storage = MockStorage::new();
        HISTORY.record(&mut storage, "ab", 10, 7).unwrap();
        HISTORY.record(&mut storage, "ab", 20, 0).unwrap();
        HISTORY.record(&mut storage, "a", 1, 99).unwrap();
        HISTORY.record(&mut storage, "", 5, 1_000).unwrap();
        let at = |name, height| HISTORY.at(&storage, name, height).unwrap();
        assert_eq!([9, 10, 19, 20, 1_000].map(|height| at("ab", height)), [0, 7, 7, 0, 0]);
        assert_eq!([0, 1, 50].map(|height| at("a", height)), [0, 99, 99]);
        assert_eq!([4, 5].map(|height| at("", height)), [0, 1_000]);
        assert_eq!(at("b", 100), 0);
    }
}
