//! A published list: a summary, and parts of a thousand accounts. One part is enough to prove the claims in it.

use std::fs;
use std::path::{Path, PathBuf};

use mars_merkle::{EMPTY, Hash, Leaf, Tree};
use serde::{Deserialize, Serialize};

use crate::airdrop::Entry;
use crate::{Error, Result, json};

/// Accounts of a part: a whole subtree.
pub const PART: usize = 1_024;

/// What a campaign is opened with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The airdrop contract that it is for.
    pub contract: String,
    pub label: String,
    /// Hexadecimal.
    pub root: String,
    pub leaves: u32,
    /// uxms of all together.
    pub total: String,
    /// The first account of each part, in order.
    pub first: Vec<String>,
}

/// Accounts in the order of their addresses, and the hashes that stand beside them all on the way to the root.
#[derive(Debug, Serialize, Deserialize)]
struct Part {
    entries: Vec<(String, String)>,
    beside: Vec<String>,
}

/// What an account claims.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    pub index: u32,
    /// uxms.
    pub amount: u128,
    pub proof: Vec<Hash>,
}

/// A folder with a published list.
pub struct Published {
    folder: PathBuf,
    pub summary: Summary,
}

impl Published {
    /// Writes a list that is in the order of its addresses.
    ///
    /// # Errors
    /// `Config`: the folder cannot be written. `Usage`: the list is empty or too long.
    pub fn write(folder: &Path, contract: &str, label: &str, entries: &[Entry]) -> Result<Self> {
        let leaves = u32::try_from(entries.len()).unwrap_or(u32::MAX);
        let tree = Tree::new(hashes(contract, label, 0, entries.iter().map(pair))?)
            .ok_or_else(|| Error::Usage("there is no account in the list".into()))?;
        let total: u128 = entries.iter().fold(0, |sum, entry| sum.saturating_add(entry.amount));
        let parts = entries.chunks(PART);
        let first = parts.clone().filter_map(|part| part.first()).map(|entry| entry.account.clone());
        let summary = Summary {
            contract: contract.into(),
            label: label.into(),
            root: hex::encode(tree.root()),
            leaves,
            total: total.to_string(),
            first: first.collect(),
        };
        let failed = |error: std::io::Error| Error::Config(format!("{}: {error}", folder.display()));
        fs::create_dir_all(folder.join("parts")).map_err(failed)?;
        for (number, part) in parts.enumerate() {
            let proof = tree.proof(number.saturating_mul(PART)).unwrap_or_default();
            let beside = proof.iter().skip(levels_of_a_part(entries.len())).map(hex::encode).collect();
            let entries =
                part.iter().map(|entry| (entry.account.clone(), entry.amount.to_string())).collect();
            write(&folder.join(part_name(number)), &Part { entries, beside })?;
        }
        write(&folder.join("summary.json"), &summary)?;
        Ok(Self { folder: folder.into(), summary })
    }

    /// # Errors
    /// `Config`: there is no published list in the folder.
    pub fn open(folder: &Path) -> Result<Self> {
        Ok(Self { folder: folder.into(), summary: json::load("airdrop file", &folder.join("summary.json"))? })
    }

    fn part(&self, number: usize) -> Result<Part> {
        json::load("airdrop file", &self.folder.join(part_name(number)))
    }

    /// The claim of an account; none if it is not on the list.
    ///
    /// # Errors
    /// `Config`: its part cannot be read.
    pub fn claim(&self, account: &str) -> Result<Option<Claim>> {
        let number = self.summary.first.partition_point(|first| first.as_str() <= account);
        let Some(number) = number.checked_sub(1) else {
            return Ok(None);
        };
        let Part { entries, beside } = self.part(number)?;
        let Some(place) = entries.iter().position(|(own, _)| own == account) else {
            return Ok(None);
        };
        let Summary { contract, label, leaves, .. } = &self.summary;
        let start = number.saturating_mul(PART);
        let first = u32::try_from(start).unwrap_or(u32::MAX);
        let mut hashes =
            hashes(contract, label, first, entries.iter().map(units).collect::<Result<Vec<_>>>()?)?;
        if usize::try_from(*leaves).unwrap_or(usize::MAX) > PART {
            hashes.resize(PART, EMPTY);
        }
        let damaged = || Error::Config(format!("part {number} of the list {label} is damaged"));
        let below = Tree::new(hashes).and_then(|tree| tree.proof(place)).ok_or_else(damaged)?;
        let above = beside.iter().map(|text| {
            hex::decode(text).ok().and_then(|bytes| Hash::try_from(bytes).ok()).ok_or_else(damaged)
        });
        let proof = below.into_iter().map(Ok).chain(above).collect::<Result<_>>()?;
        let amount = entries.get(place).map(units).ok_or_else(damaged)??.1;
        Ok(Some(Claim {
            index: first.saturating_add(u32::try_from(place).unwrap_or(u32::MAX)),
            amount,
            proof,
        }))
    }

    /// The whole list, recounted: the root, number and sum that follow from its parts.
    ///
    /// # Errors
    /// `Config`: a part cannot be read.
    pub fn recount(&self) -> Result<(String, u32, u128)> {
        let Summary { contract, label, first, .. } = &self.summary;
        let (mut all, mut total) = (vec![], 0u128);
        for number in 0..first.len() {
            let Part { entries, .. } = self.part(number)?;
            let entries = entries.iter().map(units).collect::<Result<Vec<_>>>()?;
            total = entries.iter().fold(total, |sum, (_, amount)| sum.saturating_add(*amount));
            let start = u32::try_from(all.len()).unwrap_or(u32::MAX);
            all.extend(hashes(contract, label, start, entries)?);
        }
        let leaves = u32::try_from(all.len()).unwrap_or(u32::MAX);
        let root = Tree::new(all).map(|tree| hex::encode(tree.root())).unwrap_or_default();
        Ok((root, leaves, total))
    }
}

/// Hashes within a part: the others stand beside all of it.
fn levels_of_a_part(entries: usize) -> usize {
    let levels = mars_merkle::proof_length(u32::try_from(entries.min(PART)).unwrap_or(u32::MAX));
    usize::try_from(levels).unwrap_or(usize::MAX)
}

fn pair(entry: &Entry) -> (&str, u128) {
    (&entry.account, entry.amount)
}

fn units((account, amount): &(String, String)) -> Result<(&str, u128)> {
    let amount = amount.parse().map_err(|_| Error::Config(format!("{amount:?} is not a number of uxms")))?;
    Ok((account, amount))
}

fn hashes<'a>(
    contract: &str,
    label: &str,
    first: u32,
    entries: impl IntoIterator<Item = (&'a str, u128)>,
) -> Result<Vec<Hash>> {
    let leaf = |(index, (account, amount)): (u32, (&str, u128))| {
        let leaf = Leaf { contract, label, index, account, amount };
        leaf.hash().ok_or_else(|| Error::Usage(format!("{account:?} is too long for an address")))
    };
    (first..).zip(entries).map(leaf).collect()
}

fn part_name(number: usize) -> String {
    format!("parts/{number:04}.json")
}

pub(crate) fn write(path: &Path, value: &impl Serialize) -> Result<()> {
    let text = serde_json::to_vec(value).map_err(|error| Error::Internal(error.to_string()))?;
    fs::write(path, text).map_err(|error| Error::Config(format!("{}: {error}", path.display())))
}

#[cfg(test)]
mod tests {
    use mars_merkle::root_of;

    use super::*;

    fn entries(count: usize) -> Vec<Entry> {
        let numbered = (0..count).zip(1..);
        numbered.map(|(at, amount)| Entry { account: format!("mars1{at:07}"), amount }).collect()
    }

    #[test]
    fn everybody_finds_their_proof_in_their_part() {
        for count in [1, 2, 1_000, 1_024, 1_025, 3_000] {
            let folder = tempfile::tempdir().unwrap();
            let list = entries(count);
            let published = Published::write(folder.path(), "mars1airdrop", "june", &list).unwrap();
            let root = hex::decode(&published.summary.root).unwrap();
            let opened = Published::open(folder.path()).unwrap();
            for index in [0, count / 2, count - 1] {
                let Entry { account, amount } = &list[index];
                let claim = opened.claim(account).unwrap().unwrap();
                assert_eq!((usize::try_from(claim.index), claim.amount), (Ok(index), *amount));
                let leaf = Leaf {
                    contract: "mars1airdrop",
                    label: "june",
                    index: claim.index,
                    account,
                    amount: claim.amount,
                };
                let found = root_of(leaf.hash().unwrap(), claim.index, &claim.proof);
                assert_eq!(found.as_slice(), root, "{index} of {count}");
                let expected = mars_merkle::proof_length(count.try_into().unwrap());
                assert_eq!(claim.proof.len(), usize::try_from(expected).unwrap());
            }
            assert_eq!(opened.claim("mars1zz").unwrap(), None);
            assert_eq!(opened.claim("a").unwrap(), None);
            let (recounted, leaves, total) = opened.recount().unwrap();
            assert_eq!((recounted, usize::try_from(leaves)), (opened.summary.root.clone(), Ok(count)));
            assert_eq!(total.to_string(), opened.summary.total);
        }
    }

    #[test]
    fn files_can_have_a_byte_order_mark() {
        let folder = tempfile::tempdir().unwrap();
        Published::write(folder.path(), "mars1airdrop", "june", &entries(5)).unwrap();
        for path in ["summary.json", "parts/0000.json"].map(|name| folder.path().join(name)) {
            fs::write(&path, format!("\u{feff}{}\r\n", fs::read_to_string(&path).unwrap())).unwrap();
        }
        let claim = Published::open(folder.path()).unwrap().claim("mars10000004").unwrap();
        assert_eq!(claim.unwrap().amount, 5);
    }

    #[test]
    fn a_changed_part_is_found() {
        let folder = tempfile::tempdir().unwrap();
        let published = Published::write(folder.path(), "mars1airdrop", "june", &entries(5)).unwrap();
        let path = folder.path().join("parts/0000.json");
        let changed = fs::read_to_string(&path).unwrap().replace("\"5\"", "\"500\"");
        fs::write(&path, changed).unwrap();
        assert_ne!(published.recount().unwrap().0, published.summary.root);
        fs::remove_file(&path).unwrap();
        assert!(published.recount().is_err());
    }
}
