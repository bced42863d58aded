//! The fees that a key has paid today. They are kept in a file, so that the limit holds across runs and processes.

use std::fs::{DirBuilder, File};
use std::io::{self, Seek, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};

use cosmwasm_std::Uint128;
use mars_client::{Error, Result};

const DAY: u64 = 86_400;

pub struct Spending {
    /// Holds a day since 1970, and that day's fees in base units.
    file: PathBuf,
    day: u64,
}

impl Spending {
    /// The record lies beside the key's `lock` file.
    pub fn new(lock: &Path, now: u64) -> Self {
        let mut file = lock.as_os_str().to_owned();
        file.push(".spent");
        Self { file: file.into(), day: now / DAY }
    }

    /// Counts a fee before it is paid, so that a crash cannot hide it.
    pub fn reserve(&self, fee: Uint128, limit: Uint128, denom: &str) -> Result<()> {
        let fits = |spent: Uint128| spent.saturating_add(fee) <= limit;
        let spent = self.update(|spent| if fits(spent) { spent.saturating_add(fee) } else { spent })?;
        if fits(spent) {
            return Ok(());
        }
        Err(Error::Usage(format!(
            "the fee of {fee}{denom} exceeds what is left for today: the key has spent {spent}{denom}, and \
             max_daily_spend stops this job at {limit}{denom}"
        )))
    }

    /// Takes back a fee that was not charged.
    pub fn release(&self, fee: Uint128) -> Result<()> {
        self.update(|spent| spent.saturating_sub(fee)).map(drop)
    }

    /// Returns the amount before the change.
    fn update(&self, change: impl Fn(Uint128) -> Uint128) -> Result<Uint128> {
        let update = || {
            if let Some(folder) = self.file.parent() {
                DirBuilder::new().recursive(true).mode(0o700).create(folder)?;
            }
            let mut file =
                File::options().read(true).write(true).create(true).truncate(false).open(&self.file)?;
            file.lock()?;
            let record = self.parse(&io::read_to_string(&file)?);
            let (day, spent) = record.ok_or_else(|| io::Error::other("it is damaged; delete it"))?;
            // In place and with a fixed length, so that a full disk does not stop the prices.
            file.rewind()?;
            file.write_all(format!("{day:<15} {:>39}\n", change(spent).u128()).as_bytes())?;
            Ok(spent)
        };
        update().map_err(|error: io::Error| {
            Error::Config(format!("record of fees {}: {error}", self.file.display()))
        })
    }

    fn parse(&self, text: &str) -> Option<(u64, Uint128)> {
        let new_day = (self.day, Uint128::zero());
        if text.is_empty() {
            return Some(new_day);
        }
        let (day, spent) = text.split_once(' ')?;
        let (day, spent) = (day.parse().ok()?, spent.trim().parse().ok()?);
        // Around midnight, another process may have seen the next day first.
        Some(if (self.day..=self.day + 1).contains(&day) { (day, spent) } else { new_day })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_record_of_0_17_still_counts() {
        let stored = std::fs::read_to_string("tests/stored/0.17.0/key.spent").unwrap();
        let [day, spent] = [0, 1].map(|at| stored.split_whitespace().nth(at).unwrap());
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("key.spent"), &stored).unwrap();
        let spending = Spending::new(&folder.path().join("key"), day.parse::<u64>().unwrap() * DAY);
        let refused = spending.reserve(Uint128::one(), spent.parse().unwrap(), "umars").unwrap_err();
        assert!(refused.to_string().contains(&format!("has spent {spent}umars")), "{refused}");
    }

    #[test]
    fn the_limit_holds_across_runs_until_the_next_day() {
        let folder = tempfile::tempdir().unwrap();
        let at = |now| Spending::new(&folder.path().join("locks/key"), now);
        let pays = |now, fee: u128| at(now).reserve(fee.into(), Uint128::new(10), "u").is_ok();
        assert_eq!([pays(0, 6), pays(1, 5), pays(DAY - 1, 4), pays(DAY - 1, 1)], [true, false, true, false]);
        at(DAY - 1).release(Uint128::one()).unwrap();
        assert!(pays(DAY - 1, 1));
        assert_eq!([pays(DAY, 10), pays(DAY - 1, 1), pays(DAY, 1)], [true, false, false]);
    }
}
