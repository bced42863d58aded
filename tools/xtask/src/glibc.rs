//! Keeps a release from needing a newer C library than the manual states.
//!
//! The linker binds a binary to the glibc of the machine that builds it, and older systems then refuse to start it.

use std::path::Path;

use anyhow::{Result, bail};

use crate::process::{Run, command};

/// The glibc of Ubuntu 22.04. The workflows build on Debian 12, whose 2.36 adds nothing that we use.
const OLDEST_SUPPORTED: &str = "2.35";

/// Fails if a binary or library would not load with the oldest supported glibc.
pub fn require_supported(file: &Path) -> Result<()> {
    if cfg!(all(target_os = "linux", target_env = "gnu")) { require(file, OLDEST_SUPPORTED) } else { Ok(()) }
}

fn require(file: &Path, max: &str) -> Result<()> {
    let listing =
        command("readelf").env("LC_ALL", "C").args(["--version-info", "--wide"]).arg(file).text()?;
    if let Some(needed) = newest_above(&listing, max) {
        bail!(
            "{} needs glibc {needed}, but a release must run with {max}; build it on Ubuntu 22.04 or Debian 12",
            file.display()
        );
    }
    Ok(())
}

fn newest_above<'a>(listing: &'a str, max: &str) -> Option<&'a str> {
    let needed = listing.split("Name: GLIBC_").skip(1).filter_map(|rest| rest.split_whitespace().next());
    needed.max_by_key(|version| numbers(version)).filter(|version| numbers(version) > numbers(max))
}

/// Named features such as `ABI_DT_RELR` began with 2.36, so they count as newer than any number.
fn numbers(version: &str) -> Vec<u32> {
    version.split('.').map(|part| part.parse().unwrap_or(u32::MAX)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_compared_as_numbers() {
        let listing =
            "Name: GLIBC_2.4  Flags: none\nName: GCC_4.2.0  Flags: none\nName: GLIBC_2.35  Flags: none\n";
        assert_eq!(newest_above(listing, "2.35"), None);
        for newer in ["2.39", "ABI_DT_RELR"] {
            assert_eq!(
                newest_above(&format!("Name: GLIBC_{newer}  Flags: none\n{listing}"), "2.35"),
                Some(newer)
            );
        }
    }

    #[test]
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    fn a_program_that_needs_a_newer_glibc_is_refused() {
        let error = require(&std::env::current_exe().unwrap(), "2.1").unwrap_err().to_string();
        assert!(error.contains(" needs glibc ") && error.contains("must run with 2.1;"), "{error}");
    }

    #[test]
    fn the_manual_states_the_same_version() {
        let page = include_str!("../../../docs/guides/tutorial.md");
        assert!(page.contains(&format!("glibc {OLDEST_SUPPORTED} or newer")));
    }
}
