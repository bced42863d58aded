//! Our own templates raise no false alarm on production's deployment.

use std::collections::BTreeSet;
use std::fs;

use mars_client::proposal::TEMPLATES;

use crate::bench::text;
use crate::protocol::{Protocol, units};
use crate::rehearsal::{FEEDERS, call, with_a_farmer};

/// These need a bond, another DAO or source of votes, Hyperlane, an older release or a launch that is still ahead.
const DO_NOT_APPLY: [&str; 6] = ["bond", "delegator", "vote", "hyperlane", "migrate", "launch"];

#[test]
fn no_template_raises_a_false_alarm() {
    let (mars, chain) = with_a_farmer();
    mars.run("tx treasury exit 100000USDM --from minter");
    mars.run("dev set-balance governance 500000USDC");
    mars.run("dev set-balance gateway 5USDC");
    let mut tried = BTreeSet::new();
    // As an author would fill them in.
    let mut filled = |templates: &[&'static str]| {
        tried.extend(templates.iter().map(|template| template.split(' ').next().unwrap()));
        let messages: String = templates.iter().map(|template| mars.messages_of(template)).collect();
        messages
            .replace(r#"["${feeder1}", "${feeder2}", "${feeder3}"]"#, FEEDERS)
            .replace("ubusd", "uusdc")
            .replace("BUSD", "USDC")
            .replace("mars1address-of-the-contract", "${usdm}")
    };
    let emission = call("staking", "plan_emission.emission = { total = '1000XMS', duration = '30d' }");
    // Each rehearsal takes seconds, so templates that do not affect each other share one.
    for messages in [
        filled(&["text"]),
        filled(&["params", "asset", "spend", "dao", "contracts", "vesting", "drop", "gateway-sweep"]),
        filled(&["airdrop", "airdrop-fund", "airdrop-cancel", "reserve-limits", "fees", "price"]),
        filled(&["incentives", "incentives-recover", "surplus"]),
        emission + &filled(&["send"]),
        filled(&["stage-2 BTC"]),
        // A contract stands in for a multisig that has signed.
        filled(&["guardian collector"]),
    ] {
        mars.assert_verdict(&messages, "no_harm_found");
    }
    mars.assert_verdict(&filled(&["chain-vote"]), "incomplete");
    let listing = mars.assert_verdict(&filled(&["stage-2 BTC", "foreign-asset"]), "incomplete");
    assert!(listing["not_rehearsed"][0]["subject"].to_string().contains("the 6 decimals of ibc/"));
    // Its purpose is to stop minting.
    mars.assert_warns(&filled(&["recovery"]), "mint with 1 USDC", "[recovery]");

    issue_the_collection(&mars);
    tried.extend(["collection", "drop-list", "drop-reward"]);

    for (kind, _) in TEMPLATES {
        assert!(tried.contains(kind) || DO_NOT_APPLY.iter().any(|start| kind.starts_with(start)), "{kind}");
    }
    chain.stop();
}

/// These templates build on each other, so they are executed too.
fn issue_the_collection(mars: &Protocol) {
    // Another drop comes first, so the collection has the ids 2 to 8.
    enact(mars, 1, &["drop", "collection"]);
    let trader = mars.run("keys show trader");
    fs::write(mars.path("captains.csv"), trader["address"].as_str().unwrap()).unwrap();
    mars.run("drop build captains.csv --drop 3");
    mars.run("drop build captains.csv --drop 3 --chain-id other-1 --file other.json");
    let [list, other] = ["drop-3.json", "other.json"].map(|file| mars.path(file).display().to_string());
    for (kind, about, reason) in [
        ("drop-list", other.as_str(), "on \"other-1\", not for"),
        ("drop-list", format!("{list},{list}").as_str(), "a second list for drop 3"),
        ("drop-reward", "3,4", "\"Captain\", has no price in USDM"),
        ("drop-reward", "towel", "not the id of a drop"),
    ] {
        let refusal = text(&mars.home.exits(2, &["tx", "gov", "template", kind, about]).get_output().stderr);
        assert!(refusal.contains(reason), "{refusal}");
    }

    mars.run("tx membership mint 4 --from minter");
    let xms = |account: &str| units(&mars.run(&format!("query token balance {account} XMS"))["balance"]);
    let [dao, buyer] = ["governance", "minter"].map(xms);
    enact(mars, 2, &["drop-list drop-3.json", "drop-reward 4,5,6,7,8"]);
    mars.run("tx membership mint 3 --list drop-3.json --from trader");
    mars.run("tx membership claim-reward 1 --from minter");
    assert_eq!([dao - xms("governance"), xms("minter") - buyer], [100_000_000; 2]);
}

/// Rehearses templates as one proposal, and takes it through the vote.
fn enact(mars: &Protocol, id: u64, templates: &[&str]) {
    let messages: String = templates.iter().map(|template| mars.messages_of(template)).collect();
    mars.assert_verdict(&messages, "no_harm_found");
    mars.run("tx gov propose p.toml --from deployer");
    mars.run("dev mine 2 --step 1d");
    mars.run(&format!("tx gov vote {id} for --from deployer"));
    mars.run("dev mine 2 --step 5d");
    mars.run(&format!("tx gov queue {id} --from keeper"));
    mars.run("dev mine 5100 --step 2m");
    mars.run(&format!("tx gov execute {id} --from keeper"));
    mars.feed("XMS=0.25 BTC=60000");
    mars.run("tx treasury poke --from keeper");
}
