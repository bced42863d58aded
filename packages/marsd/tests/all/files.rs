//! Files that `marsd` replaces: on a full disk, and behind links and pipes.

use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};

use assert_cmd::Command;

use crate::bench::{Home, MINTER, TRADER, text};
use crate::start::Running;

/// All files below a folder, with their content.
pub fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let below = |path: PathBuf| match path.is_dir() {
        true => contents(&path),
        false => BTreeMap::from([(path.clone(), fs::read(path).unwrap())]),
    };
    paths.flat_map(below).collect()
}

/// Runs `marsd` while files are limited to `blocks` of 512 bytes. It must fail to write, and leave `folder` as it was.
pub fn fails_cleanly(home: &Home, folder: &Path, blocks: u32, arguments: &[&str]) {
    let before = contents(folder);
    // If the signal is ignored, writes fail with an error.
    let script = format!("trap '' XFSZ; ulimit -f {blocks}; exec \"$0\" \"$@\"");
    let mut shell = Command::new("sh");
    shell.args(["-c", &script, env!("CARGO_BIN_EXE_marsd")]).args(arguments);
    let assert = shell.env_clear().env("MARSD_HOME", home.folder.path()).assert().code(3);
    let said = text(&assert.get_output().stderr);
    assert!(said.contains("File too large"), "{arguments:?}: {said}");
    let after = contents(folder);
    assert!(after == before, "{arguments:?} changed {:?} into {:?}", before.keys(), after.keys());
}

/// Writes a table of accounts, and returns its path.
fn table(home: &Home, accounts: &[&str]) -> String {
    let path = home.folder.path().join("table.csv");
    fs::write(&path, accounts.join("\n")).unwrap();
    path.display().to_string()
}

#[test]
fn a_failed_dump_keeps_the_last_one() {
    let (home, folder) = (Home::with_network(), tempfile::tempdir().unwrap());
    let chain = Running::with(&home, &["--memory"]);
    let file = folder.path().join("dump");
    let dump = ["dev", "dump", file.to_str().unwrap(), "--node", &chain.rpc];
    home.exits(0, &dump);
    fails_cleanly(&home, folder.path(), 1, &dump);
}

#[test]
fn an_airdrop_is_replaced_whole_or_not_at_all() {
    let home = Home::with_network();
    let folder = home.folder.path().join("june");
    let file = table(&home, &[MINTER]);
    // In a proposal, each of these characters takes six bytes several times. So only the last file is too large.
    let label = "\u{7f}".repeat(mars_types::airdrop::MAX_LABEL);
    let build = ["airdrop", "build", &file, "--each", "1XMS", "--label", &label];
    let build = [&build[..], &["--folder", folder.to_str().unwrap()]].concat();
    fails_cleanly(&home, home.folder.path(), 1, &build);
    home.exits(0, &build);
    let sizes = ["parts/0000.json", "summary.json", "proposal.toml"]
        .map(|name| folder.join(name).metadata().unwrap().len() > 512);
    assert_eq!(sizes, [false, false, true]);

    fails_cleanly(&home, &folder, 0, &build);
    table(&home, &[TRADER]);
    fails_cleanly(&home, &folder, 1, &[&build[..], &["--replace"]].concat());
}

#[test]
fn a_full_disk_damages_no_list_key_or_manual_page() {
    let home = Home::with_network();
    let path = |name: &str| home.folder.path().join(name).display().to_string();
    let (table, list, pages) = (table(&home, &[MINTER]), path("drop.json"), path("man"));
    fs::create_dir(&pages).unwrap();
    for file in [list.clone(), path("man/marsd.1")] {
        fs::write(file, "old").unwrap();
    }
    for (blocks, command) in [
        (0, &["drop", "build", &table, "--drop", "1", "--file", &list, "--replace"][..]),
        (0, &["keys", "add", "ada", "--no-backup"]),
        (1, &["man", &pages]),
    ] {
        fails_cleanly(&home, home.folder.path(), blocks, command);
    }
}

#[test]
fn links_permissions_and_pipes_work_as_with_a_plain_write() {
    let home = Home::with_network();
    let table = table(&home, &[MINTER]);
    let build = |code, file: &Path| {
        let build = ["drop", "build", &table, "--drop", "1", "--replace", "--file", file.to_str().unwrap()];
        let output = home.exits(code, &build).get_output().clone();
        text(&output.stdout) + &text(&output.stderr)
    };
    let [link, file, circle] = ["link", "file", "circle"].map(|name| home.folder.path().join(name));
    symlink("file", &link).unwrap();
    build(0, &link);
    let list = fs::read_to_string(&file).unwrap();
    assert!(list.contains(MINTER) && build(0, Path::new("/dev/stdout")).starts_with(&list));

    for mode in [0o600, 0o664] {
        fs::write(&file, "old").unwrap();
        fs::set_permissions(&file, Permissions::from_mode(mode)).unwrap();
        build(0, &link);
        assert_eq!(fs::read_to_string(&file).unwrap(), list);
        assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, mode);
    }
    assert!(link.is_symlink());

    fs::set_permissions(&file, Permissions::from_mode(0o444)).unwrap();
    assert!(build(3, &link).contains("link cannot be written: it is read-only"));
    symlink("circle", &circle).unwrap();
    assert!(build(3, &circle).contains("symbolic links"));
}
