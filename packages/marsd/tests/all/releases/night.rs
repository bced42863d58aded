//! The chains of the releases before the last. Like every module of this name, it runs only at night.

mod long_proposals;
mod upgrade;

use std::{fs, thread};

use super::{LAST, assert_route_is_unchanged, failures, stored};

#[test]
fn commands_work_on_the_chain_of_every_earlier_release() {
    let folders =
        fs::read_dir(stored("")).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let releases: Vec<String> =
        folders.filter(|name| name != LAST && stored(name).join("chain.dump").exists()).collect();
    assert!(releases.len() >= 6, "{releases:?}");
    let failures: Vec<String> = thread::scope(|scope| {
        let runs: Vec<_> = releases.iter().map(|release| scope.spawn(move || failures(release))).collect();
        runs.into_iter().flat_map(|run| run.join().unwrap()).collect()
    });
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_hyperlane_route_in_base_units_is_still_described_by_its_files() {
    assert_route_is_unchanged("0.19.0");
}

#[test]
fn the_hyperlane_route_of_release_0_20_is_still_described_by_its_files() {
    assert_route_is_unchanged("0.20.0");
}
