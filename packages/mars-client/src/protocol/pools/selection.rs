//! The part of the swap contract's storage that a copy of some pools needs.

use std::collections::BTreeSet;

use mars_types::swap::PoolResponse;

use super::index::{POOL_OF, next_key};
use super::{MAX_PAGE, SPAN, Tokens};

/// The maps whose keys begin with a pool's id: books, dollars, openers, price points, shares and terms.
const BY_POOL: [&[u8]; 6] = [b"\0\x01b", b"\0\x01d", b"\0\x01o", b"\0\x01p\0\x04", b"\0\x01s", b"\0\x01t"];

/// Some pools, and the others on the pages that clients read to find them.
#[derive(Debug)]
pub struct Selection {
    ids: BTreeSet<u32>,
    tokens: BTreeSet<String>,
}

impl Selection {
    pub fn new(pools: &[PoolResponse]) -> Self {
        let mut tokens = Tokens(BTreeSet::new());
        tokens.add(pools.iter().flat_map(|pool| &pool.assets).map(|held| held.asset.clone().into()));
        let pages = pools.iter().flat_map(|pool| pool.pool..pool.pool.saturating_add(SPAN));
        Self { ids: (1..=MAX_PAGE).chain(pages).collect(), tokens: tokens.0 }
    }

    /// For [`crate::chain::storage::scan`]: `key` itself, unless it belongs to another pool.
    pub fn seek(&self, key: &[u8]) -> Vec<u8> {
        if let Some(rest) = key.strip_prefix(POOL_OF.as_bytes()) {
            let next = next_key(&String::from_utf8_lossy(rest), &self.tokens);
            return [POOL_OF.as_bytes(), next.as_ref().map_or(&[u8::MAX], String::as_bytes)].concat();
        }
        let id_in =
            |map: &'static [u8]| Some((map, u32::from_be_bytes(*key.strip_prefix(map)?.first_chunk()?)));
        match BY_POOL.into_iter().find_map(id_in) {
            Some((map, id)) if !self.ids.contains(&id) => {
                [map, &self.ids.range(id..).next().unwrap_or(&u32::MAX).to_be_bytes()].concat()
            }
            _ => key.into(),
        }
    }
}
