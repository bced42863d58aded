//! A published list: a summary, and parts of 1,024 accounts. Each part is enough to prove its own claims.

use std::path::{Path, PathBuf};

use mars_merkle::{EMPTY, Hash, Leaf, Tree};
use mars_types::airdrop::MAX_LEAVES;
use serde::{Deserialize, Serialize};

use crate::io::atomic_file::{Batch, PUBLIC};
use crate::io::json;
use crate::io::text::{quoted, shortened};
use crate::protocol::airdrop::Entry;
use crate::{Error, Result};

/// Accounts per part, which form a complete subtree.
pub const PART: usize = 1_024;

/// The values needed to open a campaign.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// Address of the airdrop contract.
    pub contract: String,
    pub label: String,
    /// Merkle root, in hexadecimal.
    pub root: String,
    pub leaves: u32,
    /// Sum of all allocations, in uxms.
    pub total: String,
    /// The first account of each part, in order.
    pub first: Vec<String>,
}

impl Summary {
    /// The summary of a list that is sorted by address.
    ///
    /// # Errors
    /// `Usage`: the list is empty or too long.
    pub fn of(contract: &str, label: &str, entries: &[Entry]) -> Result<Self> {
        Ok(build(contract, label, entries)?.0)
    }

    /// The total as a number.
    ///
    /// # Errors
    /// `Config`: it is not one.
    pub fn uxms(&self) -> Result<u128> {
        uxms(&self.total)
    }
}

/// Accounts sorted by address, and the sibling hashes from their subtree up to the root.
#[derive(Debug, Serialize, Deserialize)]
struct Part {
    entries: Vec<(String, String)>,
    beside: Vec<String>,
}

/// An account's allocation and Merkle proof.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    pub index: u32,
    /// Amount in uxms.
    pub amount: u128,
    pub proof: Vec<Hash>,
}

/// A folder with a published list.
pub struct Published {
    folder: PathBuf,
    pub summary: Summary,
}

impl Published {
    /// Whether the folder holds a list, even a damaged one.
    pub fn exists(folder: &Path) -> bool {
        folder.join("summary.json").exists() || folder.join(part_name(0)).exists()
    }

    /// Adds a list that is sorted by address to `files`. Their commit replaces any list in the folder.
    ///
    /// # Errors
    /// `Config`: the folder cannot be written. `Usage`: the list is empty or too long.
    pub fn draft(
        files: &mut Batch,
        folder: &Path,
        contract: &str,
        label: &str,
        entries: &[Entry],
    ) -> Result<Self> {
        let (summary, tree) = build(contract, label, entries)?;
        for (number, part) in entries.chunks(PART).enumerate() {
            let beside = beside(&tree, number, entries.len());
            let entries =
                part.iter().map(|entry| (entry.account.clone(), entry.amount.to_string())).collect();
            files.add(&folder.join(part_name(number)), compact(&Part { entries, beside })?, PUBLIC)?;
        }
        let stale = (summary.first.len()..usize::MAX).map(|number| folder.join(part_name(number)));
        stale.take_while(|path| path.exists()).for_each(|path| files.remove(path));
        files.add(&folder.join("summary.json"), compact(&summary)?, PUBLIC)?;
        Ok(Self { folder: folder.into(), summary })
    }

    #[cfg(test)]
    pub(super) fn write(folder: &Path, contract: &str, label: &str, entries: &[Entry]) -> Result<Self> {
        let mut files = Batch::default();
        let list = Self::draft(&mut files, folder, contract, label, entries)?;
        files.commit().map(|()| list)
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
        let found = Summary::of(&self.summary.contract, &self.summary.label, &entries_of(&self.parts()?)?)?;
        let total = found.uxms()?;
        Ok((found.root, found.leaves, total))
    }

    /// Checks that every account finds its entry and a valid proof of it. Returns all entries.
    ///
    /// # Errors
    /// `Config`: a file is missing or damaged.
    pub fn verify(&self) -> Result<Vec<Entry>> {
        let damaged =
            |why: String| Error::Config(format!("the list in {} is damaged: {why}", self.folder.display()));
        let Summary { contract, label, root, leaves, total, first } = &self.summary;
        let parts = self.parts()?;
        let entries = entries_of(&parts)?;
        let (found, tree) = build(contract, label, &entries).map_err(|error| damaged(error.to_string()))?;
        if (&found.root, &found.leaves, &found.total) != (root, leaves, total) {
            return Err(damaged(format!(
                "its parts give root {} for {} accounts and {} uxms, but its summary says {} for {leaves} accounts and {}",
                found.root,
                found.leaves,
                found.total,
                shortened(root),
                shortened(total)
            )));
        }
        let mut neighbors = entries.iter().zip(entries.iter().skip(1));
        if let Some((_, entry)) = neighbors.find(|(before, entry)| before.account >= entry.account) {
            return Err(damaged(format!("{} is repeated or out of order", quoted(&entry.account))));
        }
        if found.first != *first {
            return Err(damaged("its summary does not name the first account of each part".into()));
        }
        // A proof consists of sibling hashes within the part, followed by those above it.
        for (number, (part, expected)) in parts.iter().zip(entries.chunks(PART)).enumerate() {
            if part.entries.len() != expected.len() || part.beside != beside(&tree, number, entries.len()) {
                return Err(damaged(format!("the proofs in {} do not match the root", part_name(number))));
            }
        }
        Ok(entries)
    }

    fn parts(&self) -> Result<Vec<Part>> {
        (0..self.summary.first.len()).map(|number| self.part(number)).collect()
    }
}

fn build(contract: &str, label: &str, entries: &[Entry]) -> Result<(Summary, Tree)> {
    let leaves =
        u32::try_from(entries.len()).ok().filter(|leaves| *leaves <= MAX_LEAVES).ok_or_else(|| {
            Error::Usage(format!(
                "the list has {} accounts; a campaign takes at most {MAX_LEAVES}",
                entries.len()
            ))
        })?;
    let tree = Tree::new(hashes(contract, label, 0, entries.iter().map(pair))?)
        .ok_or_else(|| Error::Usage("there is no account in the list".into()))?;
    let total: u128 = entries.iter().fold(0, |sum, entry| sum.saturating_add(entry.amount));
    let summary = Summary {
        contract: contract.into(),
        label: label.into(),
        root: hex::encode(tree.root()),
        leaves,
        total: total.to_string(),
        first: entries.iter().step_by(PART).map(|entry| entry.account.clone()).collect(),
    };
    Ok((summary, tree))
}

fn entries_of(parts: &[Part]) -> Result<Vec<Entry>> {
    let all = parts.iter().flat_map(|part| &part.entries);
    all.map(|(account, amount)| Ok(Entry { account: account.clone(), amount: uxms(amount)? })).collect()
}

/// The hashes that all proofs of a part end with.
fn beside(tree: &Tree, part: usize, entries: usize) -> Vec<String> {
    let proof = tree.proof(part.saturating_mul(PART)).unwrap_or_default();
    proof.iter().skip(levels_of_a_part(entries)).map(hex::encode).collect()
}

/// The number of proof hashes within a part. The remaining ones are shared by all its accounts.
fn levels_of_a_part(entries: usize) -> usize {
    let levels = mars_merkle::proof_length(u32::try_from(entries.min(PART)).unwrap_or(u32::MAX));
    usize::try_from(levels).unwrap_or(usize::MAX)
}

fn pair(entry: &Entry) -> (&str, u128) {
    (&entry.account, entry.amount)
}

fn units((account, amount): &(String, String)) -> Result<(&str, u128)> {
    Ok((account, uxms(amount)?))
}

fn uxms(text: &str) -> Result<u128> {
    text.parse().map_err(|_| Error::Config(format!("{} is not a number of uxms", quoted(text))))
}

fn hashes<'a>(
    contract: &str,
    label: &str,
    first: u32,
    entries: impl IntoIterator<Item = (&'a str, u128)>,
) -> Result<Vec<Hash>> {
    let leaf = |(index, (account, amount)): (u32, (&str, u128))| {
        let leaf = Leaf { contract, label, index, account, amount };
        leaf.hash()
            .ok_or_else(|| Error::Usage(format!("the label or the address {} is too long", quoted(account))))
    };
    (first..).zip(entries).map(leaf).collect()
}

fn part_name(number: usize) -> String {
    format!("parts/{number:04}.json")
}

pub(crate) fn compact(value: &impl Serialize) -> Result<Vec<u8>> {
    serde_json::to_vec(value).map_err(|error| Error::Internal(error.to_string()))
}

#[cfg(test)]
mod tests {
    use std::fs;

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
            assert_eq!(opened.verify().unwrap(), list);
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
    fn damage_that_keeps_the_root_is_found() {
        let refusal = |list: &[Entry], damage: fn(&mut Summary, &mut [Part])| {
            let folder = tempfile::tempdir().unwrap();
            let mut published = Published::write(folder.path(), "mars1airdrop", "june", list).unwrap();
            let mut parts = published.parts().unwrap();
            damage(&mut published.summary, &mut parts);
            for (number, part) in parts.iter().enumerate() {
                fs::write(folder.path().join(part_name(number)), compact(part).unwrap()).unwrap();
            }
            assert_eq!(published.recount().unwrap().0, published.summary.root);
            published.verify().unwrap_err().to_string()
        };
        let mut list = entries(PART + 2);
        assert!(refusal(&list, |_, parts| parts[1].beside[0] = "00".repeat(32)).contains("0001.json"));
        assert!(refusal(&list, |summary, _| summary.first[1].push('z')).contains("first account"));
        let moved = refusal(&list, |_, parts| {
            let entry = parts[1].entries.remove(0);
            parts[0].entries.push(entry);
        });
        assert!(moved.contains("0000.json"));
        list[1] = list[0].clone();
        assert!(refusal(&list, |_, _| {}).contains("repeated"));
    }

    #[test]
    fn a_shorter_list_leaves_no_part_of_the_one_before() {
        let folder = tempfile::tempdir().unwrap();
        for count in [PART + 1, 1] {
            Published::write(folder.path(), "mars1airdrop", "june", &entries(count)).unwrap();
        }
        assert_eq!(fs::read_dir(folder.path().join("parts")).unwrap().count(), 1);
    }

    #[test]
    fn a_list_that_no_campaign_takes_is_refused() {
        let list = vec![Entry { account: String::new(), amount: 1 }; 1_048_577];
        assert!(
            Summary::of("mars1airdrop", "june", &list).unwrap_err().to_string().contains("at most 1048576")
        );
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
