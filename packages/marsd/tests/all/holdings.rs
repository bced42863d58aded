//! `marsd query account` shows everything that an account has or owes.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use mars_client::AccountId;
use mars_client::proto::Timestamp;
use mars_client::proto::cosmos::base::v1beta1::{Coin, DecCoin};
use mars_client::proto::cosmos::distribution::v1beta1 as distribution;
use mars_client::proto::cosmos::gov::v1 as gov;
use mars_client::proto::cosmos::staking::v1beta1 as staking;
use prost::Message;
use serde_json::{Value, json};

use crate::bench::{Home, TRADER, text};
use crate::protocol::{Protocol, units};
use crate::start::Running;
use crate::{proxy, releases};

pub const PRICES: &str = "USDC=1 BUSD=1 BTC=60000 XMS=0.25";
pub const DATE: &str = "2075-06-19";

/// `minter` provides 20,000 USDM, and `trader` borrows 5,000 against 0.2 BTC.
pub fn with_a_loan() -> (Protocol, Running) {
    let home = Home::deployed();
    let chain = Running::with(&home, &["--step", "1s"]);
    let mars = Protocol { home };
    // 66 days before that maturity.
    mars.run("dev time set 3322425600");
    mars.run("dev mine 2");
    mars.feed(PRICES);
    mars.run("tx treasury mint 30000USDC --from minter");
    mars.run(&format!("tx notes provide {DATE} 20000USDM --from minter"));
    mars.run(&format!("tx notes borrow {DATE} 5000USDM --collateral 0.2BTC --from trader"));
    (mars, chain)
}

#[track_caller]
fn assert_rows(shown: &str, rows: &[&[&str]]) {
    for parts in rows {
        assert!(shown.lines().any(|row| parts.iter().all(|part| row.contains(part))), "{parts:?}:\n{shown}");
    }
}

#[test]
fn loans_notes_and_pool_shares_are_shown_until_they_are_paid() {
    let (mars, _chain) = with_a_loan();
    let shown = |name: &str| mars.text(&format!("query account {name}"));
    let json = |name: &str| mars.run(&format!("query account {name}"));
    mars.run("tx treasury mint 1000USDC --from staker");
    mars.run(&format!("tx notes lend {DATE} 1000USDM --from staker"));
    assert_rows(&shown("trader"), &[&["debt", "-5,037.", DATE], &["collateral", "0.2 BTC", "health 1.9,"]]);
    assert_rows(&shown("staker"), &[&["notes", "1,009.", DATE]]);

    // A fifth of the pool is lent out, at 4.8%.
    let (pool, market) = (&json("minter")["lending"][0], mars.run(&format!("query notes date {DATE}")));
    assert!((95..100).contains(&units(&market["provider_apr"])), "{market}");
    assert_eq!(pool["provider_apr"], market["provider_apr"]);
    assert!(units(&market["notes"]) - units(&pool["pool_notes"]) < 1_000, "{pool}");
    assert_rows(&shown("minter"), &[&["lending pool", "20,02", "4,02", "yields 0.9"]]);

    mars.run("dev mine 2 --step 70d");
    mars.feed(PRICES);
    assert_rows(&shown("trader"), &[&["debt", "overdue since", DATE]]);
    assert_rows(&shown("staker"), &[&["notes", "1,009."]]);
    mars.run("tx treasury mint 1000USDC --from trader");
    mars.run(&format!("tx notes repay {DATE} BTC --from trader"));
    assert_rows(&shown("trader"), &[&["collateral", "0.2 BTC", "marsd tx notes take"]]);
    mars.run(&format!("tx notes take {DATE} 0.2BTC --from trader"));
    assert_eq!(json("trader")["loans"], json!([]));

    for lender in ["minter", "staker"] {
        let balance = || units(&mars.run(&format!("query token balance {lender} USDM"))["balance"]);
        let expected = balance() + units(&json(lender)["lending"][0]["claimable"]);
        mars.run(&format!("tx notes claim {DATE} --from {lender} --fees 1MARS"));
        assert_eq!((balance(), &json(lender)["lending"]), (expected, &json!([])));
    }
}

#[test]
fn deposits_rewards_and_refunds_are_shown() {
    let (home, _chain) = releases::open(releases::LAST);
    let mars = Protocol { home };
    let outbox = mars.run("query gateway outbox trader")["address"].as_str().unwrap().to_string();
    mars.run(&format!("dev set-balance {outbox} 7USDC"));
    mars.feed(PRICES);
    mars.run("tx swap sell 1000XMS USDC --miner trader --from trader");
    let deposits: [&[&str]; 2] = [&["genesis deposit", "300 USDC"], &["sale deposit", "200 USDC"]];
    let shown = mars.text("query account trader");
    assert_rows(&shown, &deposits);
    assert_rows(&shown, &[&["outbox", "7 USDC"], &["trading reward", "unknown"], &["airdrop", "captains-1"]]);
    assert_rows(&mars.text("query account minter"), &[&["membership", "token 1"]]);

    mars.run("dev mine 2 --step 20d");
    mars.feed(PRICES);
    mars.run("tx sale finish --from trader");
    assert_rows(
        &mars.text("query account trader"),
        &[&["genesis payout", "300 USDC"], &["sale payout", " XMS"], &["trading reward", " XMS"]],
    );
    for claim in ["genesis claim", "sale claim", "incentives claim-trades"] {
        mars.run(&format!("tx {claim} --from trader"));
    }
    let account = mars.run("query account trader");
    assert_eq!([&account["raises"], &account["trading_rewards"]], [&json!([]); 2]);
}

#[test]
fn a_part_that_cannot_be_read_is_not_shown_as_empty() {
    let (mars, _chain) = with_a_loan();
    let node = proxy::start(mars.network().rpc().unwrap(), |call, mut reply| {
        if call["params"]["data"].to_string().contains(&hex::encode(r#"{"loan""#)) {
            reply["result"]["response"]["code"] = json!(11);
            reply["result"]["response"]["log"] = json!("out of gas");
        }
        Some(reply)
    });
    let run = |output| {
        let failed =
            mars.home.exits(10, &["query", "account", "trader", "--node", &node, "--output", output]);
        text(&failed.get_output().stdout)
    };
    assert_rows(
        &run("text"),
        &[&["loans and notes", "unknown", "could not be read", "gas"], &["coin", "BTC"]],
    );
    let account: Value = serde_json::from_str(&run("json")).unwrap();
    assert!(account["loans"].is_null() && account["unreadable"]["loans and notes"].is_string(), "{account}");
}

/// The embedded chain has no staking, so a proxy responds as the Cosmos SDK does for a validator's operator.
#[test]
fn the_chains_own_stake_and_deposits_are_shown() {
    let home = Home::empty();
    let _chain = Running::with(&home, &["--memory"]);
    let mars = Protocol { home };
    let node = proxy::start(mars.network().rpc().unwrap(), |call, mut reply| {
        if let Some(response) = call["params"]["path"].as_str().and_then(response_for_a_validator) {
            reply["result"]["response"]["code"] = json!(0);
            reply["result"]["response"]["value"] = BASE64_STANDARD.encode(response).into();
        }
        Some(reply)
    });
    assert_rows(
        &mars.text(&format!("query account trader --node {node}")),
        &[
            &["delegation", " 5 MARS", "to marsvaloper1"],
            &["undelegating", " 2 ", "until 2027-01-15"],
            &["delegation rewards", " 1.5 MARS"],
            &["validator commission", " 0.000007 MARS"],
            &["deposit", " 5 MARS", "proposal 3 of the chain"],
        ],
    );
}

fn response_for_a_validator(path: &str) -> Option<Vec<u8>> {
    let validator_address =
        AccountId::new("marsvaloper", &TRADER.parse::<AccountId>().unwrap().to_bytes()).unwrap().to_string();
    let five = Coin { denom: "umars".into(), amount: "5000000".into() };
    let fractional =
        |whole: &str| vec![DecCoin { denom: "umars".into(), amount: format!("{whole}{}", "9".repeat(18)) }];
    Some(match path.rsplit('/').next()? {
        "DelegatorDelegations" => {
            let delegation = Some(staking::Delegation { validator_address, ..Default::default() });
            let delegation_responses = vec![staking::DelegationResponse { delegation, balance: Some(five) }];
            staking::QueryDelegatorDelegationsResponse { delegation_responses, pagination: None }
                .encode_to_vec()
        }
        "DelegatorUnbondingDelegations" => {
            let entries = vec![staking::UnbondingDelegationEntry {
                balance: "2000000".into(),
                completion_time: Some(Timestamp { seconds: 1_800_000_000, nanos: 0 }),
                ..Default::default()
            }];
            let unbonding_responses =
                vec![staking::UnbondingDelegation { validator_address, entries, ..Default::default() }];
            staking::QueryDelegatorUnbondingDelegationsResponse { unbonding_responses, pagination: None }
                .encode_to_vec()
        }
        "DelegationTotalRewards" => distribution::QueryDelegationTotalRewardsResponse {
            rewards: vec![],
            total: fractional("1500000"),
        }
        .encode_to_vec(),
        "ValidatorCommission" => {
            let commission =
                Some(distribution::ValidatorAccumulatedCommission { commission: fractional("7") });
            distribution::QueryValidatorCommissionResponse { commission }.encode_to_vec()
        }
        "Proposals" => {
            let proposals = vec![gov::Proposal { id: 3, ..Default::default() }];
            gov::QueryProposalsResponse { proposals, pagination: None }.encode_to_vec()
        }
        "Deposit" => {
            let deposit = Some(gov::Deposit { amount: vec![five], ..Default::default() });
            gov::QueryDepositResponse { deposit }.encode_to_vec()
        }
        _ => return None,
    })
}
