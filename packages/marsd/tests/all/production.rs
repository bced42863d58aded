//! The command line on `deploy/mainnet.toml`, where USDC has an `erc20:` denom.

pub mod bad_days;
pub mod failed_coin;
mod losses;
mod payroll;
mod queue;
mod released;
mod reserve;

use std::fs;

use cosmwasm_std::Decimal;
use serde_json::json;

use crate::bench::{Home, text};
use crate::protocol::{Protocol, units};
use crate::start::Running;

const USDC: &str = "erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a";
const PRICES: &str = "XMS=0.25 BTC=60000";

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
    mars.feed(PRICES);
    mars.run("tx treasury mint 500000USDC --from minter");
    assert!(mars.text("doctor").contains("none, so exits reach all backing"));
    pay_fees(&mars);
    enter_stage_two(&mars);
    repay_in_a_crash(&mars);
    chain.stop();
}

fn deploy_despite_gifts(mars: &Protocol) {
    mars.write_launch_file();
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
    let again = mars.run("deploy deploy/launch.toml --dry-run");
    assert_eq!([&again["steps"], &again["left"]], [&json!([]); 2]);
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
    queue(mars, 1);
    mine(mars, "4900 --step 125s");
    let early = mars.home.error(6, &["tx", "gov", "execute", "1", "--from", "deployer"]);
    assert!(early["hint"].as_str().unwrap().contains("5,000 blocks"), "{early}");
    mine(mars, "200 --step 1s");
    mars.run("tx gov execute 1 --from deployer");
    let coins = mars.run("query account collector")["coins"].clone();
    assert_eq!([&coins[0]["denom"], &coins[0]["amount"]], [USDC, "50000000"]);
}

fn mine(mars: &Protocol, blocks: &str) {
    mars.run(&format!("dev mine {blocks}"));
    mars.feed(PRICES);
    mars.run("tx treasury poke --from keeper");
}

fn queue(mars: &Protocol, id: u64) {
    mine(mars, "2 --step 1d");
    mars.run(&format!("tx gov vote {id} for --from deployer"));
    mine(mars, "2 --step 5d");
    mars.run(&format!("tx gov queue {id} --from deployer"));
}

/// Passes a heavy proposal, and waits out its timelock.
fn approve(mars: &Protocol, id: u64) {
    queue(mars, id);
    mine(mars, "5100 --step 2m");
}

/// The steps of contracts/treasury/STAGE-2.md, while a trader who expects a depeg times the execution.
fn enter_stage_two(mars: &Protocol) {
    let refusal = |code, line: &str| mars.home.error(code, &line.split(' ').collect::<Vec<_>>()).to_string();
    let mint_btc = "tx treasury mint 0.1BTC --from trader";
    assert!(refusal(6, mint_btc).contains("asset_cap"));
    assert!(refusal(2, "tx gov template stage-2 USDC").contains("USDC has no feeders"));
    fs::write(mars.path("stage-2.toml"), mars.text("tx gov template stage-2 BTC")).unwrap();
    let proposed = mars.text("tx gov propose stage-2.toml --from deployer");
    assert!(proposed.contains("timelock: 7 days") && !proposed.contains("warning"), "{proposed}");
    approve(mars, 2);
    mars.run("tx treasury pause redeem --from guardian");
    mars.run("tx treasury pause settle --from guardian");
    mars.run("tx gov execute 2 --from minter");
    assert_eq!(mars.run("query treasury epoch")["mint_limit"]["level"], "1000000000000");
    assert!(refusal(2, "tx gov template stage-2 BTC").contains("not in stage 1"));

    let basket = json!({"min_out": [], "skip": [], "deadline": u32::MAX});
    let query = json!({"simulate_claim_basket": {"amount": "1000000000", "basket": basket}});
    let exit = || {
        mars.run(&format!("query wasm contract-state smart treasury {query}"))["data"]["receipt"]["paid"]
            .clone()
    };
    let par = json!([{"asset": {"native": USDC}, "amount": "999500000"}]);
    assert_eq!(exit(), par, "before the first reports");
    let report = |usdc: &str, after: &str| {
        mars.run(&format!("dev time increase {after}"));
        mars.feed(&format!("USDC={usdc} {PRICES}"));
    };
    report("0.97", "1s");
    report("0.97", "2m");
    assert_eq!(exit().as_array().unwrap().len(), 1, "the reserve pays nothing during the pause");

    report("1", "1s");
    mars.run("tx treasury unpause redeem --from guardian");
    mars.run("tx treasury unpause settle --from guardian");
    report("1", "1h");
    report("1", "3m");
    mars.run("tx treasury redeem 100USDM --from minter");
    mars.run(mint_btc);
    assert!(refusal(6, mint_btc).contains("asset_cap"));
}

fn repay_in_a_crash(mars: &Protocol) {
    let maturity = mars.run("query notes maturities")["can_open"][1].to_string();
    mars.run(&format!("tx notes provide {maturity} 10000USDM --from minter"));
    mars.run(&format!("tx notes borrow {maturity} 1000USDM --collateral 1BTC --from trader"));
    mars.assert_provide_is_limited(&maturity);

    let repay = format!("tx notes repay {maturity} BTC --borrower trader --from minter");
    assert!(!mars.text(&format!("{repay} --dry-run")).contains("warning"));
    let quote = mars.run(&format!("{repay} --dry-run"))["expected"].clone();
    let discount = units(&quote["notes"]) - units(&quote["cost"]);
    let small = mars.home.exits(
        6,
        &["tx", "notes", "borrow", &maturity, "0.5USDM", "--collateral", "0.1BTC", "--from", "minter"],
    );
    let small = text(&small.get_output().stderr);
    assert!(small.contains("the debt is too small: 0.5") && small.contains(" USDM, limit "), "{small}");
    mars.feed("BTC=45000");
    assert!(!mars.text("query notes maturities").contains("open"));
    let debt = || units(&mars.run(&format!("query notes date {maturity}"))["debt"]);
    let (before, repaid) = (debt(), mars.text(&repay));
    assert!(repaid.contains("warning: repaying costs face value") && debt() < before, "{repaid}");
    let saving = repaid.split_once("save up to ").unwrap().1.split_once(' ').unwrap().0;
    let saving = (saving.parse::<Decimal>().unwrap() * Decimal::percent(100_000_000)).to_uint_floor().u128();
    assert!(saving.abs_diff(discount) < discount / 10_000, "{saving} for a discount of {discount}");
}
