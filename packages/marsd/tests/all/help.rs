//! The command tree is part of the interface: a change must update its snapshot.

use std::fmt::Write;

use clap::Command;

use crate::bench::{Home, text};

const SNAPSHOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/all/tree.txt");

pub fn help(home: &Home, path: &[&str]) -> String {
    text(&home.exits(0, &[path, &["--help"]].concat()).get_output().stdout)
}

/// The heading, the name and the first line of the summary of each command in a help text.
fn listed(help: &str) -> Vec<(String, String, String)> {
    let mut commands = Vec::new();
    for section in help.split("\n\n").filter(|section| section.starts_with("Commands")) {
        let (heading, rows) = section.split_once('\n').unwrap();
        for row in rows.lines().filter(|row| !row.starts_with("   ")) {
            let (name, summary) = row.trim().split_once(' ').unwrap();
            commands.push((heading.into(), name.into(), summary.trim().into()));
        }
    }
    commands
}

/// The help of a command. Only `marsd` can divide a group's commands by role, so clap renders just the others here.
fn quick_help(home: &Home, cli: &mut Command, path: &[&str]) -> String {
    let command = path.iter().fold(&*cli, |group, name| group.find_subcommand(name).unwrap());
    if command.has_subcommands() {
        return help(home, path);
    }
    cli.try_get_matches_from_mut([&["marsd"], path, &["--help"]].concat()).unwrap_err().to_string()
}

/// Writes every command below `path` with its usage, its first line of help and its options. Global options
/// are only listed once.
fn tree(home: &Home, cli: &mut Command, path: &mut Vec<String>, out: &mut String) {
    let help = quick_help(home, cli, &path.iter().map(String::as_str).collect::<Vec<_>>());
    let usage = help.lines().find_map(|line| line.strip_prefix("Usage: ")).unwrap();
    writeln!(out, "{usage}\n    {}", help.lines().next().unwrap()).unwrap();
    let mut section = "";
    for line in help.lines() {
        if line.ends_with(':') && !line.starts_with(' ') {
            section = line;
        } else if line.trim_start().starts_with('-') && (path.is_empty() || section != "Network and output:")
        {
            let option = line.trim().split("  ").next().unwrap();
            if option != "-h, --help" {
                writeln!(out, "    {option}").unwrap();
            }
        }
    }
    for (_, command, _) in listed(&help).into_iter().filter(|(_, command, _)| command != "help") {
        path.push(command);
        tree(home, cli, path, out);
        path.pop();
    }
}

#[test]
fn command_tree_matches_its_snapshot() {
    let mut found = String::new();
    // The width that marsd uses without a terminal.
    tree(&Home::empty(), &mut marsd::command().term_width(100), &mut Vec::new(), &mut found);
    if std::env::var_os("UPDATE_SNAPSHOTS").is_some() {
        std::fs::write(SNAPSHOT, &found).unwrap();
    }
    let expected = std::fs::read_to_string(SNAPSHOT).unwrap();
    let differs = found.lines().zip(expected.lines()).find(|(found, expected)| found != expected);
    assert!(
        found == expected,
        "the commands differ from tests/all/tree.txt at {differs:?}; if this is intended, run scripts/generate commands"
    );
}

#[test]
fn exit_codes_are_documented() {
    let help = help(&Home::empty(), &[]);
    for line in [
        "0  success",
        "1  internal",
        "2  wrong usage",
        "3  configuration",
        "4  node unreachable",
        "5  not found",
        "6  rejected before",
        "7  included in a block, but failed",
        "8  not included in a block in time",
        "9  you declined",
        "10  a check or marsd doctor",
        "130  interrupted",
    ] {
        assert!(help.contains(line), "{line}");
    }
}

#[test]
fn the_treasury_summaries_name_the_exit() {
    for group in ["tx", "query"] {
        let help = help(&Home::empty(), &[group]);
        assert!(help.lines().any(|line| line.starts_with("  treasury ") && line.contains("exit")), "{help}");
    }
}

#[test]
fn commands_for_the_owner_and_the_guardian_are_listed_apart() {
    let home = Home::empty();
    let groups = listed(&help(&home, &["tx"]));
    for (_, group, _) in groups.iter().filter(|(_, group, _)| group != "help") {
        for (heading, name, summary) in listed(&help(&home, &["tx", group])) {
            let role = summary.split_once(": ").map_or("", |(role, _)| role);
            let expected = match role {
                "Owner" | "Owner or genesis" | "Collector or owner" => "Commands for the owner",
                _ if role.to_lowercase().contains("guardian") => "Commands for the guardian",
                _ => "Commands:",
            };
            assert!(heading.starts_with(expected), "tx {group} {name} is under {heading}");
        }
    }
    let treasury = help(&home, &["tx", "treasury"]);
    let names: Vec<String> = listed(&treasury).into_iter().map(|(_, name, _)| name).collect();
    let place = |name: &str| names.iter().position(|each| each == name).unwrap();
    assert!(["mint", "help", "pause", "spend"].map(place).is_sorted(), "{treasury}");
    // Every way to ask shows the same help.
    assert_eq!(text(&home.exits(0, &["help", "tx", "treasury"]).get_output().stdout), treasury);
    let bare = home.run(&["tx", "treasury"]).env_remove("MARSD_HOME").assert().code(2);
    assert_eq!(text(&bare.get_output().stderr), treasury);
}

#[test]
fn a_command_in_the_wrong_group_suggests_the_right_one() {
    let home = Home::empty();
    let error = |line: &str| text(&home.exits(2, &line.split(' ').collect::<Vec<_>>()).get_output().stderr);
    for (line, expected) in [
        ("tx mint 100USDC --from minter", "tx treasury mint"),
        ("tx exit", "tx treasury exit"),
        ("--quiet tx redeem", "tx treasury redeem"),
        ("tx loans", "tx notes"),
        ("tx swap exit", "tx treasury exit"),
        ("mint", "tx treasury mint"),
        ("query loans", "query notes loans"),
        ("q --height 5 solvency", "query treasury solvency"),
        ("query exit", "query treasury"),
        ("tx pause", "tx pause-all"),
        ("key", "keys"),
    ] {
        let error = error(line);
        let first = error.lines().find_map(|line| line.strip_prefix("  tip: "));
        assert_eq!(first, Some(format!("try 'marsd {expected}'").as_str()), "{line}: {error}");
    }
    assert!(error("tx tresury").contains("'treasury'"), "a misspelling still gets clap's guess");
    assert!(!error("tx xyzzy").contains("tip"));
    assert!(!error("stop").contains("stop-ramp"), "a part of a name counts only in the same group");
}

#[test]
fn shells_complete_commands_keys_and_contracts() {
    let home = Home::with_network();
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let script = text(&home.exits(0, &["completions", shell]).get_output().stdout);
        assert!(script.contains("MARSD_COMPLETE"), "{shell}");
        // Asks for completions of the last word, as the script does.
        let complete = |words: &[&str]| {
            let last = (words.len() - 1).to_string();
            let mut command = home.run(&[&["--"][..], words].concat());
            command.env("MARSD_COMPLETE", shell).env("_CLAP_COMPLETE_INDEX", last).env("_CLAP_IFS", "\n");
            text(&command.assert().success().get_output().stdout)
        };
        assert!(complete(&["marsd", "tx", "treasury", "fund"]).contains("fund-reserve"), "{shell}");
        assert!(complete(&["marsd", "tx", "treasury", ""]).contains("withdraw-reserve"), "{shell}");
        assert!(complete(&["marsd", "tx", "bank", "send", "tra"]).contains("trader"), "{shell}");
        assert!(complete(&["marsd", "query", "account", "stak"]).contains("staking"), "{shell}");
        assert!(
            complete(&["marsd", "tx", "staking", "claim", "--from", "min"]).contains("minter"),
            "{shell}"
        );
    }
    home.exits(2, &["completions", "tcsh"]);
}

#[test]
fn every_command_has_a_manual_page() {
    let home = Home::empty();
    let folder = home.folder.path().join("man/man1");
    home.exits(0, &["man", folder.to_str().unwrap()]);
    for (page, word) in [
        ("marsd.1", "Exit codes"),
        ("marsd-start.1", "faucet"),
        ("marsd-tx-bank-send.1", "from"),
        ("marsd-tx-treasury.1", "spend"),
        ("marsd-tx-treasury-spend.1", "Owner"),
    ] {
        let text = std::fs::read_to_string(folder.join(page)).unwrap();
        assert!(text.contains(word), "{page}");
    }
    let file = folder.join("marsd.1");
    home.exits(3, &["man", file.to_str().unwrap()]);
}
