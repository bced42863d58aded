//! What a new user reads on the chain of `marsd up`.

use std::io::{BufRead, BufReader};
use std::process::Stdio;

use crate::bench::Home;
use crate::help::help;
use crate::protocol::Protocol;
use crate::start::FREE_PORTS;
use crate::up::up;

#[test]
fn the_examples_of_the_help_work_on_marsd_up() {
    let mars = Protocol { home: Home::deployed() };
    let chain = up(&mars.home, &[]);
    run_examples(&mars);
    chain.stop();
}

/// One test, because it needs a new chain, whose pools have no history.
#[test]
fn the_chain_of_scripts_start_explains_itself() {
    let mars = Protocol { home: Home::empty() };
    let chain = up(&mars.home, &["--no-convert"]);
    run_examples(&mars);
    bank_queries_point_to_tokens(&mars);
    paid_is_what_you_give(&mars);
    solvency_leads_with_coverage(&mars);
    a_full_pool_is_not_called_shallow(&mars);
    chain.stop();
}

#[test]
fn the_banner_names_the_fee_coin_and_the_stage() {
    let home = Home::deployed();
    let mut command = home.command(&[&["up", "--no-convert"], &FREE_PORTS[..]].concat());
    let mut process = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let lines = BufReader::new(process.stdout.take().unwrap()).lines().map_while(Result::ok);
    let banner = lines.take_while(|line| !line.starts_with("Try in")).collect::<Vec<_>>().join("\n");
    process.kill().unwrap();
    process.wait().unwrap();
    for note in ["Network fees are paid in MARS", "in stage 2: BTC, BUSD and USDC mint USDM"] {
        assert!(banner.contains(note), "{note}: {banner}");
    }
}

/// Runs the examples of `marsd --help` as printed, on the chain that the first one stands for.
fn run_examples(mars: &Protocol) {
    let help = help(&mars.home, &[]);
    let mut examples = help.lines().filter_map(|line| line.strip_prefix("  marsd "));
    assert_eq!(examples.next(), Some("up"));
    let printed: Vec<(&str, String)> = examples.map(|example| (example, mars.text(example))).collect();
    let accounts = printed.iter().filter(|(example, _)| example.starts_with("query account"));
    let shows_mint: Vec<bool> = accounts.map(|(_, text)| text.contains(" 100 USDM")).collect();
    assert_eq!(shows_mint, [false, true], "{printed:#?}");
}

fn bank_queries_point_to_tokens(mars: &Protocol) {
    for (query, points) in
        [("balances minter", true), ("balance minter uusdm", true), ("balance minter MARS", false)]
    {
        let text = mars.text(&format!("query bank {query}"));
        assert_eq!(text.contains("see marsd query account minter"), points, "{text}");
    }
    assert!(!mars.text("query bank balances minter --quiet").contains("leaves out"));
}

/// The values in the table rows with this name.
fn values<'a>(text: &'a str, name: &str) -> Vec<&'a str> {
    let start = format!("│ {name}  ");
    text.lines()
        .filter_map(|line| line.strip_prefix(&start))
        .map(|rest| rest.trim_matches([' ', '│']))
        .collect()
}

fn paid_is_what_you_give(mars: &Protocol) {
    for (command, gives, gets) in [
        ("treasury mint 1000USDC", "USDC", "USDM"),
        ("treasury redeem 10USDM", "USDM", "XMS"),
        ("treasury exit 10USDM", "USDM", "USDC"),
        ("treasury claim-basket 10USDM", "USDM", "USDC"),
        ("swap sell 10USDM XMS", "USDM", "XMS"),
        ("trade 10USDM USDC", "USDM", "USDC"),
    ] {
        for (flag, given, gotten) in [
            (" --dry-run", ["pays", "burns"], ["gets"].as_slice()),
            ("", ["paid", "burned"], &["received", "minted"]),
        ] {
            let text = mars.text(&format!("tx {command} --from minter{flag}"));
            for (names, symbol) in [(given.as_slice(), gives), (gotten, gets)] {
                let amounts: Vec<&str> = names.iter().flat_map(|name| values(&text, name)).collect();
                assert!(matches!(amounts[..], [amount] if amount.contains(symbol)), "{names:?}: {text}");
            }
            assert!(values(&text, "network fee")[0].ends_with("MARS"), "{text}");
        }
    }
}

fn solvency_leads_with_coverage(mars: &Protocol) {
    let text = mars.text("query treasury solvency");
    assert!(text.lines().nth(1).unwrap().starts_with("│ coverage  "), "{text}");
    let places = ["surplus", "Assets", "stablecoins", "Supply", "room under the cap", "Redemptions"];
    assert!(places.map(|name| text.find(name).unwrap()).is_sorted(), "{text}");
}

fn a_full_pool_is_not_called_shallow(mars: &Protocol) {
    let says = |query: &str, reason: &str| {
        let text = mars.text(&format!("query oracle {query}"));
        assert!(text.contains(reason) && !text.contains("liquidity"), "{reason}: {text}");
    };
    assert_eq!(mars.run("query oracle price USDM")["refusal"]["code"], "pool_shallow");
    says("prices", "pool 2 is too new");
    says("inspect USDM", "minimum 30 minutes");

    mars.run("dev time increase 1h");
    mars.run("dev set-balance governance 1MARS");
    mars.run("tx oracle remove-source USDC --from governance --impersonate");
    says("price USDM", "pool 2 quotes it in USDC, which has no price");
}
