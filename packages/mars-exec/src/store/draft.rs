//! A state with changes that are not applied yet.
//!
//! Each transaction and sub-message writes to its own copy, and writing to a shared map copies the path to
//! the key. So changes go to a short list first, and from there to a map that is much smaller than the state.

use equivalent::Comparable;
use imbl::OrdMap;

use super::{Bytes, State};
use crate::key::{Key, Probe};

/// The capacity of the list, which every copy of a draft duplicates. Most transactions change fewer keys.
const MAX_BUFFERED: usize = 16;

/// A state and its changes. `None` is a removed key.
#[derive(Debug, Clone)]
pub struct Layers {
    pub state: State,
    pub changes: OrdMap<Key, Option<Bytes>>,
}

/// [`Layers`] with a buffer for the latest changes.
#[derive(Debug, Clone)]
pub struct Draft {
    layers: Layers,
    /// In the order of keys.
    buffer: Vec<(Key, Option<Bytes>)>,
}

impl Draft {
    pub fn new(state: State) -> Self {
        Self { layers: Layers { state, changes: OrdMap::new() }, buffer: Vec::new() }
    }

    pub fn get(&self, key: &[u8]) -> Option<&Bytes> {
        let key = &Probe::new(key);
        self.change(key).map_or_else(|| self.layers.state.map.get(key), Option::as_ref)
    }

    pub fn insert(&mut self, key: &[u8], value: &[u8]) {
        // Many writes repeat an earlier one.
        if !matches!(self.change(&Probe::new(key)), Some(Some(known)) if **known == *value) {
            self.write(key, Some(value.into()));
        }
    }

    pub fn remove(&mut self, key: &[u8]) {
        if self.get(key).is_some() {
            self.write(key, None);
        }
    }

    /// Empties the buffer into the layers, and returns them.
    pub fn flush(&mut self) -> &Layers {
        self.layers.changes.extend(self.buffer.drain(..));
        &self.layers
    }

    /// The index of `key` in the buffer, or the index at which to insert it.
    fn search(&self, key: &Probe<'_>) -> Result<usize, usize> {
        self.buffer.binary_search_by(|(other, _)| key.compare(other).reverse())
    }

    fn change(&self, key: &Probe<'_>) -> Option<&Option<Bytes>> {
        match self.search(key) {
            Ok(index) => self.buffer.get(index).map(|(_, value)| value),
            Err(_) => self.layers.changes.get(key),
        }
    }

    fn write(&mut self, key: &[u8], value: Option<Bytes>) {
        if self.buffer.len() == MAX_BUFFERED {
            self.flush();
        }
        match self.search(&Probe::new(key)) {
            Ok(index) => {
                if let Some((_, known)) = self.buffer.get_mut(index) {
                    *known = value;
                }
            }
            Err(index) => {
                self.buffer.reserve_exact(MAX_BUFFERED - self.buffer.len());
                self.buffer.insert(index, (Key::new(key.into()), value));
            }
        }
    }
}
