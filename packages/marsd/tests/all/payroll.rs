//! Payments to several accounts, as far as they need no node. `names` and production/payroll.rs have the others.

mod names;

use std::fs;

use mars_client::AccountId;
use serde_json::{Value, json};

use crate::bench::{Home, MINTER, TRADER, text};

fn home() -> Home {
    let home = Home::with_network();
    home.edit_network(|network| {
        network["mars"]["coins"] = json!({"usdm": "uusdm"});
        network["mars"]["convert"] = true.into();
    });
    home
}

fn offline(line: &str) -> Vec<&str> {
    line.split(' ').chain(["--generate-only", "--gas", "500000"]).collect()
}

/// The sender, the recipient and the coins of each bank send.
fn sends(tx: &Value) -> Vec<String> {
    let text = |value: &Value| value.as_str().unwrap().to_string();
    let coin = |coin: &Value| text(&coin["amount"]) + &text(&coin["denom"]);
    let send = |send: &Value| {
        let coins: Vec<String> = send.get("amount")?.as_array()?.iter().map(coin).collect();
        Some(format!("{} {} {}", text(&send["from_address"]), text(&send["to_address"]), coins.join(",")))
    };
    tx["body"]["messages"].as_array().unwrap().iter().filter_map(send).collect()
}

fn account(number: u8) -> String {
    AccountId::new("mars", &[[number; 10], [1; 10]].concat()).unwrap().to_string()
}

/// Saves a table, and returns the command that pays it.
fn payroll(home: &Home, table: impl AsRef<[u8]>, total: &str) -> String {
    let file = home.folder.path().join("payroll.csv");
    fs::write(&file, table).unwrap();
    format!("tx payroll {} --total {total} --note June --from minter", file.display())
}

#[track_caller]
fn assert_refused(home: &Home, code: i32, line: &str, cause: &str) {
    let error = home.error(code, &offline(line)).to_string();
    assert!(error.contains(cause), "{line}: {error}");
}

#[test]
fn a_send_takes_its_sender_as_an_argument_or_as_a_flag() {
    let (home, expected) = (home(), [format!("{MINTER} {TRADER} 5umars")]);
    for line in [
        "trader 5umars --from minter",
        "minter trader 5umars",
        &format!("{MINTER} --from minter trader 5umars"),
    ] {
        assert_eq!(sends(&home.result(&offline(&format!("tx bank send {line}")))), expected, "{line}");
    }
    let sent = home
        .run(&offline("tx bank send minter trader 5umars"))
        .env("MARSD_FROM", "deployer")
        .assert()
        .success();
    assert_eq!(sends(&serde_json::from_slice(&sent.get_output().stdout).unwrap()), expected);
    let mut both = home.run(&offline("tx bank send minter trader 5umars --from deployer"));
    let both = both.env("MARSD_FROM", "deployer").assert().code(2);
    assert!(String::from_utf8_lossy(&both.get_output().stderr).contains("name the sender once"));
    assert_refused(&home, 2, "tx bank send trader 5umars", "--from");
    assert_refused(&home, 2, "tx bank send deployer trader 5umars --from minter", "name the sender once");
}

#[test]
fn a_multi_send_pays_each_recipient_the_amount_or_a_share() {
    let (home, ada) = (home(), account(2));
    let line = format!("tx bank multi-send minter trader {ada} 5umars,7uusdm");
    let each = |coins: &str| [TRADER, &ada].map(|to| format!("{MINTER} {to} {coins}"));
    assert_eq!(sends(&home.result(&offline(&line))), each("5umars,7uusdm"));
    assert_eq!(sends(&home.result(&offline(&format!("{line} --split")))), each("2umars,3uusdm"));
    for (code, rest, cause) in [
        (2, "trader 5umars", "two or more recipients"),
        (2, "trader deployer 1umars --split", "cannot be split among 2"),
        (2, "trader deployer 5umars --from trader", "name the sender once"),
        (6, "trader treasury 5USDC", "recipient 2: what goes to treasury is lost"),
        (6, &format!("{}5umars", "trader ".repeat(201)), "at most 200"),
    ] {
        assert_refused(&home, code, &format!("tx bank multi-send minter {rest}"), cause);
    }
}

#[test]
fn a_payroll_is_one_transaction_however_it_is_saved() {
    let (home, ada) = (home(), account(2));
    let table = format!(
        "\u{feff}Name\tWallet\tAmount\tAsset\r\nZoë\t{TRADER}\t1.234,5\tUSDM\r\nAda\t{ada}\t7\tUSDM\r\nAda\t{ada}\t0,5\tBTC\r\n"
    );
    let utf16: Vec<u8> = table.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [table.into_bytes(), utf16] {
        let tx = home.result(&offline(&payroll(&home, bytes, "1241.5USDM,0.5BTC")));
        let paid = [
            format!("{TRADER} 1234500000uusdm"),
            format!("{ada} 7000000uusdm"),
            format!("{ada} 50000000sats"),
        ];
        assert_eq!(sends(&tx), paid.map(|payment| format!("{MINTER} {payment}")));
        assert_eq!(tx["body"]["messages"].as_array().unwrap().len(), 4, "one conversion serves all");
    }
    for workbook in [b"PK\x03\x04\x14\0", b"\xd0\xcf\x11\xe0\xa1\xb1"] {
        assert_refused(&home, 3, &payroll(&home, workbook, "1USDM"), "save a spreadsheet as CSV");
    }
    let long: String = (0..=200).map(|number| format!("{},1 USDM\n", account(number))).collect();
    assert_refused(
        &home,
        6,
        &payroll(&home, long, "201USDM"),
        "201 payments, but a transaction holds at most 200",
    );
}

#[test]
fn a_payroll_needs_a_name_and_a_total_and_its_signers_see_the_total() {
    let (home, ada) = (home(), account(2));
    let line = payroll(&home, format!("{TRADER},5,USDM\n{ada},7,USDM\n{ada},2,XMS"), "12USDM,2XMS");
    assert_refused(&home, 2, &line.replace(" --note June", ""), "needs a name");
    assert_refused(&home, 2, &line.replace("June", "\t"), "needs a name");
    assert_refused(&home, 2, &line.replace(" --total 12USDM,2XMS", ""), "needs --total");
    for line in [line.clone(), format!("{line} --on-behalf-of deployer")] {
        let drafted = home.exits(0, &offline(&line));
        assert!(text(&drafted.get_output().stderr).contains("earlier payrolls were not searched"));
        let shown = home
            .run(&["tx", "show", "-"])
            .write_stdin(drafted.get_output().stdout.clone())
            .assert()
            .success();
        let shown = text(&shown.get_output().stdout);
        assert!(shown.contains("3 payments of 12 USDM and 2 XMS in all"), "{shown}");
    }
}

#[test]
fn a_gift_to_one_payee_leaves_the_others_checked() {
    let home = home();
    let [first, second] = [20, 32].map(|length| AccountId::new("mars", &vec![0; length]).unwrap());
    let line = payroll(&home, format!("{TRADER},5 USDM\n{first},5 USDM\n{second},5 USDM"), "15USDM");
    assert_refused(&home, 6, &line, "line 2: what goes to the burn address");
    assert_refused(&home, 6, &line, &format!("add --gift={first}"));
    assert_refused(&home, 6, &format!("{line} --gift {first}"), "line 3: ");
    home.exits(0, &offline(&format!("{line} --gift {first} --gift {second}")));
}

#[test]
fn a_template_refuses_options_that_it_would_ignore() {
    let home = home();
    for (line, cause) in [
        ("send --total 5USDM", "only for the template payroll"),
        ("payroll a.csv --slippage 3", "with --sell-xms"),
        ("payroll", "name the table"),
        ("sell-xms", "name the least"),
        ("sell-xms 5XMS", "expected USDM"),
    ] {
        let error = home.error(2, &format!("tx gov template {line}").split(' ').collect::<Vec<_>>());
        assert!(error["message"].as_str().unwrap().contains(cause), "{line}: {error}");
    }
}
