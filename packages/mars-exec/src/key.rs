//! Keys of the state. They sort like their bytes, but the first eight are also kept as a number, which decides most
//! comparisons without reading the rest.

use std::borrow::Borrow;
use std::cmp::Ordering;

use equivalent::{Comparable, Equivalent};
use smallvec::SmallVec;

use crate::store::Bytes;

/// The bytes of a key that is being built. Those of usual length need no allocation.
pub type KeyBuf = SmallVec<[u8; 96]>;

/// Builds a key from its parts.
#[inline]
pub fn concat<const N: usize>(parts: [&[u8]; N]) -> KeyBuf {
    // This is faster than extending an empty key part by part.
    let mut key = KeyBuf::from_elem(0, parts.iter().map(|part| part.len()).sum());
    let mut rest = key.as_mut_slice();
    for part in parts {
        if let Some(place) = rest.split_off_mut(..part.len()) {
            place.copy_from_slice(part);
        }
    }
    key
}

/// A key in a map.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    head: u64,
    bytes: Bytes,
}

/// A key to look up.
pub struct Probe<'a> {
    head: u64,
    bytes: &'a [u8],
}

fn head(bytes: &[u8]) -> u64 {
    let padded = || std::array::from_fn(|index| bytes.get(index).copied().unwrap_or(0));
    u64::from_be_bytes(bytes.first_chunk().copied().unwrap_or_else(padded))
}

impl Key {
    pub fn new(bytes: Bytes) -> Self {
        Self { head: head(&bytes), bytes }
    }

    pub fn bytes(&self) -> &Bytes {
        &self.bytes
    }
}

impl Borrow<[u8]> for Key {
    fn borrow(&self) -> &[u8] {
        &self.bytes
    }
}

impl<'a> Probe<'a> {
    pub fn new(bytes: &'a [u8]) -> Self {
        Self { head: head(bytes), bytes }
    }
}

impl Equivalent<Key> for Probe<'_> {
    fn equivalent(&self, key: &Key) -> bool {
        self.compare(key).is_eq()
    }
}

impl Comparable<Key> for Probe<'_> {
    fn compare(&self, key: &Key) -> Ordering {
        self.head.cmp(&key.head).then_with(|| self.bytes.cmp(&key.bytes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_sort_like_their_bytes() {
        let ends = |length: usize| [0, 1, 255].map(|last| [vec![0; length], vec![last]].concat());
        let all: Vec<Vec<u8>> = (0..10).flat_map(ends).chain([vec![], vec![255; 9]]).collect();
        let key = |bytes: &[u8]| Key::new(bytes.into());
        for one in &all {
            for other in &all {
                assert_eq!(key(one).cmp(&key(other)), one.cmp(other), "{one:?} {other:?}");
                assert_eq!(Probe::new(one).compare(&key(other)), one.cmp(other), "{one:?} {other:?}");
            }
        }
    }
}
