//! Loads the stored state of earlier releases into the current code. Every query must return the same
//! response as before, and everything must continue to work. RELEASING.md explains when
//! the files are written.

mod continuation;
mod deployment;
mod limits;
mod responses;
mod treasury;

use std::fs;
use std::path::PathBuf;

use mars_testing::{Contract, Mars};

use continuation::continue_using;
use deployment::used_deployment;
use responses::responses;

/// Every released version of the contracts, grouped by the state that it stores. Only the first of a group
/// has files, because the states of the others differ in nothing but the version string.
const RELEASES: &[&[&str]] = &[
    &["0.1.0"],
    &["0.2.0"],
    &["0.3.0"],
    &["0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0"],
    &["0.11.0", "0.12.0", "0.13.0", "0.14.0", "0.15.0"],
    &["0.16.0"],
    &["0.17.0"],
    &["0.18.0"],
    &["0.19.0"],
    &["0.20.0", "0.21.0", "0.22.0"],
    &["0.23.0"],
];

fn file(name: &str) -> PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "tests", "frozen", name].iter().collect()
}

/// The version of the contracts, which need not be that of this crate.
fn current_version() -> String {
    Mars::deploy().version(Contract::Treasury).version
}

fn is_released(version: &str) -> bool {
    RELEASES.concat().contains(&version)
}

/// The version whose files the latest release uses.
fn latest() -> &'static str {
    RELEASES.last().unwrap()[0]
}

fn state_of(release: &str) -> String {
    state_in(RELEASES.iter().find(|group| group.contains(&release)).unwrap()[0], release)
}

/// The state in the file of `frozen`, as `version` stores it.
fn state_in(frozen: &str, version: &str) -> String {
    let field = |version: &str| format!(r#""version":"{version}""#);
    fs::read_to_string(file(&format!("{frozen}.state"))).unwrap().replace(&field(frozen), &field(version))
}

/// Whether this version needs files of its own, because it stores something else than the latest release.
fn is_new_format(version: &str, state: &str) -> bool {
    !is_released(version) && state != state_in(latest(), version)
}

fn updating() -> bool {
    std::env::var_os("UPDATE_SNAPSHOTS").is_some()
}

#[track_caller]
fn assert_same_lines(now: &str, frozen: &str, what: &str) {
    let help = "see RELEASING.md";
    for (number, (now, frozen)) in now.lines().zip(frozen.lines()).enumerate() {
        assert_eq!(now, frozen, "line {} of {what}; {help}", number + 1);
    }
    assert_eq!(now.lines().count(), frozen.lines().count(), "lines of {what}; {help}");
}

#[test]
fn the_stored_format_of_this_version_does_not_change() {
    let (version, state) = (current_version(), used_deployment().export_state());
    let own = file(&format!("{version}.state"));
    if updating() && is_new_format(&version, &state) {
        fs::write(&own, &state).unwrap();
    }
    let frozen = if own.exists() { &version } else { latest() };
    assert_same_lines(&state, &state_in(frozen, &version), &format!("the state of {version}"));
}

#[test]
fn every_frozen_state_belongs_to_a_release_or_to_this_version() {
    let current = current_version();
    for entry in fs::read_dir(file("")).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        if let Some(version) = name.strip_suffix(".state") {
            assert!(is_released(version) || version == current, "add {version} to RELEASES");
        }
    }
}

#[test]
fn the_state_of_every_release_can_be_migrated() {
    let current = current_version();
    for group in RELEASES {
        for release in *group {
            assert_migrates(release, group[0], &state_of(release), &current);
        }
    }
    // Not from the file, which the first test may still have to update.
    let state = used_deployment().export_state();
    if is_new_format(&current, &state) {
        assert_migrates(&current, &current, &state, &current);
    }
}

fn assert_migrates(release: &str, frozen: &str, state: &str, current: &str) {
    let mut mars = Mars::import_state(state);
    assert_eq!(mars.export_state(), state);
    let mut contracts = Contract::ALL.to_vec();
    contracts.retain(|contract| ![Contract::Lp, Contract::Outbox].contains(contract) && mars.has(*contract));
    for contract in contracts {
        assert_eq!(mars.version(contract).version, release);
        // The current version's responses are frozen as they are, for later migrations to preserve.
        if release != current {
            mars.migrate(contract).unwrap();
        }
        assert_eq!(mars.version(contract).version, current);
    }
    let (answers, now) = (file(&format!("{frozen}.answers")), responses(&mars));
    if updating() && frozen == release {
        fs::write(&answers, &now).unwrap();
    }
    assert_same_lines(&now, &fs::read_to_string(answers).unwrap(), &format!("the responses of {release}"));
    mars.assert_invariants();
    continue_using(&mut mars);
}
