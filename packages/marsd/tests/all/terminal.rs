//! Questions that `marsd` asks at a terminal.

use rexpect::process::WaitStatus;
use rexpect::session::{PtySession, spawn_command};

use crate::bench::{HANG, Home, MINTER, WORDS, text};
use crate::start::Running;

/// Starts `marsd` in a terminal.
pub fn at_terminal(home: &Home, arguments: &[&str]) -> PtySession {
    spawn_command(home.command(arguments), Some(HANG.as_secs() * 1_000)).unwrap()
}

/// Waits for the end. Returns the remaining output and the exit code.
pub fn end(mut session: PtySession) -> (String, i32) {
    let shown = session.exp_eof().unwrap();
    match session.process().wait().unwrap() {
        WaitStatus::Exited(_, code) => (shown, code),
        other => panic!("{other:?}"),
    }
}

pub fn answer(session: &mut PtySession, question: &str, answer: &str) {
    session.exp_string(question).unwrap();
    session.send_line(answer).unwrap();
}

const ADD: [&str; 5] = ["keys", "add", "owner", "--keyring-backend", "file"];

#[test]
fn first_passphrase_is_asked_for_twice_and_not_echoed() {
    let home = Home::empty();
    let mut session = at_terminal(&home, &ADD);
    answer(&mut session, "Passphrase of the keyring: ", "correct horse");
    answer(&mut session, "Repeat the passphrase: ", "correct horse");
    let (shown, code) = end(session);
    assert_eq!(code, 0, "{shown}");
    assert!(shown.contains("Write these 24 words down") && shown.contains("owner"), "{shown}");
    assert!(!shown.contains("correct horse"), "the passphrase is on the screen: {shown}");

    // From now on it is asked for once, and a wrong one is refused.
    let export = ["keys", "export", "owner", "--unarmored-hex", "--unsafe", "--keyring-backend", "file"];
    let mut session = at_terminal(&home, &export);
    answer(&mut session, "Passphrase of the keyring: ", "wrong horse");
    let (shown, code) = end(session);
    assert_eq!(code, 3, "{shown}");
    let mut session = at_terminal(&home, &export);
    answer(&mut session, "Passphrase of the keyring: ", "correct horse");
    let (shown, code) = end(session);
    assert_eq!((code, shown.trim().len()), (0, 64), "{shown}");
}

#[test]
fn different_passphrases_store_nothing() {
    let home = Home::empty();
    let mut session = at_terminal(&home, &ADD);
    answer(&mut session, "Passphrase of the keyring: ", "correct horse");
    answer(&mut session, "Repeat the passphrase: ", "corect horse");
    let (shown, code) = end(session);
    assert_eq!(code, 2, "{shown}");
    assert!(shown.contains("the two passphrases differ; nothing was stored"), "{shown}");
    let list = home.exits(0, &["keys", "list", "--keyring-backend", "file", "--output", "json"]);
    assert_eq!(text(&list.get_output().stdout).trim(), "[]");
}

#[test]
fn deletion_needs_confirmation() {
    let home = Home::with_network();
    let delete = ["keys", "delete", "minter"];
    let question = format!("Delete key minter ({MINTER}) permanently? [y/N] ");
    for no in ["n", "", "Yes please", "no"] {
        let mut session = at_terminal(&home, &delete);
        answer(&mut session, &question, no);
        let (shown, code) = end(session);
        assert_eq!(code, 9, "{no:?}: {shown}");
    }
    home.exits(0, &["keys", "show", "minter"]);
    // End of input does not confirm.
    let mut session = at_terminal(&home, &delete);
    session.exp_string(&question).unwrap();
    session.send_control('d').unwrap();
    assert_eq!(end(session).1, 9);
    let mut session = at_terminal(&home, &delete);
    answer(&mut session, &question, "y");
    let (shown, code) = end(session);
    assert_eq!(code, 0, "{shown}");
    home.exits(3, &["keys", "show", "minter"]);
}

#[test]
fn every_output_format_shows_what_is_signed() {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory"]);
    let mut recover = home.run(&[&ADD[..], &["--recover"]].concat());
    recover.env("MARSD_KEYRING_PASSPHRASE", "correct horse").write_stdin(WORDS).assert().success();
    for format in ["--output=text", "--output=json", "--quiet"] {
        let line = format!(
            "tx bank send {MINTER} 4321umars --fees 0.5MARS --from owner --keyring-backend file {format}"
        );
        let mut session = at_terminal(&home, &line.split(' ').collect::<Vec<_>>());
        let shown = session.exp_string("Sign and send?").unwrap();
        assert!([MINTER, "4321", "0.5 MARS"].iter().all(|part| shown.contains(part)), "{format}: {shown}");
        session.send_line("n").unwrap();
        assert_eq!(end(session).1, 9);
    }
    chain.stop();
}
