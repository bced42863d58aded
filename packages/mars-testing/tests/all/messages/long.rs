//! The page takes long to generate, because every sample is sent as every role and under every pause.

use std::{env, fs};

use crate::audit::root;

#[test]
fn the_reference_page_matches_the_contracts() {
    let page = super::page();
    let path = root().join("docs/reference/messages.md");
    if env::var_os("UPDATE_SNAPSHOTS").is_some() {
        fs::write(path, page).unwrap();
        return;
    }
    let committed = fs::read_to_string(path).unwrap_or_default();
    let stale = committed.lines().zip(page.lines()).find(|(there, here)| there != here);
    assert!(
        committed == page,
        "docs/reference/messages.md is out of date; run scripts/generate messages and review the changes. First difference: {stale:?}"
    );
}
