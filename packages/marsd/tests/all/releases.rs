//! This marsd opens and upgrades the chains and the files of every release, which are in `tests/stored`.

mod cases;
mod collection;
mod mars_chain;
mod nightly;
mod upgrade;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use mars_client::protocol::older::OLDEST_SUPPORTED;
use mars_client::tx::wasm::checksum;
use mars_deploy::releases::Released;
use serde_json::{Value, json};

use self::cases::{BEFORE_UPGRADE, Case, EVERY_COMMAND, cases, is_before};
use self::upgrade::migrate_all;
use crate::bench::{Home, text};
use crate::production::failed_coin::{assert_fails, paused};
use crate::protocol::Protocol;
use crate::start::Running;
use crate::up::up;

/// Most tests of the other releases are in [`nightly`].
pub const LAST: &str = "0.23.0";

fn stored(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored").join(path)
}

/// Unpacks the contracts of a release into the folder `artifacts` of the home directory.
fn unpack_contracts(release: &str, home: &Home) -> PathBuf {
    let (archive, folder) = (stored(release).join("contracts.tar.xz"), home.folder.path().join("artifacts"));
    fs::create_dir(&folder).unwrap();
    assert!(Command::new("tar").arg("-xJf").arg(archive).arg("-C").arg(&folder).status().unwrap().success());
    folder
}

/// Continues the stored chain of a release. Its time moves only with its blocks.
pub fn open(release: &str) -> (Home, Running) {
    open_in(release, &stored(release))
}

fn open_in(release: &str, folder: &Path) -> (Home, Running) {
    let home = Home::empty();
    let path = |name: &str| home.folder.path().join(name);
    // The dump has no codes, so they go where a chain keeps them.
    let codes = path("embedded/code/state/wasm");
    fs::create_dir_all(&codes).unwrap();
    for file in fs::read_dir(unpack_contracts(release, &home)).unwrap() {
        let code = fs::read(file.unwrap().path()).unwrap();
        fs::write(codes.join(hex::encode(checksum(&code))).with_extension("wasm"), code).unwrap();
    }
    fs::write(path("network.json"), fs::read(folder.join("network.json")).unwrap()).unwrap();
    fs::write(path("keeper.toml"), include_str!("releases/keeper.toml")).unwrap();
    fs::write(path("params.toml"), include_str!("releases/params.toml")).unwrap();
    fs::write(path("pause.toml"), include_str!("releases/pause.toml")).unwrap();
    let chain = Running::with(&home, &["--step", "1s"]);
    home.result(&["dev", "load", folder.join("chain.dump").to_str().unwrap()]);
    (home, chain)
}

/// Runs a list of commands on the chain of a release, and fails with all that gave another result.
fn assert_commands(home: &Home, release: &str, list: &'static str) {
    let (mut results, mut failures) = (Vec::<Value>::new(), Vec::new());
    for case in cases(list) {
        let mut command = home.command(&["--output", "json"]);
        let output = command.args(case.arguments(&results)).current_dir(home.folder.path()).output().unwrap();
        let code = output.status.code().unwrap();
        let shown = if code == 0 {
            let result: Value = serde_json::from_slice(&output.stdout).unwrap();
            let shown = result.to_string();
            results.push(result);
            shown
        } else {
            text(&output.stderr).replace("\\\"", "\"")
        };
        let (expected_code, part) = case.expected(release);
        if code != expected_code || !shown.contains(&part) {
            let Case { command, .. } = case;
            failures.push(format!(
                "{release}: marsd {command}\n  expected {expected_code} {part}\n  got {code} {shown}"
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

fn assert_usable_before_the_upgrade(release: &str) {
    let (home, chain) = open(release);
    chain.stop();
    let chain = up(&home, &[]);
    home.result(&["tx", "treasury", "exit", "10USDM", "--from", "minter"]);
    chain.stop();

    let (home, chain) = open(release);
    let mars = Protocol::new(home);
    let versions = mars.doctor_check("versions");
    let is_too_old = is_before(release, OLDEST_SUPPORTED);
    assert_eq!(versions["ok"], !is_too_old, "{versions}");
    for part in [&format!("treasury {release}"), "Run marsd deploy"] {
        assert_eq!(versions["found"].to_string().contains(part), is_too_old, "{versions}");
    }
    let checked = mars.home.run(&["keeper", "check"]).output().unwrap();
    assert_eq!(text(&checked.stdout).contains("versions"), is_too_old, "{}", text(&checked.stdout));
    assert_commands(&mars.home, release, BEFORE_UPGRADE);
    chain.stop();
}

fn assert_usable_after_the_upgrade(release: &str) {
    let (home, chain) = open(release);
    let mars = Protocol::new(home);
    migrate_all(&mars, release);
    mars.run("network update");
    assert_eq!(mars.doctor_check("versions")["ok"], true);
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    assert_commands(&mars.home, release, EVERY_COMMAND);
    chain.stop();
}

#[test]
fn every_command_works_on_the_oldest_supported_contracts() {
    let (home, chain) = open(OLDEST_SUPPORTED);
    assert_commands(&home, OLDEST_SUPPORTED, EVERY_COMMAND);
    chain.stop();
}

#[test]
fn every_command_works_once_the_last_release_is_upgraded() {
    assert_usable_after_the_upgrade(LAST);
}

#[test]
fn prices_exits_pauses_and_votes_work_on_the_oldest_chain() {
    assert_usable_before_the_upgrade("0.15.0");
}

/// That treasury refuses to renew a pause.
#[test]
fn a_refused_pause_stops_no_other_pause_of_its_contract() {
    let (home, chain) = open("0.16.0");
    let mars = Protocol::new(home);
    mars.run("tx treasury pause BTC --from guardian");
    let left_out = "minting USDM with BTC: left out, because treasury refuses";
    assert_fails(&mars, 10, "tx pause-all --keep-prices --from guardian", left_out);
    assert!(paused(&mars, "treasury").as_array().unwrap().contains(&json!("mint")));
    chain.stop();
}

#[test]
fn the_code_of_every_stored_release_is_recognized() {
    let folders =
        fs::read_dir(stored("")).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    for release in folders.filter(|name| stored(name).join("contracts.tar.xz").exists()) {
        let home = Home::empty();
        for file in
            fs::read_dir(unpack_contracts(&release, &home)).unwrap().map(|entry| entry.unwrap().path())
        {
            let found = Released::find(&hex::encode(checksum(&fs::read(&file).unwrap())));
            assert_eq!(found.map(|it| it.version), Some(release.as_str()), "{}", file.display());
        }
    }
}

#[test]
fn the_files_that_opened_a_hyperlane_route_still_describe_it() {
    assert_route_is_unchanged(LAST);
}

fn assert_route_is_unchanged(release: &str) {
    let (home, chain) = open(release);
    let (files, deploy) = (stored(release).join("hyperlane"), home.folder.path().join("deploy"));
    // The file expects the release's contracts beside its folder.
    fs::create_dir(&deploy).unwrap();
    let (deployment, route) = (deploy.join("hyperlane.toml"), files.join("route.toml"));
    fs::copy(files.join("deployment.toml"), &deployment).unwrap();
    let plan = home.result(&["deploy", deployment.to_str().unwrap(), "--dry-run"]);
    assert_eq!([&plan["steps"], &plan["left"]], [&json!([]); 2]);
    // The proposal also registers the contract, which cannot be repeated.
    let route = route.to_str().unwrap();
    let propose = ["tx", "gov", "propose", route, "--from", "voter", "--dry-run", "--allow-failing"];
    let effect = home.result(&propose)["expected"]["would_do"].to_string();
    assert!(effect.contains("set_route to ethereum: unchanged:"), "{effect}");
    chain.stop();
}

/// Another test keeps `tree.txt` up to date.
#[test]
fn every_query_command_has_a_case() {
    let usages = include_str!("tree.txt").lines().filter_map(|line| line.strip_prefix("marsd "));
    let queries: Vec<&str> =
        usages.filter(|usage| usage.starts_with("query ") && !usage.contains("<COMMAND>")).collect();
    assert!(queries.len() > 100, "{queries:?}");
    let cases = cases(EVERY_COMMAND);
    for usage in queries {
        let is_name = |word: &&str| word.starts_with(|first: char| first.is_ascii_lowercase());
        let name: Vec<&str> = usage.split(' ').take_while(is_name).collect();
        let is_run =
            cases.iter().any(|case| case.command.split(' ').take(name.len()).eq(name.iter().copied()));
        assert!(is_run, "add a line for marsd {} to releases/commands.txt", name.join(" "));
    }
}
