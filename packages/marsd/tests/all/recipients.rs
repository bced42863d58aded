//! Every command that names a recipient refuses those at which value is lost.

use std::collections::BTreeSet;
use std::fs;

use mars_client::AccountId;
use mars_client::chain::modules;
use serde_json::{Value, json};

use crate::bench::{DEAD_NODE, TRADER, text};
use crate::holdings::{DATE, with_a_loan};
use crate::protocol::Protocol;

const AIRDROP: &str = "airdrop build list.csv --label list --replace";

/// A line for each way in which a command names a recipient, who is `TO`.
const LOCAL: [&str; 39] = [
    AIRDROP,
    "query gateway mint-memo 10USDC --owner TO",
    "query gateway pay-memo LINK USDC --owner TO",
    "query gateway sell-memo 10USDM USDC --owner TO",
    "tx bank multi-send minter staker TO 1USDC",
    "tx bank send TO 1USDC",
    "tx collector withdraw 1USDC TO",
    "tx gateway order 10USDC USDM --owner TO",
    "tx gateway sweep USDC TO",
    "tx membership transfer 1 TO",
    "tx notes transfer DATE 1USDM TO",
    "tx payments accept 1 --payout TO",
    "tx payments open Shop --payout TO",
    "tx payments pay LINK --refund-to TO",
    "tx payments update 1 --payout TO",
    "tx payroll list.csv --total 10USDM --note June",
    "tx swap buy 1XMS USDC --miner TO",
    "tx swap buy 1XMS USDC --recipient TO",
    "tx swap sell 1USDC XMS --miner TO",
    "tx swap sell 1USDC XMS --recipient TO",
    "tx swap set-fee-collector TO",
    "tx swap withdraw 2 --recipient TO",
    "tx token send TO 1USDM",
    "tx token send TO 1USDM --owner trader",
    r#"tx token send treasury 1USDM --msg {"redeem":{"min_out":"0","deadline":1,"queue":false,"recipient":"TO"}}"#,
    "tx token to-coins 1USDM --recipient TO",
    "tx trade 10USDC USDM --recipient TO",
    "tx treasury claim-basket 10USDM --recipient TO",
    "tx treasury exit 10USDM --recipient TO",
    "tx treasury mint 10USDC --recipient TO",
    "tx treasury redeem 10USDM --queue --recipient TO",
    "tx treasury spend 1USDC TO",
    "tx treasury withdraw-reserve 1XMS TO",
    "tx vesting assign team TO=1XMS",
    "tx vesting recover team 1XMS --recipient TO",
    "tx wasm instantiate 1 {} --label new --admin TO",
    "tx wasm instantiate2 1 {} 01 --label new --admin TO",
    "tx wasm set-contract-admin oracle TO",
    "tx gov template payroll list.csv --total 10USDM",
];

/// These need another chain, or check the shop's address in place of an argument.
const TESTED_ELSEWHERE: [&str; 4] =
    ["invoice", "query hyperlane quote", "tx hyperlane send", "tx ibc transfer"];

/// Their messages can name a recipient, but they always leave it to the sender.
const FOR_THE_SENDER: [&str; 9] = [
    "notes add",
    "notes borrow",
    "notes claim",
    "notes lend",
    "notes liquidate",
    "notes sell",
    "notes take",
    "notes withdraw",
    "swap provide",
];

/// Their messages have another name in the table, or none, and no recipient. `propose` has its own test.
const WITHOUT_RECIPIENT: [&str; 10] = [
    "accept-ownership",
    "authz grant-pause",
    "authz revoke",
    "gov delegate",
    "pause-all",
    "swap set-lp-code",
    "transfer-ownership",
    "unpause-all",
    "wasm migrate",
    "wasm store",
];

/// The user has written or signed the message.
const UNCHECKED: [&str; 3] = ["broadcast", "show", "wasm execute"];

/// The path of each command, and whether it has `--gift`.
fn commands(parent: &clap::Command, path: &str) -> Vec<(String, bool)> {
    let of = |command: &clap::Command| {
        let path = format!("{path} {}", command.get_name()).trim().to_string();
        match command.has_subcommands() {
            true => commands(command, &path),
            false => vec![(path, command.get_arguments().any(|it| it.get_long() == Some("gift")))],
        }
    };
    parent.get_subcommands().flat_map(of).collect()
}

#[test]
fn every_command_is_known_to_name_a_recipient_or_not() {
    let table: Value =
        serde_json::from_str(include_str!("../../../mars-types/meanings/messages.json")).unwrap();
    let entries = table.as_object().unwrap().values().flat_map(|group| group.as_object().unwrap().values());
    let (mut paying, mut others) = (BTreeSet::new(), BTreeSet::from(WITHOUT_RECIPIENT));
    for entry in entries {
        let mut roles =
            entry["fields"].as_object().into_iter().flatten().map(|(_, role)| role.as_str().unwrap());
        let pays = roles.any(|role| ["payee", "holder", "coin_holder", "remote"].contains(&role));
        if pays { &mut paying } else { &mut others }.insert(entry["name"].as_str().unwrap());
    }
    for (path, has_gift) in commands(&marsd::command(), "") {
        let is_tried = LOCAL.iter().any(|line| line.starts_with(&format!("{path} ")));
        assert_eq!(has_gift, is_tried || TESTED_ELSEWHERE.contains(&path.as_str()), "--gift of {path}");
        let Some(name) = path.strip_prefix("tx ").filter(|_| !has_gift) else { continue };
        let is_without = [name, name.rsplit(' ').next().unwrap()].iter().any(|name| others.contains(name));
        let is_listed = FOR_THE_SENDER.contains(&name) || UNCHECKED.contains(&name);
        assert!(is_listed || (is_without && !paying.contains(name)), "{path} is in no list");
    }
}

/// The exit code and all that was printed to standard error.
fn attempt(mars: &Protocol, line: &str) -> (i32, String) {
    let output =
        mars.home.run(&line.split(' ').collect::<Vec<_>>()).current_dir(mars.path(".")).output().unwrap();
    (output.status.code().unwrap(), text(&output.stderr))
}

/// Each with the words for it.
fn lost_addresses(mars: &Protocol) -> [(String, &'static str); 5] {
    let oracle = mars.network().contract("oracle").unwrap().clone();
    let created = mars.run(&format!(r#"tx wasm instantiate {} {{"owner":"{TRADER}","usdm":"{TRADER}"}} --label other --no-admin --from trader"#, oracle.code_id));
    [
        (AccountId::new("mars", &[0; 20]).unwrap().to_string(), "the burn address"),
        (mars.run("query swap pool 2")["lp_token"].as_str().unwrap().into(), "that of the token"),
        (modules::address("mars", modules::DISTRIBUTION).unwrap(), "the chain's module distribution"),
        (oracle.address, "oracle is lost"),
        (created["receipt"]["contract"].as_str().unwrap().into(), "may be lost: it is a contract"),
    ]
}

#[test]
fn every_command_refuses_each_lost_address_and_takes_a_wallet_or_a_gift() {
    let (mars, chain) = with_a_loan();
    mars.run("tx swap provide 2 100USDM,100USDC --from minter");
    mars.run("tx payments open Cafe --till keeper --from staker");
    let invoice = mars.run("invoice 5USDM --merchant 1 --id a --till keeper --expires 1d");
    let lost = lost_addresses(&mars);
    for line in LOCAL {
        let line = line.replace("DATE", DATE).replace("LINK", invoice["link"].as_str().unwrap());
        let sends = line.starts_with("tx ") && !line.starts_with("tx gov template");
        let run = |to: &str, flags: &str| {
            fs::write(mars.path("list.csv"), format!("address,amount\n{to},10\n")).unwrap();
            let line = line.replace(" TO", &format!(" {to}")).replace("\"TO\"", &format!("\"{to}\""));
            attempt(&mars, &format!("{line}{flags}{}", if sends { " --from minter --dry-run" } else { "" }))
        };
        for (address, words) in &lost {
            let (code, said) = run(address, "");
            assert!(
                code == 6 && said.contains(words) && said.contains("add --gift"),
                "{line}, {words}: {said}"
            );
        }
        let is_list = line.contains("payroll") || line.contains("multi-send");
        let gift = if is_list { format!(" --gift {}", lost[0].0) } else { " --gift".into() };
        // Most commands for the owner get as far as the contract, which refuses this sender.
        for (code, said) in [run(TRADER, ""), run(&lost[0].0, &gift)] {
            assert!([0, 6].contains(&code) && !said.contains("what goes to"), "{line}: {said}");
        }
    }
    chain.stop();
}

#[test]
fn a_draft_with_fixed_gas_asks_a_node_if_it_can() {
    let (mars, chain) = with_a_loan();
    let [(burn, _), (lp_token, _), .., (contract, _)] = lost_addresses(&mars);
    for line in ["tx token send TO 1USDM", "tx payroll list.csv --total 11USDM --note June", AIRDROP] {
        let line = line.to_string()
            + if line == AIRDROP { "" } else { " --from minter --generate-only --gas 900000" };
        let draft = |to: &str, flags: &str| {
            fs::write(mars.path("list.csv"), format!("address,amount\n{TRADER},1\n{to},10\n")).unwrap();
            attempt(&mars, &format!("{}{flags}", line.replace("TO", to)))
        };
        let offline = format!(" --node {DEAD_NODE}");
        for ((code, said), expected) in [
            (draft(&lp_token, ""), (6, "that of the token")),
            (draft(&lp_token, &offline), (0, "could not be looked up")),
            (draft(&burn, &offline), (6, "the burn address")),
        ] {
            assert!(code == expected.0 && said.contains(expected.1), "{line}: {said}");
        }
    }
    fs::write(mars.path("list.csv"), format!("address,amount\n{contract},1\n{burn},10\n")).unwrap();
    let (code, said) = attempt(&mars, &format!("{AIRDROP} --gift={contract}"));
    assert!(code == 6 && said.contains(&format!("add --gift={burn}")), "{said}");
    assert_eq!(attempt(&mars, &format!("{AIRDROP} --gift={contract} --gift={burn}")).0, 0);

    let own = format!("tx gateway order 10USDC USDM --from {contract} --generate-only --gas 900000");
    let (code, said) = attempt(&mars, &own);
    assert!(code == 0 && !said.contains("what goes to"), "{said}");
    chain.stop();
}

#[test]
fn a_proposal_refuses_a_lost_address_and_its_voters_are_warned() {
    let (mars, chain) = with_a_loan();
    mars.run("tx staking stake 100000000XMS --from voter");
    mars.run("dev mine");
    let [lost @ .., (unknown, doubt)] = lost_addresses(&mars);
    let propose = |to: &str, flags: &str| {
        let msg = json!({"withdraw_reserve": {"amount": "1XMS", "recipient": to}});
        let file = json!({"title": "t", "description": "d", "messages": [{"execute": {"contract": "treasury", "msg": msg}}]});
        fs::write(mars.path("proposal.json"), file.to_string()).unwrap();
        attempt(&mars, &format!("tx gov propose proposal.json --from voter --output json{flags}"))
    };
    for (address, words) in &lost {
        let (code, said) = propose(address, "");
        assert!(code == 6 && said.contains(words) && said.contains("add --allow-failing"), "{said}");
    }
    for (id, (address, flags, words)) in
        (1..).zip([(&unknown, "", doubt), (&lost[1].0, " --allow-failing", lost[1].1)])
    {
        let (code, said) = propose(address, flags);
        assert!(code == 0 && said.contains(words), "{said}");
        mars.run("dev mine 2");
        let (code, said) = attempt(&mars, &format!("tx gov vote {id} against --from voter --output json"));
        assert!(
            code == 0 && said.contains(r#"{"warning":"message 1: what goes to"#) && said.contains(words),
            "{said}"
        );
        mars.run("dev mine 20");
    }
    chain.stop();
}
