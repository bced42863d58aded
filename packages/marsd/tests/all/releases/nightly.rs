//! The chains of the releases before the last. Like every module of this name, it runs only nightly.

mod long_proposals;
mod under_way_in_0_21;
mod under_way_in_0_22;
mod upgrade;

use std::{fs, thread};

use super::{
    assert_route_is_unchanged, assert_usable_after_the_upgrade, assert_usable_before_the_upgrade, stored,
};

fn for_every_release(check: fn(&str)) {
    let folders =
        fs::read_dir(stored("")).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let releases: Vec<String> = folders.filter(|name| stored(name).join("chain.dump").exists()).collect();
    assert!(releases.len() >= 9, "{releases:?}");
    thread::scope(|scope| {
        for release in releases {
            thread::Builder::new()
                .name(release.clone())
                .spawn_scoped(scope, move || check(&release))
                .unwrap();
        }
    });
}

#[test]
fn prices_exits_pauses_and_votes_work_on_every_release() {
    for_every_release(assert_usable_before_the_upgrade);
}

#[test]
fn every_command_works_once_any_release_is_upgraded() {
    for_every_release(assert_usable_after_the_upgrade);
}

#[test]
fn a_hyperlane_route_in_base_units_is_still_described_by_its_files() {
    assert_route_is_unchanged("0.19.0");
}

#[test]
fn the_hyperlane_route_of_release_0_20_is_still_described_by_its_files() {
    assert_route_is_unchanged("0.20.0");
}

#[test]
fn the_hyperlane_route_of_release_0_21_is_still_described_by_its_files() {
    assert_route_is_unchanged("0.21.0");
}

#[test]
fn the_hyperlane_route_of_release_0_22_is_still_described_by_its_files() {
    assert_route_is_unchanged("0.22.0");
}
