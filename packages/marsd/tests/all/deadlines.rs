//! Durations count from the chain's present, however old its latest block is, and a draft is good until its deadline.

use serde_json::Value;

use crate::bench::{DEAD_NODE, Home, text};
use crate::holdings::{DATE, PRICES, with_a_loan};
use crate::protocol::{DAY, Protocol};
use crate::start::Running;

#[test]
fn a_duration_counts_from_the_next_block() {
    let home = Home::with_network();
    let chain = Running::with(&home, &["--memory"]);
    home.exits(0, &["dev", "time", "next", "2100-01-01T00:00:00Z", "--node", &chain.rpc]);
    let command =
        "tx token increase-allowance trader 1USDM --expires 60s --from minter --gas 500000 --dry-run --node";
    let shown = home.result(&command.split(' ').chain([chain.rpc.as_str()]).collect::<Vec<_>>());
    assert_eq!(
        shown["messages"][0]["msg"]["increase_allowance"]["expires"]["at_time"],
        "4102444860000000000"
    );
    chain.stop();
}

/// The Unix time of [`DATE`].
const MATURITY: u64 = 3_328_128_000;

/// Lets time pass until a minute before `time`, with unchanged prices.
fn go_to(mars: &Protocol, time: u64) {
    for lead in [400, 200, 60] {
        mars.run(&format!("dev time set {}", time - lead));
        mars.run("dev mine");
        mars.feed(PRICES);
    }
}

/// Opens the last maturity, and returns it.
fn open_later_maturity(mars: &Protocol) -> u64 {
    let later = mars.run("query notes maturities")["can_open"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(Value::as_u64)
        .max()
        .unwrap();
    mars.run(&format!("tx notes provide {later} 8000USDM --from minter"));
    later
}

#[test]
fn a_draft_of_notes_is_good_until_its_deadline() {
    let (mars, chain) = with_a_loan();
    let later = open_later_maturity(&mars);
    mars.run("tx treasury mint 6000USDC --from trader");
    let all = [
        ("minter", format!("lend {DATE} 1000USDM")),
        ("minter", format!("provide {DATE} 1000USDM --slippage 0.001")),
        ("trader", format!("repay {DATE} BTC")),
        ("trader", format!("repay {DATE} BTC --amount 1000USDM")),
        ("trader", format!("roll {DATE} {later} BTC")),
    ];
    // Trading closes a day before the maturity, and a repayment then costs face value.
    for (deadline, drafts) in [(MATURITY - 10 * DAY, &all[..]), (MATURITY - DAY / 2, &all[2..])] {
        go_to(&mars, deadline - DAY);
        let draft = |(from, line): &(&'static str, String)| {
            let tx =
                mars.run(&format!("tx notes {line} --from {from} --deadline {deadline} --generate-only"));
            let calls = tx["body"]["messages"].as_array().unwrap();
            (
                *from,
                calls
                    .iter()
                    .find(|it| it["msg"].get("send").or(it["msg"].get("roll")).is_some())
                    .unwrap()
                    .clone(),
            )
        };
        let drafts: Vec<_> = drafts.iter().map(draft).collect();
        go_to(&mars, deadline);
        for (from, call) in drafts {
            mars.run(&format!(
                "tx wasm execute {} {} --from {from} --dry-run",
                call["contract"].as_str().unwrap(),
                call["msg"]
            ));
        }
    }
    chain.stop();
}

#[test]
fn a_distant_deadline_exposes_little_and_says_how_much() {
    let (mars, chain) = with_a_loan();
    let later = open_later_maturity(&mars);
    mars.run("tx treasury mint 6000USDC --from trader");
    go_to(&mars, MATURITY - 10 * DAY);
    let draft = |line: String| {
        let line = format!("tx notes {line} --generate-only --output json");
        let output = mars.home.run(&line.split(' ').collect::<Vec<_>>()).output().unwrap();
        (output.status.code().unwrap(), text(&output.stdout), text(&output.stderr))
    };
    let roll = |deadline: &str| {
        let (_, tx, said) = draft(format!("roll {DATE} {later} BTC --from trader --deadline {deadline}"));
        let roll = serde_json::from_str::<Value>(&tx).unwrap()["body"]["messages"][0]["msg"]["roll"].clone();
        (roll["notes"].as_str().unwrap().parse::<u64>().unwrap(), roll["deadline"].as_u64().unwrap(), said)
    };
    let ((soon, ..), (distant, deadline, said)) = (roll("1d"), roll("100d"));
    let grace = mars.run("query notes maturities")["dates"][0]["terms"]["grace"].as_u64().unwrap();
    assert_eq!(deadline, MATURITY + grace);
    assert!(distant < soon + soon / 200 && said.contains("this trade expires at"), "{soon} {distant} {said}");

    for trade in [
        format!("lend {DATE} 10USDM --from minter"),
        format!("borrow {DATE} 10USDM --collateral 0.001BTC --from trader"),
    ] {
        assert_eq!(draft(format!("{trade} --max-loss 0.05 --deadline 2m")).0, 0, "{trade}");
        let (code, _, said) = draft(format!("{trade} --max-loss 0.05 --deadline 9d"));
        assert!(
            code == 6 && said.contains("whoever trades first") && said.contains("the trade can lose"),
            "{said}"
        );
    }

    let owed =
        mars.run(&format!("query notes loans {DATE}"))["loans"][0]["due"].as_str().unwrap().to_string();
    let repay = |amount: &str| draft(format!("repay {DATE} BTC{amount} --from trader --deadline 30d")).2;
    let face = format!(
        " --amount {}USDM",
        cosmwasm_std::Decimal::from_atomics(owed.parse::<u128>().unwrap(), 6).unwrap()
    );
    assert!(repay(&face).contains("will fail before its deadline"), "{}", repay(&face));
    assert!(!repay("").contains("will fail"));

    assert!(!roll("1d").2.contains("may be liquidated"));
    go_to(&mars, MATURITY + grace);
    assert!(roll("1d").2.contains("may be liquidated"));
    chain.stop();
}

#[test]
fn a_trade_that_the_treasury_refuses_is_not_drafted() {
    let (mars, chain) = with_a_loan();
    mars.run("dev set-balance governance 1000MARS");
    for (switch, trade) in
        [("redeem", "redeem 10USDM --min-out 1XMS"), ("mint", "mint 10USDC --min-out 1USDM")]
    {
        mars.run(&format!("tx treasury pause {switch} --from governance --impersonate"));
        let line = format!("tx treasury {trade} --from minter --generate-only --gas 900000");
        assert_eq!(mars.home.error(6, &line.split(' ').collect::<Vec<_>>())["code"], "paused");
    }
    chain.stop();
}

#[test]
fn an_exit_with_a_deadline_a_minimum_and_gas_is_drafted_without_a_node() {
    let home = Home::deployed();
    let line = format!(
        "tx treasury exit 10USDM --min-out 9USDC --from minter --generate-only --gas 900000 --node {DEAD_NODE} --deadline"
    );
    let draft = |deadline: &'static str| line.split(' ').chain([deadline]).collect::<Vec<_>>();
    let messages = home.result(&draft("4102444800"))["body"]["messages"].clone();
    let hook = messages.as_array().unwrap().iter().find_map(|it| it["msg"]["send"]["msg"].as_str()).unwrap();
    let hook: Value = cosmwasm_std::from_json(cosmwasm_std::Binary::from_base64(hook).unwrap()).unwrap();
    let basket = &hook["claim_basket"]["basket"];
    assert_eq!(
        (basket["deadline"].as_u64(), basket["min_out"][0]["least"].as_str()),
        (Some(4_102_444_800), Some("9000000"))
    );
    assert_eq!(home.error(4, &draft("1h"))["kind"], "unreachable");
}
