//! Storage of the test chain: an ordered map whose versions share their common parts, so that copies are free
//! and can be compared quickly.

use std::ops::Bound::{self, Excluded, Included, Unbounded};
use std::sync::Arc;

use cosmwasm_std::{Order, Record, Storage};
use imbl::OrdMap;
use imbl::ordmap::DiffItem;

type Bytes = Arc<[u8]>;

/// The state of all contracts and all balances.
#[derive(Clone, Default, PartialEq)]
pub struct SharedStorage {
    map: OrdMap<Bytes, Bytes>,
}

impl SharedStorage {
    /// Keys with a different value in the other version, or that exist in only one of them.
    pub fn changed(&self, other: &Self) -> Vec<Vec<u8>> {
        let key = |item: DiffItem<Bytes, Bytes>| match item {
            DiffItem::Add(key, _) | DiffItem::Remove(key, _) | DiffItem::Update { new: (key, _), .. } => {
                key.to_vec()
            }
        };
        other.map.diff(&self.map).map(key).collect()
    }
}

impl Storage for SharedStorage {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.map.get(key).map(|value| value.to_vec())
    }

    fn range<'a>(
        &'a self,
        start: Option<&[u8]>,
        end: Option<&[u8]>,
        order: Order,
    ) -> Box<dyn Iterator<Item = Record> + 'a> {
        if let (Some(start), Some(end)) = (start, end)
            && start >= end
        {
            return Box::new(std::iter::empty());
        }
        let bounds: (Bound<&[u8]>, Bound<&[u8]>) =
            (start.map_or(Unbounded, Included), end.map_or(Unbounded, Excluded));
        let records = self.map.range::<_, [u8]>(bounds).map(|(key, value)| (key.to_vec(), value.to_vec()));
        match order {
            Order::Ascending => Box::new(records),
            Order::Descending => Box::new(records.rev()),
        }
    }

    fn set(&mut self, key: &[u8], value: &[u8]) {
        self.map.insert(key.into(), value.into());
    }

    fn remove(&mut self, key: &[u8]) {
        self.map.remove(key);
    }
}
