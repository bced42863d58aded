//! Allowlists for membership drops. Each account computes its own proof from the full list.

use std::collections::BTreeMap;
use std::path::Path;

use mars_merkle::Hash;
use mars_merkle::list::{Entry as Leaf, ListTree};
use mars_types::membership::MAX_LIMIT_PER_ACCOUNT;
use serde::{Deserialize, Serialize};

use crate::io::{atomic_file, json, text};
use crate::protocol::airdrop::compact;
use crate::table::{Entry, WHOLE};
use crate::{Error, Result};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropList {
    pub chain_id: String,
    /// The membership contract.
    pub contract: String,
    pub drop: u32,
    /// Merkle root, in hexadecimal.
    pub root: String,
    /// How many tokens each account can mint.
    pub limits: BTreeMap<String, u32>,
}

impl DropList {
    /// # Errors
    /// `Usage`: an amount is not a number of tokens that an account can mint, or the list is empty.
    pub fn new(chain_id: &str, contract: &str, drop: u32, entries: &[Entry]) -> Result<Self> {
        let mut limits = BTreeMap::new();
        for Entry { account, amount } in entries {
            let limit = amount.checked_div(WHOLE).and_then(|whole| u32::try_from(whole).ok());
            let limit = limit
                .filter(|limit| amount.is_multiple_of(WHOLE) && (1..=MAX_LIMIT_PER_ACCOUNT).contains(limit));
            let limit = limit.ok_or_else(|| {
                Error::Usage(format!(
                    "{account} needs a whole number of tokens, 1 to {MAX_LIMIT_PER_ACCOUNT}"
                ))
            })?;
            limits.insert(account.clone(), limit);
        }
        let mut list =
            Self { chain_id: chain_id.into(), contract: contract.into(), drop, root: String::new(), limits };
        let root = list.tree().and_then(|tree| tree.root());
        list.root = hex::encode(root.ok_or_else(|| Error::Usage("there is no account in the list".into()))?);
        Ok(list)
    }

    /// # Errors
    /// `Config`: the file cannot be written.
    pub fn write(&self, file: &Path) -> Result<()> {
        atomic_file::write(file, compact(self)?)
    }

    /// # Errors
    /// `Config`: this is not such a file, or its accounts do not give its root.
    pub fn load(file: &Path) -> Result<Self> {
        let list: Self = json::load("list file", file)?;
        let root = list.tree().and_then(|tree| tree.root());
        if !root.is_some_and(|root| hex::encode(root).eq_ignore_ascii_case(&list.root)) {
            return Err(text::file_error(
                "list file",
                file,
                &"its accounts do not match its root; build it again",
            ));
        }
        Ok(list)
    }

    /// Limit and proof of an account; none if it is not on the list.
    pub fn proof(&self, account: &str) -> Option<(u32, Vec<Hash>)> {
        let limit = *self.limits.get(account)?;
        Some((limit, self.tree()?.proof(&self.leaf(account, limit))?))
    }

    fn leaf(&self, account: &str, limit: u32) -> Hash {
        let Self { chain_id, contract, drop, .. } = self;
        Leaf { chain_id, contract, drop: *drop, account, limit }.hash()
    }

    fn tree(&self) -> Option<ListTree> {
        ListTree::new(self.limits.iter().map(|(account, limit)| self.leaf(account, *limit)).collect())
    }
}

#[cfg(test)]
mod tests {
    use mars_merkle::list::root_of;

    use super::*;

    fn list(amounts: &[u128]) -> Result<DropList> {
        let entry =
            |(account, amount): (usize, &u128)| Entry { account: format!("mars1{account}"), amount: *amount };
        let entries: Vec<Entry> = amounts.iter().enumerate().map(entry).collect();
        DropList::new("mars-1", "mars1membership", 3, &entries)
    }

    #[test]
    fn everybody_computes_their_proof_from_the_file() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("drop.json");
        list(&[WHOLE, 2 * WHOLE, 100 * WHOLE]).unwrap().write(&file).unwrap();
        let list = DropList::load(&file).unwrap();
        for (account, limit) in [("mars10", 1), ("mars11", 2), ("mars12", 100)] {
            let (found, proof) = list.proof(account).unwrap();
            assert_eq!(found, limit);
            assert_eq!(hex::encode(root_of(list.leaf(account, limit), &proof)), list.root);
        }
        assert_eq!(list.proof("mars13"), None);
    }

    #[test]
    fn an_edited_file_is_refused() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let mut list = list(&[WHOLE]).unwrap();
        list.limits.insert("mars1late".into(), 1);
        list.write(file.path()).unwrap();
        assert!(DropList::load(file.path()).unwrap_err().to_string().contains("its root"));
    }

    #[test]
    fn limits_are_whole_numbers_within_bounds() {
        for amounts in [&[][..], &[WHOLE + 1], &[101 * WHOLE], &[WHOLE - 1]] {
            assert!(list(amounts).is_err(), "{amounts:?}");
        }
    }
}
