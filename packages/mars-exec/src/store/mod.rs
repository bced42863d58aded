//! The state: a persistent ordered map, so that copies are free and a rollback means dropping a copy.
//! Transactions, sub-messages and snapshots each have their own copy.

mod draft;

use std::ops::Bound;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use imbl::OrdMap;
use imbl::ordmap::DiffItem;
use mars_codec::error::Result;

use crate::gas::{GasMeter, length};
use crate::key::{self, Key, KeyBuf, Probe};
use draft::{Draft, Layers};

/// Bytes shared between versions of the state.
pub type Bytes = Arc<[u8]>;

const HAS_COST: u64 = 1_000;
const DELETE_COST: u64 = 1_000;
const READ_COST: u64 = 1_000;
const READ_COST_PER_BYTE: u64 = 3;
const WRITE_COST: u64 = 2_000;
const WRITE_COST_PER_BYTE: u64 = 30;
const ITERATE_COST: u64 = 30;

/// The stores of the modules.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StoreKey {
    Auth,
    Bank,
    Wasm,
    Circuit,
    Authz,
    Feegrant,
    /// The developer's overrides, see [`crate::overrides::Overrides`]. wasmd has no such store.
    Dev,
}

impl StoreKey {
    const ALL: [Self; 6] = [Self::Auth, Self::Bank, Self::Wasm, Self::Circuit, Self::Authz, Self::Feegrant];

    const fn id(self) -> u8 {
        match self {
            Self::Auth => 1,
            Self::Bank => 2,
            Self::Wasm => 3,
            Self::Circuit => 4,
            Self::Authz => 5,
            Self::Feegrant => 6,
            Self::Dev => 255,
        }
    }

    /// The name that `abci_query` uses in `/store/<name>/key`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Auth => "acc",
            Self::Bank => "bank",
            Self::Wasm => "wasm",
            Self::Circuit => "circuit",
            Self::Authz => "authz",
            Self::Feegrant => "feegrant",
            Self::Dev => "dev",
        }
    }

    /// The store of wasmd with this name.
    pub fn by_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|store| store.name() == name)
    }
}

/// One version of the whole state. Cloning takes constant time.
#[derive(Debug, Clone, Default)]
pub struct State {
    map: OrdMap<Key, Bytes>,
}

/// A changed key with its new value, or `None` if it was removed.
pub type Change = (Bytes, Option<Bytes>);

impl State {
    /// Restores a state from the entries in a backend.
    pub fn from_entries(entries: impl IntoIterator<Item = (Bytes, Bytes)>) -> Self {
        Self { map: entries.into_iter().map(|(key, value)| (Key::new(key), value)).collect() }
    }

    /// All entries in the order of their keys. The first byte of a key identifies the store.
    pub fn entries(&self) -> impl Iterator<Item = (&Bytes, &Bytes)> {
        self.map.iter().map(|(key, value)| (key.bytes(), value))
    }

    /// The number of keys.
    pub fn len(&self) -> usize {
        self.map.len()
    }

    /// Whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.map.is_empty()
    }

    /// Applies `changes`.
    pub fn apply(&mut self, changes: &[Change]) {
        for (key, value) in changes {
            match value {
                Some(value) => self.map.insert(Key::new(key.clone()), value.clone()),
                None => self.map.remove(&Probe::new(key)),
            };
        }
    }

    /// The changes from this state to `other`, in the order of keys. Shared parts of the map are skipped.
    pub fn changes_to(&self, other: &Self) -> Vec<Change> {
        let differences = self.map.diff(&other.map);
        differences
            .map(|difference| match difference {
                DiffItem::Add(key, value) | DiffItem::Update { new: (key, value), .. } => {
                    (key.bytes().clone(), Some(value.clone()))
                }
                DiffItem::Remove(key, _) => (key.bytes().clone(), None),
            })
            .collect()
    }

    /// Whether both are the same version. Equal states can be different versions.
    pub fn ptr_eq(&self, other: &Self) -> bool {
        self.map.ptr_eq(&other.map)
    }
}

/// A mutable state. Clones share it; [`Working::fork`] copies it.
#[derive(Debug, Clone)]
pub struct Working(Arc<Mutex<Draft>>);

impl Working {
    /// Starts with `state`.
    pub fn new(state: State) -> Self {
        Self(Arc::new(Mutex::new(Draft::new(state))))
    }

    /// An independent copy. [`Working::replace`] takes over its changes.
    pub fn fork(&self) -> Self {
        Self(Arc::new(Mutex::new(self.lock().clone())))
    }

    /// The current state, and the changes in the order of keys. They include keys whose value is the same
    /// again.
    pub fn settle(&self) -> (State, Vec<Change>) {
        let Layers { mut state, changes } = self.lock().flush().clone();
        let changes: Vec<Change> =
            changes.into_iter().map(|(key, value)| (key.bytes().clone(), value)).collect();
        state.apply(&changes);
        (state, changes)
    }

    /// Replaces the state by that of `fork`.
    pub fn replace(&self, fork: &Self) {
        let draft = fork.lock().clone();
        *self.lock() = draft;
    }

    /// Empties the write buffer, so that forks need not copy it. This is cheapest between transactions, when
    /// no fork shares the changes.
    pub(crate) fn flush(&self) {
        self.lock().flush();
    }

    fn lock(&self) -> MutexGuard<'_, Draft> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The direction of an iteration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Order {
    Ascending,
    Descending,
}

/// A store with a gas meter, optionally limited to the keys with a prefix. As in the SDK, gas counts the
/// prefix as part of the key.
#[derive(Debug, Clone)]
pub struct Kv {
    working: Working,
    gas: GasMeter,
    store: StoreKey,
    prefix: Vec<u8>,
}

impl Kv {
    /// Opens `store` of `working`, charging `gas`.
    pub fn new(working: Working, gas: GasMeter, store: StoreKey) -> Self {
        Self { working, gas, store, prefix: Vec::new() }
    }

    /// Limits the store to the keys with `prefix`, which is removed from them.
    #[must_use]
    pub fn narrow(mut self, prefix: &[u8]) -> Self {
        self.prefix.extend_from_slice(prefix);
        self
    }

    /// The gas meter.
    pub fn gas(&self) -> &GasMeter {
        &self.gas
    }

    fn full(&self, key: &[u8]) -> KeyBuf {
        key::concat([&[self.store.id()], &self.prefix, key])
    }

    fn key_length(&self, key: &[u8]) -> u64 {
        length(&self.prefix).saturating_add(length(key))
    }

    /// Reads `key`.
    ///
    /// # Errors
    /// Only [`Error::OutOfGas`](mars_codec::error::Error::OutOfGas), as for all methods here.
    pub fn get(&self, key: &[u8]) -> Result<Option<Bytes>> {
        self.gas.consume(READ_COST, "ReadFlat")?;
        let value = self.working.lock().get(&self.full(key)).cloned();
        self.gas.consume(READ_COST_PER_BYTE.saturating_mul(self.key_length(key)), "ReadPerByte")?;
        let read = value.as_deref().map_or(0, length);
        self.gas.consume(READ_COST_PER_BYTE.saturating_mul(read), "ReadPerByte")?;
        Ok(value)
    }

    /// Whether `key` exists.
    pub fn has(&self, key: &[u8]) -> Result<bool> {
        self.gas.consume(HAS_COST, "Has")?;
        Ok(self.working.lock().get(&self.full(key)).is_some())
    }

    /// Writes `key`.
    pub fn set(&self, key: &[u8], value: &[u8]) -> Result<()> {
        self.gas.consume(WRITE_COST, "WriteFlat")?;
        self.gas.consume(WRITE_COST_PER_BYTE.saturating_mul(self.key_length(key)), "WritePerByte")?;
        self.gas.consume(WRITE_COST_PER_BYTE.saturating_mul(length(value)), "WritePerByte")?;
        self.working.lock().insert(&self.full(key), value);
        Ok(())
    }

    /// Removes `key`, if it exists.
    pub fn delete(&self, key: &[u8]) -> Result<()> {
        self.gas.consume(DELETE_COST, "Delete")?;
        self.working.lock().remove(&self.full(key));
        Ok(())
    }

    /// Iterates over the keys from `start` (inclusive) to `end` (exclusive). The cursor uses a copy of the
    /// current state, so later writes do not affect it.
    pub fn iterate(&self, start: Option<&[u8]>, end: Option<&[u8]>, order: Order) -> Result<Cursor> {
        let lower = self.full(start.unwrap_or_default()).into_vec();
        let upper = match end {
            Some(end) => Some(self.full(end).into_vec()),
            None => after_prefix(&self.full(&[])),
        };
        let mut cursor = Cursor {
            layers: self.working.lock().flush().clone(),
            gas: self.gas.clone(),
            lower,
            upper,
            order,
            skip: self.prefix.len() + 1,
            free: 1,
            current: None,
        };
        cursor.current = cursor.seek(None);
        cursor.charge()?;
        Ok(cursor)
    }
}

/// The first key after all keys with `prefix`, if there is one.
fn after_prefix(prefix: &[u8]) -> Option<Vec<u8>> {
    let mut end = prefix.to_vec();
    while let Some(last) = end.pop() {
        if let Some(next) = last.checked_add(1) {
            end.push(next);
            return Some(end);
        }
    }
    None
}

/// A position in a range of keys.
#[derive(Debug)]
pub struct Cursor {
    layers: Layers,
    gas: GasMeter,
    lower: Vec<u8>,
    upper: Option<Vec<u8>>,
    order: Order,
    /// The length of the part of the full key that is hidden from the caller.
    skip: usize,
    /// The length of the part of the full key that is free of gas: the store's ID.
    free: usize,
    current: Option<(Bytes, Bytes)>,
}

impl Cursor {
    /// The current key and value, or `None` after the last.
    pub fn current(&self) -> Option<(&[u8], &Bytes)> {
        let (key, value) = self.current.as_ref()?;
        Some((key.get(self.skip..)?, value))
    }

    /// Moves to the next key.
    pub fn advance(&mut self) -> Result<()> {
        self.charge()?;
        if let Some((key, _)) = self.current.take() {
            self.current = self.seek(Some(&key));
        }
        Ok(())
    }

    fn charge(&self) -> Result<()> {
        if let Some((key, value)) = &self.current {
            let key = key.get(self.free..).map_or(0, length);
            self.gas.consume(READ_COST_PER_BYTE.saturating_mul(key), "ValuePerByte")?;
            self.gas.consume(READ_COST_PER_BYTE.saturating_mul(length(value)), "ValuePerByte")?;
        }
        self.gas.consume(ITERATE_COST, "IterNextFlat")
    }

    fn seek(&self, after: Option<&[u8]>) -> Option<(Bytes, Bytes)> {
        let mut previous = after;
        loop {
            let (key, value) = self.nearest(previous)?;
            match value {
                Some(value) => return Some((key.clone(), value.clone())),
                // The key was removed.
                None => previous = Some(key),
            }
        }
    }

    /// The next key after `previous` in the state or its changes.
    fn nearest<'a>(&'a self, previous: Option<&'a [u8]>) -> Option<(&'a Bytes, Option<&'a Bytes>)> {
        let mut from: Bound<&[u8]> = Bound::Included(&self.lower);
        let mut to: Bound<&[u8]> = self.upper.as_deref().map_or(Bound::Unbounded, Bound::Excluded);
        if self.upper.as_ref().is_some_and(|upper| *upper <= self.lower) {
            return None;
        }
        match (self.order, previous) {
            (_, None) => {}
            (Order::Ascending, Some(previous)) if self.upper.as_deref() == Some(previous) => return None,
            (Order::Ascending, Some(previous)) => from = Bound::Excluded(previous),
            (Order::Descending, Some(previous)) if previous <= self.lower.as_slice() => return None,
            (Order::Descending, Some(previous)) => to = Bound::Excluded(previous),
        }
        let (mut stored, mut changed) = (
            self.layers.state.map.range::<_, [u8]>((from, to)),
            self.layers.changes.range::<_, [u8]>((from, to)),
        );
        let (stored, changed) = match self.order {
            Order::Ascending => (stored.next(), changed.next()),
            Order::Descending => (stored.next_back(), changed.next_back()),
        };
        let changed = changed.map(|(key, value)| (key.bytes(), value.as_ref()));
        let stored = stored.map(|(key, value)| (key.bytes(), Some(value)));
        match (stored, changed) {
            (Some((stored_key, _)), Some((key, _))) => {
                let first = match self.order {
                    Order::Ascending => key <= stored_key,
                    Order::Descending => key >= stored_key,
                };
                if first { changed } else { stored }
            }
            (stored, changed) => changed.or(stored),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::{Just, Strategy, prop_oneof, proptest};

    use super::*;

    /// More than a draft buffers.
    const KEYS: u8 = 40;

    #[derive(Debug, Clone, Copy)]
    enum Step {
        Set(u8, u8),
        Delete(u8),
        Iterate,
        Fork,
        Commit,
        Rollback,
    }

    fn step() -> impl Strategy<Value = Step> {
        prop_oneof![
            30 => (0..KEYS, 0..3_u8).prop_map(|(key, value)| Step::Set(key, value)),
            10 => (0..KEYS).prop_map(Step::Delete),
            1 => Just(Step::Iterate),
            2 => Just(Step::Fork),
            1 => Just(Step::Commit),
            1 => Just(Step::Rollback),
        ]
    }

    /// Keys of many lengths, also too long to be built without an allocation.
    fn key(number: u8) -> Vec<u8> {
        vec![7; 3 * usize::from(number)]
    }

    fn kv(working: &Working) -> Kv {
        Kv::new(working.clone(), GasMeter::infinite(), StoreKey::Bank).narrow(b"prefix")
    }

    fn entries(working: &Working) -> Vec<(Vec<u8>, u8)> {
        let mut cursor = kv(working).iterate(None, None, Order::Ascending).unwrap();
        let mut entries = Vec::new();
        while let Some((key, value)) = cursor.current() {
            entries.push((key.to_vec(), value[0]));
            cursor.advance().unwrap();
        }
        entries
    }

    proptest! {
        #[test]
        fn forks_behave_like_copies_of_a_map(steps in proptest::collection::vec(step(), 0..150)) {
            let mut model: BTreeMap<_, _> = (0..KEYS).step_by(3).map(|number| (key(number), 0)).collect();
            let first = Working::new(State::default());
            model.keys().for_each(|key| kv(&first).set(key, &[0]).unwrap());
            let mut working = Working::new(first.settle().0);
            let mut parents = Vec::new();
            for step in steps {
                match step {
                    Step::Set(number, value) => {
                        kv(&working).set(&key(number), &[value]).unwrap();
                        model.insert(key(number), value);
                    }
                    Step::Delete(number) => {
                        kv(&working).delete(&key(number)).unwrap();
                        model.remove(&key(number));
                    }
                    Step::Iterate => assert_eq!(entries(&working), Vec::from_iter(model.clone())),
                    Step::Fork => {
                        let fork = working.fork();
                        parents.push((std::mem::replace(&mut working, fork), model.clone()));
                    }
                    Step::Commit => {
                        if let Some((parent, _)) = parents.pop() {
                            parent.replace(&working);
                            working = parent;
                        }
                    }
                    Step::Rollback => (working, model) = parents.pop().unwrap_or((working, model)),
                }
                for key in (0..KEYS).map(key) {
                    assert_eq!(kv(&working).get(&key).unwrap().map(|value| value[0]), model.get(&key).copied());
                }
            }
            assert_eq!(entries(&Working::new(working.settle().0)), Vec::from_iter(model));
        }
    }
}
