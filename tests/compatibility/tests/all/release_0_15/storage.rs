//! `mars-storage` as released in 0.15.0.

use cosmwasm_std::{Addr, QuerierWrapper, StdResult, Storage};
use cw_storage_plus::PrimaryKey;
use mars_storage::{History, PackedItem, PackedMap, query_packed};
use serde::Serialize;
use serde::de::DeserializeOwned;

calls! {
    [T: Serialize + DeserializeOwned] PackedItem::new(&'static str) -> PackedItem<T>;
    [T: Serialize + DeserializeOwned] PackedItem::load(&PackedItem<T>, &dyn Storage) -> StdResult<T>;
    [T: Serialize + DeserializeOwned, Former: DeserializeOwned + Into<T>]
        PackedItem::load_since::<Former>(&PackedItem<T>, &dyn Storage) -> StdResult<T>;
    [T: Serialize + DeserializeOwned] PackedItem::save(&PackedItem<T>, &mut dyn Storage, &T) -> StdResult<()>;
    [K: PrimaryKey<'static>, T: Serialize + DeserializeOwned] PackedMap::new(&'static str) -> PackedMap<K, T>;
    [K: PrimaryKey<'static>, T: Serialize + DeserializeOwned] PackedMap::may_load(&PackedMap<K, T>,
        &dyn Storage, K) -> StdResult<Option<T>>;
    [K: PrimaryKey<'static>, T: Serialize + DeserializeOwned, Former: DeserializeOwned + Into<T>]
        PackedMap::may_load_since::<Former>(&PackedMap<K, T>, &dyn Storage, K) -> StdResult<Option<T>>;
    [K: PrimaryKey<'static>, T: Serialize + DeserializeOwned] PackedMap::save(&PackedMap<K, T>,
        &mut dyn Storage, K, &T) -> StdResult<()>;
    [K: PrimaryKey<'static>, T: Serialize + DeserializeOwned] PackedMap::has(&PackedMap<K, T>, &dyn Storage,
        K) -> bool;
    [K: PrimaryKey<'static>, T: Serialize + DeserializeOwned] PackedMap::remove(&PackedMap<K, T>,
        &mut dyn Storage, K);
    PackedMap::keys_after(&PackedMap<u64, u8>, &dyn Storage, Option<u64>, usize) -> StdResult<Vec<u64>>;
    PackedMap::keys_under(&PackedMap<(u32, u64), u8>, &dyn Storage, u32, Option<u64>, usize)
        -> StdResult<Vec<u64>>;
    History::new(&'static str) -> History;
    History::record(&History, &mut dyn Storage, &str, u64, u128) -> StdResult<()>;
    History::at(&History, &dyn Storage, &str, u64) -> StdResult<u128>;
    [T: DeserializeOwned] query_packed(&QuerierWrapper, &Addr, &str) -> StdResult<Option<T>>;
}
