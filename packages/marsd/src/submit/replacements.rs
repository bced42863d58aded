//! Records which transaction replaced which, so that `query tx` finds the outcome under the hash of any version.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use mars_client::tx::{Replacement, Sent};

use crate::context::Context;
use crate::failure::Failure;
use crate::receipt::tx::report_replacement;

/// Each line has the hash of a transaction, and that of its replacement.
fn path(context: &Context) -> PathBuf {
    context.file(None, "replacements")
}

/// Records and reports a replacement. Without a record it must not be sent: a user who looked up only the first
/// hash would find nothing, and pay again.
pub fn announce(context: &Context, replacement: &Replacement) -> bool {
    let path = path(context);
    append(&path, &replacement.replaces, &replacement.txhash)
        .inspect(|()| {
            if let Some(sent) = context.record.unsettled() {
                super::remember(context, &Sent { bytes: replacement.bytes.clone().into(), ..sent });
            }
            report_replacement(context, replacement);
        })
        .inspect_err(|error| context.warn(format!("the fee is not raised: {}: {error}", path.display())))
        .is_ok()
}

fn append(path: &Path, old: &str, new: &str) -> io::Result<()> {
    let mut file = File::options().create(true).append(true).open(path)?;
    // The first line feed ends whatever a failed write has left.
    file.write_all(format!("\n{old} {new}\n").as_bytes())?;
    file.sync_data()
}

/// The hashes of all versions of a transaction, oldest first.
pub fn versions(context: &Context, txhash: &str) -> Result<Vec<String>, Failure> {
    let path = path(context);
    match fs::read_to_string(&path) {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            Err(Failure::config(format!("{} cannot be read: {error}", path.display())))
        }
        record => Ok(linked(&record.unwrap_or_default(), txhash)),
    }
}

fn linked(record: &str, txhash: &str) -> Vec<String> {
    // A line that was cut short stands for a replacement that was never sent.
    let is_whole = |(old, new): &(&str, &str)| old.len() == new.len();
    let links = || record.lines().filter_map(|line| line.split_once(' ')).filter(is_whole);
    let first =
        links().rfold(txhash, |hash, (old, new)| if new.eq_ignore_ascii_case(hash) { old } else { hash });
    let mut versions = vec![first.to_string()];
    for (old, new) in links() {
        if versions.iter().any(|version| version.eq_ignore_ascii_case(old)) {
            versions.push(new.into());
        }
    }
    versions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_version_leads_to_all_others() {
        let record = "A1 A2\nB1 B2\nA2 A3\n";
        for txhash in ["A1", "a2", "A3"] {
            assert_eq!(linked(record, txhash), ["A1", "A2", "A3"]);
        }
        assert_eq!(linked(record, "C1"), ["C1"]);
    }

    #[test]
    fn a_line_that_was_cut_short_affects_no_other() {
        let file = tempfile::NamedTempFile::new().unwrap();
        for cut in ["A", "A2", "A2 ", "A2 A"] {
            fs::write(&file, format!("A1 A2\n{cut}")).unwrap();
            append(file.path(), "B1", "B2").unwrap();
            let record = fs::read_to_string(&file).unwrap();
            assert_eq!([linked(&record, "A1"), linked(&record, "B1")], [["A1", "A2"], ["B1", "B2"]], "{cut}");
        }
    }
}
