//! `marsd` refuses a loss that it can see, until a flag names it.

use std::fs;

use serde_json::{Value, json};

use super::bad_days::{as_dao, assert_says, borrow, pass};
use crate::protocol::{Protocol, units};

/// Asserts the refusal of a script's command, and returns the `--max-loss` that its hint names.
#[track_caller]
fn refused(mars: &Protocol, line: &str, reason: &str) -> String {
    let error = mars.home.error(6, &format!("{line} --yes").split(' ').collect::<Vec<_>>());
    assert!(error["message"].as_str().unwrap().contains(reason), "{line}: {error}");
    let hint = error["hint"].as_str().unwrap();
    hint[hint.rfind("--").unwrap()..].into()
}

/// The command is refused, and passes with the flag that its hint names.
#[track_caller]
fn needs_its_flag(mars: &Protocol, line: &str, reason: &str) -> Value {
    let flag = refused(mars, line, reason);
    mars.run(&format!("{line} {flag} --dry-run"))
}

fn fix_price(mars: &Protocol, denom: &str, price: &str) {
    let source = json!({"fixed": {"price": price}});
    as_dao(mars, "oracle", &json!({"set_source": {"asset": {"native": denom}, "source": source}}));
}

pub fn lenders_and_liquidators_name_their_loss(mars: &Protocol) {
    let maturity = borrow(mars);
    let commands = ["lend", "provide"].map(|it| format!("tx notes {it} {maturity} 1000USDM --from minter"));
    assert!(commands.iter().all(|line| !mars.text(&format!("{line} --dry-run")).contains("warning")));
    let liquidate =
        |amount| format!("tx notes liquidate {maturity} BTC {amount} --borrower trader --from minter");
    (0..5).for_each(|_| pass(mars, "115s", 40_000));
    let reason = "you would pay 1,000 USDM for collateral that is worth 8";
    needs_its_flag(mars, &liquidate("1000USDM"), reason);
    refused(mars, &liquidate("1000USDM --max-loss 1 --min-taken 0.001BTC"), reason);

    // The loss reserve covers this bad debt.
    (0..13).for_each(|_| pass(mars, "115s", 40_000));
    assert!(!mars.text(&liquidate("1000USDM --dry-run")).contains("warning"));
    assert_says(mars, &liquidate("1000USDM --min-taken 0BTC --dry-run"), "raises your minimum");
    commands
        .iter()
        .for_each(|line| assert_says(mars, &format!("{line} --dry-run"), "warning: insolvent loans"));

    fix_price(mars, "sats", "6000");
    for line in commands {
        let reason = "the loss reserve holds 100,0";
        refused(mars, &format!("{line} --max-loss 40"), reason);
        mars.run(&format!("{line} --max-loss 50 --dry-run"));
        refused(mars, &format!("{line} --max-impact 90"), reason);
        needs_its_flag(mars, &line, reason);
    }
    mars.run(&format!("tx notes repay {maturity} BTC --amount 1000USDM --from minter --borrower trader"));
}

/// The reserve would cover either maturity, but not both.
pub fn maturities_share_the_loss_reserve(mars: &Protocol) {
    let open = mars.run("query notes maturities")["can_open"].clone();
    for maturity in [&open[1], &open[2]] {
        mars.run(&format!("tx notes provide {maturity} 500000USDM --from minter"));
        mars.run(&format!("tx notes borrow {maturity} 120000USDM --collateral 3.1BTC --from trader"));
    }
    let lend = format!("tx notes lend {} 1000USDM --from minter", open[1]);
    fix_price(mars, "sats", "30000");
    assert_says(mars, &format!("{lend} --dry-run"), "warning: insolvent loans");
    fix_price(mars, "sats", "10000");
    needs_its_flag(mars, &lend, "other maturities may first take");
}

/// An early repayment leaves the same bad debt to fewer notes.
pub fn a_sound_loan_does_not_dilute_the_loss_that_a_lender_accepts(mars: &Protocol) {
    let maturity = mars.run("query notes maturities")["can_open"][1].to_string();
    mars.run(&format!("tx notes provide {maturity} 400000USDM --from minter"));
    mars.run("dev set-balance minter 1000MARS,100BTC");
    mars.run(&format!("tx notes borrow {maturity} 125000USDM --collateral 3.2BTC --from trader"));
    mars.run(&format!("tx notes borrow {maturity} 120000USDM --collateral 100BTC --from minter"));
    fix_price(mars, "sats", "3000");
    let lend = format!("tx notes lend {maturity} 1000USDM --from minter");
    let accepted = refused(mars, &lend, "can lose up to 13.");
    mars.run(&format!("tx notes repay {maturity} BTC --from minter"));
    // The repayment's fee went to the loss reserve.
    refused(mars, &lend, "can lose up to 12.");
    mars.run(&format!("{lend} {accepted}"));
}

pub fn every_trade_has_the_price_limit(mars: &Protocol) {
    mars.run("tx treasury exit 100000USDM --from minter");
    mars.run("tx swap provide 2 10000USDM,10000USDC --from minter");
    // A loose minimum is tightened to the limit.
    for line in [
        "swap sell 1000USDC XMS --min-out 1XMS",
        "treasury mint 1000USDC --min-out 1USDM",
        "swap provide 2 1000USDC --min-lp 0",
    ] {
        assert_says(mars, &format!("tx {line} --from minter --dry-run"), "raises your minimum");
    }

    // Two zeros are missing, so arbitrage would take most of this deposit.
    mars.run("tx token send minter 800000XMS --from deployer");
    mars.run("tx swap create-pool XMS USDM --from governance --impersonate");
    needs_its_flag(mars, "tx swap provide 3 400000XMS,1000USDM --from minter", "can lose 80.");
    mars.run("tx swap provide 3 400000XMS,90000USDM --from minter");

    // The pool still values USDC at $1.
    fix_price(mars, "uusdc", "0.8");
    for line in [
        "swap sell 1000USDM USDC",
        "swap sell 1000USDM USDC --min-out 990USDC --max-impact 5",
        "swap buy 1000USDC USDM",
        "swap provide 2 1000USDM",
        "swap provide 2 1000USDM,1000USDC",
        "swap withdraw 2 --one USDC",
    ] {
        needs_its_flag(mars, &format!("tx {line} --from minter"), "more than the maximum of 5 %");
    }
    for line in ["swap withdraw 2", "swap sell 1000USDC USDM", "treasury exit 1000USDM"] {
        mars.run(&format!("tx {line} --from minter"));
    }
}

pub fn a_redemption_has_the_price_limit_even_with_the_queue(mars: &Protocol) {
    mars.run("tx swap sell 800000XMS USDC --max-loss 20 --from deployer");
    (0..4).for_each(|_| pass(mars, "10m", 60_000));
    for options in ["", " --queue", " --min-out 1XMS --gas 900000"] {
        let line = format!("tx treasury redeem 1000USDM --from minter{options}");
        needs_its_flag(mars, &line, "more than the maximum of 5 %");
    }
    let beyond_budget =
        "tx treasury redeem 2000000USDM --min-out 1XMS --gas 900000 --generate-only --from minter";
    assert_eq!(mars.home.error(6, &beyond_budget.split(' ').collect::<Vec<_>>())["code"], "day_budget");
    let queued = "tx treasury redeem 1000USDM --queue --min-out 1000000XMS --gas 900000 --from minter";
    assert_eq!(mars.home.error(6, &queued.split(' ').collect::<Vec<_>>())["code"], "min_out");
    let line = "tx treasury redeem 2000000USDM --queue --min-out 1XMS --from minter";
    let flag = refused(mars, line, "more than the maximum of 5 %");
    let receipt = mars.run(&format!("{line} {flag}"))["receipt"].clone();
    assert!(units(&receipt["xms"]) > 0, "{receipt}");
    mars.run("tx treasury exit 1000USDM --from minter");
}

pub fn no_redemption_is_drafted_while_the_feeders_are_silent(mars: &Protocol) {
    mars.run("tx swap sell 800000XMS USDC --max-loss 20 --from deployer");
    mars.run("dev mine 2 --step 1h");
    let line = "tx treasury redeem 1000USDM --min-out 1XMS --gas 900000 --generate-only --from minter";
    assert_eq!(mars.home.error(6, &line.split(' ').collect::<Vec<_>>())["code"], "no_price");
}

pub fn burn_addresses_and_unknown_contracts_need_a_gift(mars: &Protocol) {
    mars.run("tx treasury exit 1000USDM --from minter");
    let burn = mars_client::AccountId::new("mars", &[0; 20]).unwrap();
    for line in [
        format!("bank send {burn} 5USDC"),
        format!("token send {burn} 5USDM"),
        format!("treasury mint 5USDC --recipient {burn}"),
    ] {
        needs_its_flag(mars, &format!("tx {line} --from minter"), "the burn address");
    }
    let remote = format!("tx ibc transfer 0x{:0>40} 5USDC --channel channel-0 --from minter", "dEaD");
    assert_eq!(refused(mars, &remote, "the burn address"), "--gift");

    let (file, contract) =
        (mars.path("network.json"), mars.network().contract("airdrop").unwrap().address.clone());
    let listed = fs::read(&file).unwrap();
    mars.home.edit_network(|network| {
        network["mars"]["contracts"].as_object_mut().unwrap().remove("airdrop");
    });
    for line in [
        format!("bank send {contract} 5USDC"),
        format!("token send {contract} 5USDM"),
        format!("token to-coins 5USDM --recipient {contract}"),
    ] {
        needs_its_flag(mars, &format!("tx {line} --from minter"), "is a contract");
    }
    fs::write(file, listed).unwrap();
    let interchain_account = mars_client::AccountId::new("mars", &[7; 32]).unwrap();
    for payee in [interchain_account.as_ref(), "governance", "collector"] {
        mars.run(&format!("tx bank send {payee} 5USDC --from minter"));
    }
}
