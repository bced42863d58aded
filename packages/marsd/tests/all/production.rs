//! The command line on `deploy/mainnet.toml`, where USDC has an `erc20:` denom.

use std::fs;

use serde_json::json;

use crate::bench::Home;
use crate::protocol::{Protocol, units};
use crate::start::Running;

const USDC: &str = "erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a";

/// One test, because the deployment takes most of its time.
#[test]
fn production_is_deployed_lends_and_earns() {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory", "--step", "1s"]);
    home.edit_network(|network| *network = network.to_string().replace("uusdc", USDC).parse().unwrap());
    let mars = Protocol::new(home);
    for account in ["deployer", "minter"] {
        mars.run(&format!("dev set-balance {account} 1000MARS,5000000000000{USDC}"));
    }
    deploy_despite_gifts(&mars);
    mars.run("dev time increase 1d");
    mars.feed("USDC=1 XMS=0.25 BTC=60000");
    mars.run("tx treasury mint 500000USDC --from minter");
    assert!(mars.text("doctor").contains("none, so exits reach all backing"));
    pay_fees(&mars);
    repay_in_a_crash(&mars);
    chain.stop();
}

fn deploy_despite_gifts(mars: &Protocol) {
    let mut file = String::new();
    for line in fs::read_to_string(mars.path("deploy/mainnet.toml")).unwrap().lines() {
        match line.split_once(" = \"FILL IN") {
            Some((name, _)) => {
                let key = name.replace("feeder4", "faucet").replace("feeder5", "staker");
                file += &format!("{name} = {}\n", mars.run(&format!("keys show {key}"))["address"]);
            }
            // The embedded chain has no validators to bond with.
            None if ["[bond]", "amount =", "validators ="].iter().any(|start| line.starts_with(start)) => {}
            None => file += &format!("{line}\n"),
        }
    }
    fs::write(mars.path("deploy/launch.toml"), file).unwrap();
    let gifts = "extends = 'launch.toml'\nreserve = '1XMS'\nloss_reserve = '1USDM'";
    fs::write(mars.path("deploy/gifts.toml"), gifts).unwrap();
    mars.run("deploy deploy/gifts.toml");
    mars.run("deploy deploy/launch.toml");

    assert_eq!(mars.run("query treasury solvency")["reserve"], "100000000000000");
    assert_eq!(mars.run("query notes reserve")["reserve"], "100000000000");
    for token in ["MLP-1", "MLP-2"] {
        let holds = |account| mars.run(&format!("query token balance {account} {token}"))["balance"] != "0";
        assert_eq!(["deployer", "governance"].map(holds), [false, true]);
    }
    assert_eq!(mars.run("deploy deploy/launch.toml --dry-run")["steps"], json!([]));
}

/// The template pays the fee of an exit, but not the surplus that a redemption leaves.
fn pay_fees(mars: &Protocol) {
    mars.run("tx treasury exit 100000USDM --from minter");
    mars.run("tx treasury redeem 1000USDM --from minter");
    assert_eq!(
        mars.run("deploy deploy/launch.toml --dry-run")["steps"],
        json!([]),
        "the reserve is not refilled"
    );
    let solvency = mars.text("query treasury solvency");
    assert!(
        solvency.lines().any(|row| row.contains("fees payable now") && row.contains(" 50 USD")),
        "{solvency}"
    );

    mars.run("tx staking stake 100000000XMS --from deployer");
    mars.run("dev mine");
    mars.home.exits(2, &["tx", "gov", "template", "fees", "BTC"]);
    fs::write(mars.path("fees.toml"), mars.text("tx gov template fees USDC")).unwrap();
    let proposed = mars.text("tx gov propose fees.toml --from deployer");
    assert!(proposed.contains("timelock: 7 days"), "{proposed}");
    for (blocks, step) in
        [("2 --step 1d", "vote 1 for"), ("2 --step 5d", "queue 1"), ("5100 --step 2m", "execute 1")]
    {
        mars.run(&format!("dev mine {blocks}"));
        mars.feed("USDC=1 XMS=0.25 BTC=60000");
        mars.run("tx treasury poke --from keeper");
        mars.run(&format!("tx gov {step} --from deployer"));
    }
    let coins = mars.run("query account collector")["coins"].clone();
    assert_eq!([&coins[0]["denom"], &coins[0]["amount"]], [USDC, "50000000"]);
}

fn repay_in_a_crash(mars: &Protocol) {
    let maturity = mars.run("query notes maturities")["can_open"][1].to_string();
    mars.run(&format!("tx notes provide {maturity} 10000USDM --from minter"));
    mars.run(&format!("tx notes borrow {maturity} 1000USDM --collateral 1BTC --from trader"));
    mars.assert_provide_is_limited(&maturity);

    let repay = format!("tx notes repay {maturity} BTC --borrower trader --from minter");
    assert!(!mars.text(&format!("{repay} --dry-run")).contains("warning"));
    mars.feed("BTC=45000");
    assert!(!mars.text("query notes maturities").contains("open"));
    let debt = || units(&mars.run(&format!("query notes date {maturity}"))["debt"]);
    let (before, repaid) = (debt(), mars.text(&repay));
    assert!(repaid.contains("warning: repaying costs face value") && debt() < before, "{repaid}");
}
