//! Whatever worked without a proposal must work with it.

use serde_json::json;

use crate::bench::TRADER;
use crate::protocol::Protocol;
use crate::rehearsal::{action, call, with_a_farmer};

fn weights(first: u32, second: u32) -> String {
    let farm = |pool, weight| format!("{{ pool = {pool}, weight = {weight}, min_staked = '90000LP' }}");
    call("incentives", &format!("set_pools.pools = [{}, {}]", farm(1, first), farm(2, second)))
}

#[test]
fn a_new_refusal_or_a_hundredfold_fall_warns() {
    let (mars, chain) = with_a_farmer();
    let harvest = format!("incentives, the message harvest from {TRADER}");
    let staking_code = &mars.home.network()["mars"]["contracts"]["staking"]["code_id"];
    for (messages, subject, found) in [
        (
            call("vesting", "set_grantors = { add = [], remove = ['${incentives}'] }"),
            &*harvest,
            "only a grantor",
        ),
        (call("incentives", "recover.purpose = 'mining'"), &harvest, "almost nothing accrues"),
        (
            call("incentives", "set_pools.pools = []"),
            "incentives, the hook deposit",
            "not listed for rewards",
        ),
        (weights(7_000, 30), &harvest, "almost nothing accrues"),
        (call("swap", &format!("update_config.lp_code_id = {staking_code}")), "create_pool", "missing field"),
        (
            call("swap", "set_share_limits = { pool = 2, limits = [80, 80] }"),
            "largest swap in pool 2 of USDM",
            "100 USDM",
        ),
        (
            action(
                "patch_params = { contract = 'treasury', params.mint_limit = { floor = '5000USDM', rate = 0 } }",
            ),
            "largest mint with USDC",
            "1,000 USDC",
        ),
    ] {
        mars.assert_warns(&messages, subject, found);
    }
    chain.stop();
}

#[test]
fn a_changed_payment_is_listed_and_no_change_is_said() {
    let (mars, chain) = with_a_farmer();
    let fee = call("swap", "set_creation_fee.fee = { asset.cw20 = '${xms}', amount = '100XMS' }");
    let report = mars.assert_verdict(&(weights(70, 30) + &fee), "no_harm_found");
    let changed: Vec<_> =
        report["changes"].as_array().unwrap().iter().map(|it| it["subject"].clone()).collect();
    assert_eq!(
        changed,
        [&format!("incentives, the message harvest from {TRADER}"), "swap, the message create_pool"]
    );

    let slope = action("patch_params = { contract = 'fixed-income', params.slope = '50%' }");
    let report = mars.assert_verdict(&slope, "no_harm_found");
    assert_eq!(report["changes"][0]["subject"], "loan against BTC of 1,000 USDM");

    mars.draft(&weights(50, 50));
    let shown = mars.text("query gov rehearse p.toml");
    assert!(shown.contains("\nNothing that the rehearsal measures changes."), "{shown}");
    chain.stop();
}

#[test]
fn dust_neither_hides_harm_nor_raises_an_alarm() {
    let (mars, chain) = with_a_farmer();
    // These addresses sort after the farmer's.
    for (account, dust) in [("staker", "0.000001LP"), ("voter", "0.000001LP"), ("keeper", "0.00003LP")] {
        mars.run(&format!("tx swap provide 2 1USDC --from {account}"));
        mars.run(&format!("tx incentives deposit 2 {dust} --from {account}"));
    }
    let grantors = call("vesting", "set_grantors = { add = [], remove = ['${incentives}'] }");
    mars.assert_warns(&grantors, &format!("harvest from {TRADER}"), "only a grantor");
    mars.assert_verdict(&weights(90, 10), "no_harm_found");
    chain.stop();
}

fn open_all_maturities(mars: &Protocol, amount: &str) {
    for maturity in mars.run("query notes maturities")["can_open"].as_array().unwrap() {
        mars.run(&format!("tx notes provide {maturity} {amount} --from minter"));
    }
}

#[test]
fn a_debt_cap_that_falls_a_hundredfold_warns_on_a_young_chain_and_after_a_year() {
    let (mars, chain) = with_a_farmer();
    let maturity = mars.run("query notes maturities")["dates"][0]["date"].as_u64().unwrap();
    mars.run("tx token send trader 250000USDM --from minter");
    mars.run(&format!("tx notes repay {maturity} BTC --take --from trader"));
    let cap =
        call("fixed-income", "update_collateral = { asset.native = 'sats', cap = '2500USDM', open = true }");
    mars.assert_warns(&cap, "largest loan against BTC", "1,000 USDM");

    // At the start of a month, no new maturity comes up before the execution.
    for month in 0..11 {
        mars.run(&format!("dev time set {}", maturity + month * 30 * 86_400));
        mars.run("dev mine 2");
        mars.feed("XMS=0.25 BTC=60000");
        open_all_maturities(&mars, "200000USDM");
    }
    mars.assert_warns(&cap, "largest loan at an open maturity against BTC", "1,000 USDM");
    chain.stop();
}

#[test]
fn lending_terms_are_tried_at_a_new_maturity_even_if_all_are_open() {
    let (mars, chain) = with_a_farmer();
    open_all_maturities(&mars, "100USDM");
    let min_debt = action("patch_params = { contract = 'fixed-income', params.min_debt = '10000USDM' }");
    mars.assert_warns(&min_debt, "loan against BTC", "refused");
    mars.assert_verdict("", "no_harm_found");
    chain.stop();
}

#[test]
fn the_report_names_a_dropped_farm_and_the_messages_that_it_could_not_try() {
    let (mars, chain) = with_a_farmer();
    let min = &mars.run("query incentives pools")["pools"][1]["min_staked"];
    let farm = format!("set_pools.pools = [{{ pool = 2, weight = 60, min_staked = {min} }}]");
    let exit_fee = action("patch_params = { contract = 'treasury', params.exit_fee = '0.04%' }");
    let report = mars.rehearse(&(call("incentives", &farm) + &exit_fee));
    let line = report["would_do"][0].as_str().unwrap();
    assert!(line.contains("pool: 1 → none") && !line.contains("pool: 2 →"), "{line}");
    // A probe has compared the exit.
    let untried = report["assumptions"].to_string();
    assert!(untried.contains("claim_trades") && !untried.contains("the hook claim_basket"), "{untried}");
    chain.stop();
}

/// Anybody can execute a queued proposal, but not twice.
#[test]
fn a_queued_proposal_does_not_conflict_with_itself() {
    let (mars, chain) = with_a_farmer();
    mars.draft(&call("swap", "register_native = { denom = 'ubusd', decimals = 6 }"));
    mars.run("tx gov propose p.toml --from deployer");
    mars.run("dev mine 2 --step 1d");
    mars.run("tx gov vote 1 for --from deployer");
    mars.run("dev mine 2 --step 5d");
    mars.run("tx gov queue 1 --from keeper");
    mars.run("dev mine 5100 --step 2m");
    mars.feed("XMS=0.25 BTC=60000");
    assert_eq!(mars.run("query gov rehearse 1")["warnings"], json!([]));
    chain.stop();
}
