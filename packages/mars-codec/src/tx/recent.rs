//! A cache for results that depend only on their input. Transactions are checked when they arrive and again
//! in their block.

use std::borrow::Borrow;
use std::collections::HashMap;
use std::hash::Hash;
use std::mem;
use std::sync::{Mutex, PoisonError};

/// Caches at least the latest `capacity` entries, and at most twice as many.
pub struct Recent<K, V> {
    capacity: usize,
    /// The newer and the older half.
    halves: Mutex<[HashMap<K, V>; 2]>,
}

impl<K: Eq + Hash, V: Clone> Recent<K, V> {
    /// An empty cache.
    pub fn new(capacity: usize) -> Self {
        Self { capacity, halves: Mutex::default() }
    }

    /// The value for `key`, if it is still cached.
    pub fn get<Q: Eq + Hash + ?Sized>(&self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let halves = self.halves.lock().unwrap_or_else(PoisonError::into_inner);
        halves.iter().find_map(|half| half.get(key)).cloned()
    }

    /// Adds an entry, and drops the oldest ones if there are too many.
    pub fn insert(&self, key: K, value: V) {
        let mut halves = self.halves.lock().unwrap_or_else(PoisonError::into_inner);
        let [newer, older] = &mut *halves;
        let mut evicted = HashMap::new();
        if newer.len() >= self.capacity {
            evicted = mem::take(older);
            *older = mem::replace(newer, HashMap::with_capacity(self.capacity));
        }
        newer.insert(key, value);
        // Other threads need not wait while thousands of entries are freed.
        drop(halves);
        drop(evicted);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_entries_are_kept() {
        let recent = Recent::new(3);
        for number in 0..10 {
            recent.insert(number, number * 2);
            let cached: Vec<i32> = (0..10).filter(|number| recent.get(number).is_some()).collect();
            assert!(cached.len() <= 6, "{cached:?}");
            let newest: Vec<i32> = ((number - 2).max(0)..=number).collect();
            assert!(cached.ends_with(&newest), "{cached:?}");
        }
        assert_eq!(recent.get(&9), Some(18));
    }
}
