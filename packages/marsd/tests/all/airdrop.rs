//! Lists of airdrops: from a table to files from which everybody can claim.

use std::fs;
use std::path::Path;

use mars_client::proposal::{Action, Proposal};
use serde_json::{Value, json};

use crate::bench::{Home, MINTER, TRADER, text};

fn built(home: &Home, table: impl Into<Vec<u8>>) -> String {
    let folder = home.folder.path().join("june").to_str().unwrap().to_string();
    let build = ["airdrop", "build", "-", "--label", "june", "--folder", &folder];
    home.run(&build).write_stdin(table.into()).assert().success();
    folder
}

#[test]
fn a_list_is_the_same_in_whatever_order_its_table_was() {
    let home = Home::with_network();
    let verify = |folder: &str| home.result(&["airdrop", "verify", folder, "--offline"]);
    let first = verify(&built(&home, format!("{MINTER},1000.5\n{TRADER},2\n")));
    let second = verify(&built(&home, format!("address;amount\n{TRADER};2,0\n{MINTER};1000,5\n")));
    assert_eq!(first, second);
    // As Excel saves Unicode text: UTF-16 with a mark, tabs and carriage returns.
    let table = format!("\u{feff}{MINTER}\t1000,5\r\n{TRADER}\t2\r\n");
    let excel: Vec<u8> = table.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(first, verify(&built(&home, excel)));
    assert_eq!(first, verify(&built(&home, table)));
    assert_eq!((&first["leaves"], &first["total"]), (&json!(2), &json!("1002500000")));
    assert_eq!(first["contract"], "mars1airdrop");
}

/// Runs a command in the home directory, with a table as its input. Returns all that it prints.
fn printed(home: &Home, code: i32, command: &str, table: &str) -> String {
    let mut command = home.run(&command.split(' ').collect::<Vec<_>>());
    let assert = command.current_dir(home.folder.path()).write_stdin(table).assert().code(code);
    text(&assert.get_output().stdout) + &text(&assert.get_output().stderr)
}

#[test]
fn the_proposal_pays_the_total_of_the_chosen_column() {
    let home = Home::with_network();
    let table = format!("referrer,address,staked,due\n{TRADER},{MINTER},9,1700000001\n");
    let build = "airdrop build - --label june --address-column 2 --amount-column due --unit uxms";
    let shown = printed(&home, 0, build, &table);
    assert!(
        shown.contains("column 2 (\"address\")") && shown.contains("column 4 (\"due\"), in uxms"),
        "{shown}"
    );
    let list: Value = serde_json::from_str(&printed(&home, 0, &format!("{build} -o json"), &table)).unwrap();
    assert_eq!(list["first"], json!([MINTER]));
    let proposal = Proposal::load(&home.folder.path().join(list["proposal_file"].as_str().unwrap())).unwrap();
    let msg = Some(json!({"open": {"label": "june", "root": list["root"], "leaves": 1}}));
    assert_eq!(
        proposal.messages,
        [Action::Send { to: "airdrop".into(), amount: "1700.000001XMS".into(), msg }]
    );
}

#[test]
fn a_list_is_replaced_only_on_request() {
    let home = Home::with_network();
    for (build, files) in [
        (
            "airdrop build - --label june --each 5XMS",
            &["june/summary.json", "june/parts/0000.json", "june/proposal.toml"][..],
        ),
        ("drop build - --drop 1", &["drop-1.json"]),
    ] {
        let read = || files.iter().map(|file| fs::read(home.folder.path().join(file)).unwrap());
        printed(&home, 0, build, MINTER);
        let before: Vec<_> = read().collect();
        printed(&home, 0, build, MINTER);
        assert!(printed(&home, 3, build, TRADER).contains("--replace"));
        assert_eq!(read().collect::<Vec<_>>(), before);
        printed(&home, 0, &format!("{build} --replace"), TRADER);
        assert!(read().zip(before).all(|(new, old)| new != old));
    }
}

#[test]
fn building_the_same_list_keeps_an_edited_proposal() {
    let home = Home::with_network();
    let proposal = Path::new(&built(&home, format!("{MINTER},5"))).join("proposal.toml");
    fs::write(&proposal, "edited").unwrap();
    built(&home, format!("{MINTER},5"));
    assert_eq!(fs::read_to_string(proposal).unwrap(), "edited");
}

#[test]
fn a_label_is_not_a_path() {
    let home = Home::with_network();
    for label in ["../up", "..", ".", "a/b"] {
        assert!(printed(&home, 2, &format!("airdrop build - --label {label}"), "").contains("--folder"));
    }
}

#[test]
fn results_and_errors_cannot_control_the_terminal() {
    let home = Home::with_network();
    let marks = ['\u{7f}', '\u{9b}', '\u{61c}', '\u{2028}', '\u{202e}'];
    let label = String::from_iter(marks);
    // The second list is refused with the name of the folder.
    for (code, account, field) in [(0, MINTER, "/label"), (3, TRADER, "/error/message")] {
        let build = |format| {
            printed(&home, code, &format!("airdrop build - --each 1XMS --label {label} -o {format}"), account)
        };
        let (text, json) = (build("text"), build("json"));
        assert!(!text.contains(marks) && !json.contains(marks));
        let json: Value = serde_json::from_str(&json).unwrap();
        assert!(json.pointer(field).unwrap().as_str().unwrap().starts_with(&label));
    }
}

#[test]
fn a_table_with_mistakes_is_refused_with_their_lines() {
    let home = Home::with_network();
    let build = ["airdrop", "build", "-", "--label", "june"];
    let table = format!("{MINTER},5\nnobody,5\n{MINTER},6\n");
    let assert = home.run(&build).write_stdin(table).assert().code(2);
    let said = text(&assert.get_output().stderr);
    assert!(said.contains("line 2:") && said.contains("line 3:"), "{said}");
}

#[test]
fn a_changed_list_and_an_unknown_account_are_refused() {
    let home = Home::with_network();
    let folder = built(&home, format!("{MINTER},5\n"));
    let claim = ["tx", "airdrop", "claim", &folder, "--from", "trader", "--dry-run"];
    assert!(home.error(5, &claim)["message"].as_str().unwrap().contains("not on the list"));
    let part = home.folder.path().join("june/parts/0000.json");
    let changed = fs::read_to_string(&part).unwrap().replace("5000000", "6000000");
    fs::write(&part, changed).unwrap();
    let error = home.error(3, &["airdrop", "verify", &folder, "--offline"]);
    assert!(error["message"].as_str().unwrap().contains("its summary"));
}
