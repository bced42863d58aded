//! Until the contracts of 0.22.0 are upgraded, proposals and pauses follow their rules.

use std::fs;

use serde_json::{Value, json};

use super::bad_days::{KEEPER, as_dao, assert_says, pass};
use super::failed_coin::{assert_fails, fail_usdc, paused};
use crate::protocol::Protocol;
use crate::rehearsal::call;
use crate::releases;
use crate::start::Running;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stored/0.22.0/mainnet");

fn production() -> (Protocol, Running) {
    let (home, chain) = releases::open("0.22.0");
    let stored: Value = serde_json::from_slice(&fs::read(format!("{FOLDER}/network.json")).unwrap()).unwrap();
    home.result(&["dev", "load", &format!("{FOLDER}/chain.dump")]);
    home.edit_network(|network| {
        for field in ["mars", "assets"] {
            network[field] = stored[field].clone();
        }
    });
    let mars = Protocol::new(home);
    // Without this section, a keeper needs no USDM, and only forecloses.
    fs::write(mars.path("keeper.toml"), KEEPER.replace("\nliquidate", "\n#")).unwrap();
    mars.run("dev set-balance governance 1000MARS");
    (mars, chain)
}

#[test]
fn production_of_0_22_stays_protected_until_its_upgrade() {
    let (mars, chain) = production();
    proposals_have_ten_messages(&mars);
    a_template_without_memory_suits_the_oracle(&mars);
    unequal_quorums_get_warnings(&mars);
    a_failed_coin_buys_no_xms(&mars);
    chain.stop();
}

fn proposals_have_ten_messages(mars: &Protocol) {
    mars.draft(&call("treasury", "pause.switch = 'mint'").repeat(11));
    let reason = "has 11 messages, but this MarsDAO takes at most 10";
    assert_fails(mars, 6, "tx gov propose p.toml --from deployer", reason);
    for command in ["tx gov template guardian", "tx gov template guardian voter"] {
        let template = mars.text(command);
        assert_eq!(template.matches("[[messages]]").count(), 10, "{template}");
        assert!(template.contains("for airdrop, genesis, sale."), "{template}");
    }

    // The file of today names the sale's treasury.
    fs::copy(format!("{FOLDER}/launch.toml"), mars.path("deploy/launch.toml")).unwrap();
    let left = mars.run("deploy deploy/launch.toml --dry-run")["left"].clone();
    let of_sale: Vec<_> = left.as_array().unwrap().iter().filter(|step| step["subject"] == "sale").collect();
    assert!(of_sale.iter().all(|step| step["detail"].to_string().contains("its code")), "{left}");
}

fn a_template_without_memory_suits_the_oracle(mars: &Protocol) {
    mars.template("price");
    assert!(!fs::read_to_string(mars.path("price.toml")).unwrap().contains("memory"));
    mars.run("tx gov propose price.toml --from deployer --dry-run");
}

fn unequal_quorums_get_warnings(mars: &Protocol) {
    let warning = "quorums differ, so a light proposal can pass against the stakers";
    let patch = |params: &str| {
        call("governance", &format!("patch_params = {{ contract = '${{governance}}', params = {params} }}"))
    };
    let preview = |messages: &str| {
        mars.draft(messages);
        mars.text("tx gov propose p.toml --from deployer --dry-run")
    };
    for (params, warns) in [
        ("{ quorum = '5%' }", true),
        ("{ heavy_quorum = '11%' }", true),
        ("{ quorum = '11%', heavy_quorum = '11%' }", false),
        ("{ quorum = '10%', voting = '7d' }", false),
    ] {
        assert_eq!(preview(&patch(params)).contains(warning), warns, "{params}");
    }
    let light = || preview(&call("treasury", "pause.switch = 'mint'"));
    assert!(light().contains("a majority of the circulating votes"));
    assert_eq!(mars.doctor_check("quorums")["found"], "equal");

    let mut params = mars.run("query gov config")["params"].clone();
    params["quorum"] = 250.into();
    as_dao(mars, "governance", &json!({"update_params": {"params": params}}));
    let check = mars.doctor_check("quorums");
    assert!(check["ok"] == true && check["found"].to_string().contains(warning), "{check}");
    assert!(light().contains("light: needs the low quorum, 25,000,000 XMS in favor\n"));
    assert!(!preview(&patch("{ quorum = '5%' }")).contains(warning));
}

/// The sale is over, and nobody has finished it.
fn a_failed_coin_buys_no_xms(mars: &Protocol) {
    assert_says(mars, "tx swap pause swap:2 --from guardian --dry-run", "unless you also pause provide:2");
    pass(mars, "3m", 60_000);
    assert_says(mars, "keeper plan", "the sale is over");
    fail_usdc(mars);
    mars.run("keeper once guard");
    assert_eq!(paused(mars, "swap"), json!([{"swap": 1}, {"provide": 1}]));
    let launch = mars.text("keeper once launch");
    assert!(!launch.contains("sale"), "{launch}");
    assert_says(mars, "tx sale finish --from trader --dry-run", "warning: the treasury has paused USDC");
}
