//! What authors and voters are told about a proposal.

use std::fs;

use crate::bench::{Home, text};
use crate::help::help;
use crate::protocol::Protocol;
use crate::start::Running;
use crate::up::up;

fn write(mars: &Protocol, calls: &[(&str, &str)]) {
    let mut file = "title = 't'\ndescription = 'd'\n".to_string();
    for (contract, msg) in calls {
        file += &format!("[[messages]]\nexecute.contract = '{contract}'\nexecute.msg.{msg}\n");
    }
    fs::write(mars.path("p.toml"), file).unwrap();
}

#[track_caller]
fn says(mars: &Protocol, code: i32, line: &str, parts: &[&str]) -> String {
    let run =
        mars.home.run(&line.split(' ').collect::<Vec<_>>()).current_dir(mars.path(".")).assert().code(code);
    let said = text(&run.get_output().stderr) + &text(&run.get_output().stdout);
    parts.iter().for_each(|part| assert!(said.contains(part), "{part}: {said}"));
    said
}

#[test]
fn the_example_of_the_help_changes_a_parameter() {
    let mars = Protocol { home: Home::deployed() };
    let chain = up(&mars.home, &[]);
    for example in help(&mars.home, &["tx", "gov"]).lines().filter_map(|line| line.strip_prefix("  marsd ")) {
        match example.replace("ID", "7").split_once(" > ") {
            Some((command, file)) => fs::write(mars.path(file), mars.text(command)).unwrap(),
            None => drop(mars.text(example)),
        }
    }
    assert_eq!(mars.run("query staking config")["params"]["unbonding"], 8 * 86_400);
    assert_eq!(fs::read_to_string(mars.path("proposal.toml")).unwrap().matches("proposal = 7").count(), 2);
    chain.stop();
}

#[test]
fn mine_is_the_signers_latest_proposal() {
    let mars = Protocol { home: Home::deployed() };
    let chain = Running::with(&mars.home, &["--step", "1s"]);
    write(&mars, &[]);
    for account in ["voter", "staker"] {
        mars.run(&format!("tx staking stake 2500000XMS --from {account}"));
    }
    says(&mars, 5, "tx gov vote mine yes --from voter", &["has made no proposal"]);
    mars.run("tx gov propose p.toml --from voter");
    mars.run("dev time increase 1m");
    mars.run("tx gov propose p.toml --from voter");
    mars.run("tx gov propose p.toml --from staker");
    says(&mars, 0, "tx gov vote mine yes --from voter --dry-run", &["your latest proposal is 2"]);
    let hash = says(&mars, 0, "tx gov vote mine yes --from voter --quiet", &[]);
    assert!(hash.trim().len() == 64 && hash.trim().chars().all(|c| c.is_ascii_hexdigit()), "{hash}");
    assert_eq!(mars.run("query gov proposal 2")["tally"]["votes_for"], "2500000000000");
    says(&mars, 2, "tx gov queue yours --from voter", &["expected a proposal's id, or mine"]);
    chain.stop();
}

#[test]
fn a_proposal_explains_itself() {
    let mars = Protocol { home: Home::deployed() };
    let chain = Running::with(&mars.home, &["--step", "1s"]);
    mars.run("tx staking stake 2500000XMS --from voter");
    mars.run("dev mine");
    mistakes_name_the_file_and_the_field(&mars);
    settings_show_both_values(&mars);
    templates_list_parameters_in_units(&mars);
    a_missing_chain_proposal_never_succeeds(&mars);
    voters_are_warned_and_learn_why_it_failed(&mars);
    chain.stop();
}

fn mistakes_name_the_file_and_the_field(mars: &Protocol) {
    for (limits, code, reason) in [
        ("per_day = '5USDM', per_usdm = '0.6'", 6, "per_day: \"5USDM\" is not an amount of XMS"),
        ("per_day = '5000XMS', per_usdm = 0.6", 6, "per_usdm: 0.6 is not a number in quotes"),
        ("per_day = '5000XMS'", 6, "missing field `per_usdm`"),
        ("perday = '5000XMS', per_usdm = '0.6'", 2, "the nearest valid name is \"per_day\""),
    ] {
        write(mars, &[("treasury", &format!("set_reserve_limits = {{ {limits} }}"))]);
        let said = says(mars, code, "tx gov propose p.toml --from voter", &["p.toml", "message 1", reason]);
        assert!(!said.contains("--allow-failing"), "{said}");
    }
}

fn settings_show_both_values(mars: &Protocol) {
    write(
        mars,
        &[
            (
                "fixed-income",
                "update_collateral = { asset.native = 'sats', cap = '1000000000USDM', open = true }",
            ),
            ("swap", "set_fee = { pool = 1, fee = { total = '0.5%', protocol = '0%' } }"),
            ("treasury", "lower_limits.limits = { mint_rate = '1%', asset_caps = [] }"),
            ("governance", "patch_params = { contract = '${treasury}', params.mint_limit.rate = '0%' }"),
            ("governance", "patch_params = { contract = '${governance}', params.heavy_quorum = '11%' }"),
            ("oracle", "set_guardian = {}"),
        ],
    );
    says(
        mars,
        0,
        "tx gov propose p.toml --from voter --dry-run",
        &[
            " USDM → 1,000,000,000 USDM, unchanged: open true (heavy)",
            "fee.total: 0.3 % → 0.5 %",
            "mint_rate: 5 % → 1 %",
            "mint_limit.rate: 1 % → 0 %",
            "guardian removed, guardian.address: mars1",
            "110,000,000 XMS in favor",
        ],
    );
}

fn templates_list_parameters_in_units(mars: &Protocol) {
    for contract in ["treasury", "swap", "staking", "collector", "incentives", "fixed-income", "governance"] {
        let template = mars.text(&format!("tx gov template params {contract}"));
        assert!(template.contains("%\"") || template.contains("\"7d\""), "{template}");
        fs::write(mars.path("p.toml"), template).unwrap();
        says(mars, 2, "tx gov propose p.toml --from voter", &["would change nothing"]);
    }
}

fn a_missing_chain_proposal_never_succeeds(mars: &Protocol) {
    write(mars, &[("treasury", "vote_chain = { proposal = 9, option = 'yes' }")]);
    let said =
        says(mars, 0, "tx gov propose p.toml --from voter --dry-run --allow-failing", &["cannot be read"]);
    assert!(!said.contains("succeed"), "{said}");
}

fn voters_are_warned_and_learn_why_it_failed(mars: &Protocol) {
    write(mars, &[("treasury", "set_reserve_limits = { per_day = '100000000XMS', per_usdm = '0' }")]);
    let warning = "warning: after this proposal, 100,000,000 XMS can leave the reserve each day";
    let needs = [
        warning,
        "100,000,000 XMS in favor",
        "your votes: 2,500,000 XMS",
        "lasts 12 seconds",
        "tx gov vote 1",
    ];
    says(mars, 0, "tx gov submit-proposal p.toml --from voter", &needs);
    mars.run("dev mine 2");
    says(mars, 0, "query gov proposal 1", &[warning, "per_day: none → 100,000,000 XMS"]);
    says(mars, 0, "tx gov vote 1 yes --from voter", &[warning]);
    mars.run("dev mine 15");
    for step in ["vote 1 yes", "queue 1", "execute 1 --wait"] {
        let reason = "2,500,000 XMS for and 0 XMS against, so it missed the quorum of 100,000,000 XMS";
        says(mars, 6, &format!("tx gov {step} --from trader"), &["[wrong_status]", reason]);
    }
}

#[test]
fn habits_from_cosmos_work_or_name_the_right_command() {
    let mars = Protocol { home: Home::empty() };
    assert_eq!(mars.text("version").trim(), env!("CARGO_PKG_VERSION"));
    says(&mars, 2, "tx staking unbond", &["try 'marsd tx staking unstake'"]);
    says(&mars, 2, "q staking validators", &["try 'marschaind query staking validators'"]);
}
