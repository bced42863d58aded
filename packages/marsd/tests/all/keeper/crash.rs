//! The keeper in a crash that hits many loans at once.

mod counts;
mod nightly;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use mars_client::AccountId;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::proto::cosmwasm::wasm::v1::QuerySmartContractStateResponse;
use mars_client::tx::message;
use mars_types::AssetUnchecked;
use prost::Message;
use serde_json::{Value, json};

use self::counts::{Counts, counting};
use super::service::Service;
use crate::bench::{Home, MINTER, text};
use crate::production::bad_days::as_dao;
use crate::protocol::{DAY, Protocol, units};
use crate::proxy;
use crate::sender::Sender;
use crate::start::Running;

/// A debt in whole USDM, and its collateral. At 45,000 USD, its LTV is 90%.
const SMALL: (u128, &str, u128) = (105, "sats", 260_000);

struct Crash {
    mars: Protocol,
    chain: Running,
    dates: [u64; 2],
}

fn borrower(number: u32) -> AccountId {
    AccountId::new("mars", &number.to_be_bytes().repeat(5)).unwrap()
}

impl Crash {
    /// Two maturities without loans, on a chain with the Mars chain's block gas.
    fn new() -> Self {
        let home = Home::deployed();
        let chain = Running::with(&home, &["--step", "1s"]);
        let mars = Protocol { home };
        mars.run(r#"dev set-params {"max_block_gas":50000000}"#);
        mars.run("dev impersonate --everyone");
        mars.run("dev set-balance governance 100MARS");
        mars.run("dev time set 3322425600");
        mars.run("dev mine 2");
        let open = mars.run("query notes dates")["can_open"].clone();
        let crash = Self { mars, chain, dates: [1, 2].map(|at| open[at].as_u64().unwrap()) };
        crash.feed(60_000);
        crash.mars.run("tx treasury mint 500000USDC --from minter");
        for date in crash.dates {
            crash.mars.run(&format!("tx notes provide {date} 230000USDM --from minter"));
        }
        crash
    }

    fn feed(&self, btc: u32) {
        self.mars.feed(&format!("USDC=1 BUSD=1 XMS=0.25 BTC={btc}"));
    }

    /// Opens equal loans, in both maturities by turns. `minter` gets the USDM.
    fn borrow(&self, numbers: Range<u32>, (usdm, denom, collateral): (u128, &str, u128)) {
        let minter = Sender::new(&self.mars, "minter");
        for numbers in Vec::from_iter(numbers).chunks(50) {
            self.feed(60_000);
            let coins = [(denom, collateral), ("umars", 1_000_000)];
            let coins = coins.map(|(denom, amount)| Coin { denom: denom.into(), amount: amount.to_string() });
            let fund = |number: &u32| {
                coins.clone().map(|coin| message::bank_send(MINTER, borrower(*number).as_ref(), vec![coin]))
            };
            minter.send(&Vec::from_iter(numbers.iter().flat_map(fund)));
            for number in numbers {
                let (own, asset) =
                    (Sender::unsigned(&self.mars, &borrower(*number)), AssetUnchecked::native(denom));
                let borrow = json!({"borrow": {
                    "date": self.date_of(*number), "asset": asset, "notes": (usdm * 1_000_000).to_string(),
                    "min_out": "1", "deadline": u32::MAX, "recipient": MINTER,
                }});
                own.send(&[own.pay("fixed-income", &asset, collateral, &borrow)]);
            }
        }
    }

    fn date_of(&self, number: u32) -> u64 {
        self.dates[usize::from(number % 2 == 1)]
    }

    /// BTC falls to 45,000 USD, and the speed limit catches up.
    fn fall(&self) {
        while self.mars.run("query oracle price BTC")["price"]["median"] != "45000" {
            self.mars.run("dev time increase 100s");
            self.feed(45_000);
        }
    }

    /// Gives a key USDM, and writes its keeper file.
    fn keeper(&self, key: &str, usdm: u32, max_usdm: u32, sections: &str) {
        self.mars.run(&format!("tx token send {key} {usdm}USDM --from minter"));
        let settings = format!(
            "chain = {{ key = '{key}', max_gas_price = '0.1umars', max_daily_spend = '200MARS', \
             max_block_age = '36500d' }}\nliquidate.max_usdm = '{max_usdm}USDM'\n{sections}"
        );
        fs::write(self.mars.path("keeper.toml"), settings).unwrap();
    }

    /// The debt of both maturities, in whole USDM.
    fn debt(&self) -> u128 {
        let debt = |date: &u64| units(&self.mars.run(&format!("query notes date {date}"))["debt"]);
        self.dates.iter().map(debt).sum::<u128>() / 1_000_000
    }

    /// The reasons of the transactions that a keeper command lists.
    fn calls(&self, command: &str) -> Vec<String> {
        let calls = self.mars.run(&format!("keeper {command}"));
        let calls = calls.as_array().unwrap().iter().filter(|call| call["job"] == "liquidate");
        calls.map(|call| call["why"].as_str().unwrap().into()).collect()
    }

    /// Liquidates through a proxy that can change the response to a query, and returns the exit code and the log.
    fn liquidate_through(&self, mut edit: impl FnMut(&str, &mut Value) + Send + 'static) -> (i32, String) {
        let node = proxy::start(&self.chain.rpc, move |call, mut reply| {
            if let Some(data) = call["params"]["data"].as_str() {
                edit(&String::from_utf8_lossy(&hex::decode(data).unwrap()), &mut reply["result"]["response"]);
            }
            Some(reply)
        });
        self.liquidate_at(&node)
    }

    fn liquidate_counting(&self) -> Counts {
        let (node, counts) = counting(&self.chain.rpc);
        let (code, log) = self.liquidate_at(&node);
        assert_eq!(code, 0, "{log}");
        counts()
    }

    fn liquidate_at(&self, node: &str) -> (i32, String) {
        let output = self.mars.home.run(&["keeper", "once", "liquidate", "--node", node]).output().unwrap();
        (output.status.code().unwrap(), text(&output.stderr))
    }

    /// Neither the pool nor the treasury pays enough for BTC any more.
    fn lose_the_buyers(&self) {
        self.mars.run("tx swap sell 3BTC USDC --max-impact 50 --from minter");
        as_dao(&self.mars, "treasury", &json!({"update_asset": {"asset": {"native": "sats"}, "cap": "0"}}));
    }
}

/// The loans of the scenarios are 40 small ones, these two, and two against USDC.
const WORST: u32 = 41;
const LARGE: u32 = 42;
/// What remains after the crash: half of the large loan, and those against USDC.
const SOUND: u128 = 500 + 2 * 105;

/// One test, because the loans take long to open. Each scenario starts from the same state.
#[test]
fn a_crash_is_cleared_in_batches() {
    let crash = Crash::new();
    crash.borrow(1..WORST, SMALL);
    crash.borrow(WORST..LARGE, (150, "sats", 359_000));
    // Its LTV of 81% leaves lenders less exposed than any small loan does.
    crash.borrow(LARGE..LARGE + 1, (1_000, "sats", 2_760_000));
    crash.borrow(43..45, (105, "uusdc", 200_000_000));
    crash.fall();
    for scenario in [
        the_loans_are_read_once,
        sales_that_cannot_pay_are_not_quoted,
        a_loan_that_is_lost_after_its_early_quote_costs_no_fee,
        the_worst_loan_is_first_and_a_small_balance_is_enough,
        loans_that_always_fail_do_not_block_the_others,
        a_rival_must_take_a_loan_of_each_transaction,
        prices_and_the_peg_do_not_wait_for_a_batch_of_their_key,
        prices_do_not_queue_behind_quotes_that_hang,
        small_batches_go_into_crowded_blocks,
        the_last_of_the_budget_buys_a_smaller_batch,
        batches_shrink_to_the_gas_that_the_chain_allows,
        a_key_that_holds_the_collateral_stops_when_it_is_empty,
        each_collateral_has_its_own_batch,
        auctions_share_transactions,
    ] {
        let snapshot = crash.mars.run("dev snapshot")["id"].to_string();
        scenario(&crash);
        crash.mars.run(&format!("dev revert {}", snapshot.trim_matches('"')));
    }
}

fn the_loans_are_read_once(crash: &Crash) {
    crash.keeper("keeper", 10_000, 5_000, "");
    let [planned] = &crash.calls("plan")[..] else { panic!("one batch") };
    assert!(planned.starts_with("40 loans against BTC") && planned.ends_with("is sold"), "{planned}");

    let counts = crash.liquidate_counting();
    assert_eq!(crash.debt(), SOUND);
    // Each maturity has one page of loans, and an empty one.
    assert_eq!((counts.pages_of_loans, counts.loan_quotes), (4, 42), "{counts:?}");
    assert_eq!((counts.transactions, counts.simulations), (2, 2), "{counts:?}");
    assert!(counts.sale_quotes <= 6 && counts.requests <= 50, "{counts:?}");
}

fn sales_that_cannot_pay_are_not_quoted(crash: &Crash) {
    crash.keeper("keeper", 10_000, 5_000, "");
    crash.lose_the_buyers();
    let counts = crash.liquidate_counting();
    assert_eq!(crash.debt(), SOUND);
    // For each batch, the treasury refuses the whole and the smallest part.
    assert_eq!((counts.transactions, counts.sale_quotes), (2, 4), "{counts:?}");
}

fn a_loan_that_is_lost_after_its_early_quote_costs_no_fee(crash: &Crash) {
    let Crash { mars, .. } = crash;
    crash.keeper("keeper", 10_000, 5_000, "");
    mars.run("dev automine off");
    let (node, counts) = counting(&crash.chain.rpc);
    let keeper = Service::start(&mars.home, &["keeper", "run", "liquidate", "--node", &node]);
    keeper.until("the quotes of the second batch", || (counts().loan_quotes == 42).then_some(()));
    let (date, large) = (crash.date_of(LARGE), borrower(LARGE));
    mars.run(&format!("tx notes liquidate {date} BTC 600USDM --borrower {large} --from minter --no-wait"));
    mars.run("dev mine");
    mars.run("dev automine on");
    keeper.until("the liquidations", || (crash.debt() == SOUND).then_some(()));
    let log = keeper.log();
    assert!(log.contains("would reject it: healthy") && !log.contains("failed in block"), "{log}");
}

fn the_worst_loan_is_first_and_a_small_balance_is_enough(crash: &Crash) {
    crash.keeper("keeper", 700, 200, "");
    let [planned] = &crash.calls("plan")[..] else { panic!("one batch") };
    assert!(planned.starts_with(&format!("the loan of {}", borrower(WORST))), "{planned}");

    crash.keeper("keeper", 1, 5_000, "");
    let calls = crash.calls("once liquidate");
    assert!(calls[0].starts_with("6 loans") && calls.iter().all(|why| why.ends_with("is sold")), "{calls:?}");
    assert_eq!(crash.debt(), SOUND);
}

fn loans_that_always_fail_do_not_block_the_others(crash: &Crash) {
    crash.keeper("keeper", 10_000, 5_000, "");
    let (code, log) = crash.liquidate_through(|query, response| {
        let is_quote_of =
            |number| query.contains("simulate_liquidate") && query.contains(borrower(number).as_ref());
        if is_quote_of(7) {
            *response =
                json!({"code": 9, "codespace": "wasm", "log": "a broken loan", "height": response["height"]});
        } else if is_quote_of(WORST) {
            // The payment then demands more collateral than the loan has.
            let bytes = BASE64_STANDARD.decode(response["value"].as_str().unwrap()).unwrap();
            let data = QuerySmartContractStateResponse::decode(&bytes[..]).unwrap().data;
            let mut quote: Value = serde_json::from_slice(&data).unwrap();
            quote["receipt"]["taken"] = json!("370000");
            let edited = QuerySmartContractStateResponse { data: quote.to_string().into() };
            response["value"] = json!(BASE64_STANDARD.encode(edited.encode_to_vec()));
        }
    });
    assert_eq!((code, crash.debt()), (6, SOUND + 105 + 150), "{log}");
    assert!(log.contains("liquidate: a broken loan") && log.contains("liquidate: min_out"), "{log}");
}

/// The rival takes a loan of each of six transactions, just before it is sent. That shrinks the batches to one loan.
fn a_rival_must_take_a_loan_of_each_transaction(crash: &Crash) {
    crash.keeper("keeper", 10_000, 5_000, "");
    crash.mars.run("tx token send staker 1200USDM --from minter");
    let (rival, mut races) = (Sender::new(&crash.mars, "staker"), 0..6);
    let (most_at_once, mut at_once) = (Arc::new(AtomicUsize::new(0)), BTreeSet::new());
    let (most, mut passed) = (most_at_once.clone(), BTreeMap::new());
    let (code, log) = crash.liquidate_through(move |query, response| {
        if query.contains("simulate_liquidate") {
            at_once.clear();
        } else if let Some(msg) = query.split(r#""msg":""#).nth(1).and_then(|rest| rest.split('"').next()) {
            at_once.insert(msg.to_string());
            most.fetch_max(at_once.len(), Ordering::Relaxed);
            // The keeper may simulate a transaction again, and must not notice the rival there either.
            if let Some(earlier) = passed.get(msg) {
                response.clone_from(earlier);
            } else if races.next().is_some() {
                passed.insert(msg.to_string(), response.clone());
                let usdm = rival.network.mars.other["coins"]["usdm"].as_str().unwrap();
                let coins = vec![Coin { denom: usdm.into(), amount: "200000000".into() }];
                let send = json!({"send": {"contract": rival.contract("fixed-income"), "amount": "200000000", "msg": msg}});
                rival.send(&[message::execute(&rival.address, rival.contract("usdm"), &send, coins).unwrap()]);
            }
        }
    });
    assert_eq!((code, crash.debt()), (0, SOUND), "{log}");
    assert_eq!(log.matches("failed in block").count(), 6, "{log}");
    assert!(most_at_once.load(Ordering::Relaxed) >= 20, "{log}");
}

fn prices_and_the_peg_do_not_wait_for_a_batch_of_their_key(crash: &Crash) {
    let Crash { mars, .. } = crash;
    let sections = "peg.coin = 'USDC'\nfeed.keys = ['feeder1']\n\
                    asset = [{ name = 'BTC', min_sources = 1, sources = [{ command = ['echo', '44800'] }] }]";
    crash.keeper("feeder1", 5_000, 5_000, sections);
    mars.run("tx bank send feeder1 20000USDC --from minter");
    mars.run("tx treasury mint 150000USDC --from minter");
    mars.run("tx swap sell 150000USDM USDC --max-impact 50 --from minter");
    mars.run("dev automine off");
    let keeper = Service::start(&mars.home, &["keeper", "run", "liquidate", "peg", "feed"]);
    // Each job waits for its own transaction.
    let pending = || mars.run("dev mempool")["txs"].as_array().unwrap().len();
    keeper.until("three transactions", || (pending() >= 3).then_some(()));
    assert!(!keeper.log().contains("transaction"), "none has timed out: {}", keeper.log());
    mars.run("dev automine on");
    keeper.logs("feed: 1 price: ");
    keeper.until("the liquidations", || (crash.debt() == SOUND).then_some(()));
}

fn prices_do_not_queue_behind_quotes_that_hang(crash: &Crash) {
    let (price, hanging) = (crash.mars.path("price"), Arc::new(AtomicUsize::new(0)));
    let source =
        format!("{{ name = 'BTC', min_sources = 1, sources = [{{ command = ['cat', {price:?}] }}] }}");
    // The oracle has no pool for it here, but the source must get that answer.
    let pool = "{ name = 'XMS', min_sources = 1, sources = ['pool'] }";
    crash.keeper("keeper", 5_000, 5_000, &format!("feed.keys = ['feeder1']\nasset = [{source}, {pool}]"));
    let counted = hanging.clone();
    let node = proxy::start(&crash.chain.rpc, move |call, reply| {
        let hangs = call["params"]["data"].to_string().contains(&hex::encode("simulate_liquidate"));
        counted.fetch_add(hangs.into(), Ordering::Relaxed);
        (!hangs).then_some(reply)
    });
    let keeper = Service::start(&crash.mars.home, &["keeper", "run", "liquidate", "feed", "--node", &node]);
    // The quotes of a lost batch are repeated alone, and take all the requests that a connection may have open.
    keeper.until("the repeated quotes", || (hanging.load(Ordering::Relaxed) > 16).then_some(()));
    fs::write(price, "44800").unwrap();
    keeper.logs("feed: 1 price: ");
    let log = keeper.log();
    assert!(!log.contains("timed out") && !log.contains("no response within"), "{log}");
}

fn small_batches_go_into_crowded_blocks(crash: &Crash) {
    let feeding = "feed.keys = ['feeder1']\n\
                    asset = [{ name = 'BTC', min_sources = 1, sources = [{ command = ['echo', '45000'] }] }]";
    // In thousandths of a umars. The keeper may bid 100.
    let asking = |price: u64| {
        proxy::start(&crash.chain.rpc, move |call, mut reply| {
            if call["params"]["path"] == "/feemarket.feemarket.v1.Query/GasPrice" {
                let price = Coin { denom: "umars".into(), amount: format!("{price}000000000000000") };
                // The response has the price as its first field.
                let value =
                    BASE64_STANDARD.encode([vec![0x0a], price.encode_length_delimited_to_vec()].concat());
                let response = &mut reply["result"]["response"];
                *response = json!({"code": 0, "value": value, "height": response["height"]});
            }
            Some(reply)
        })
    };
    for (key, sections, price, loans) in [
        ("feeder1", feeding, 25, "40 loans"),
        ("feeder1", feeding, 90, "5 loans"),
        ("keeper", "", 90, "40 loans"),
        ("keeper", "", 200, "5 loans"),
    ] {
        crash.keeper(key, 5_000, 5_000, sections);
        let planned = crash.calls(&format!("plan --node {}", asking(price)));
        assert!(planned[0].starts_with(loans), "{key} at {price}: {planned:?}");
    }
}

fn the_last_of_the_budget_buys_a_smaller_batch(crash: &Crash) {
    crash.keeper("keeper", 10_000, 5_000, "");
    let file = crash.mars.path("keeper.toml");
    let settings = fs::read_to_string(&file).unwrap();
    // Each key has its own record of fees, and this one has spent nothing.
    crash.mars.run("tx token send voter 10000USDM --from minter");
    fs::write(file, settings.replace("'keeper'", "'voter'").replace("200MARS", "0.2MARS")).unwrap();
    let before = crash.debt();
    let (code, log) = crash.liquidate_through(|_, _| {});
    assert!(code != 0 && log.contains("max_daily_spend stops this job"), "{log}");
    assert!((SOUND + 1..before).contains(&crash.debt()), "{log}");
}

fn batches_shrink_to_the_gas_that_the_chain_allows(crash: &Crash) {
    crash.keeper("keeper", 10_000, 5_000, "");
    crash.mars.run(r#"dev set-params {"max_block_gas":6000000}"#);
    crash.mars.run("dev mine");
    let log = crash.mars.text("keeper once liquidate");
    assert!(log.contains("out of gas"), "{log}");
    assert_eq!(crash.debt(), SOUND);
    crash.mars.run(r#"dev set-params {"max_block_gas":50000000}"#);
}

fn a_key_that_holds_the_collateral_stops_when_it_is_empty(crash: &Crash) {
    crash.keeper("keeper", 1_150, 5_000, "");
    crash.lose_the_buyers();
    let before = crash.debt();
    let (code, log) = crash.liquidate_through(|_, _| {});
    assert_eq!((code, before - crash.debt()), (3, 150 + 9 * 105), "{log}");
    assert!(log.contains("10 loans") && log.contains("is kept") && log.contains("needs at least"), "{log}");
}

fn each_collateral_has_its_own_batch(crash: &Crash) {
    crash.mars.run(&format!("dev time set {}", crash.dates[1] + 7 * DAY));
    crash.feed(45_000);
    crash.keeper("keeper", 10_000, 10_000, "");
    let planned = crash.calls("plan");
    assert!(planned[0].starts_with("40 loans against BTC") && planned[1].starts_with("2 loans against USDC"));
    crash.calls("once liquidate");
    assert_eq!(crash.debt(), 0);
}

fn auctions_share_transactions(crash: &Crash) {
    crash.keeper("keeper", 10_000, 5_000, "");
    crash.mars.run(&format!("dev time set {}", crash.dates[1] + 15 * DAY));
    crash.mars.run("dev mine");
    let auctions = crash.calls("once liquidate").into_iter().map(|why| why.matches("has no price").count());
    assert_eq!(Vec::from_iter(auctions), [15, 15, 14]);
}
