//! The real keeper and the clients' warnings in stage 1, after a launch of 10 million USDM.

use std::{fs, panic};

use serde_json::{Value, json};

use super::failed_coin::assert_fails;
use super::{approve, failed_coin, losses, queue, reserve};
use crate::bench::Home;
use crate::keeper::service::Service;
use crate::protocol::{Protocol, units};
use crate::rehearsal::call;
use crate::start::Running;

pub const KEEPER: &str = r#"
chain = { key = "keeper", max_gas_price = "0.1umars", max_daily_spend = "50MARS", max_block_age = "36500d" }
watch = { metrics = "127.0.0.1:0" }
feed = { keys = ["feeder1", "feeder2", "feeder3"] }
guard = { key = "guardian" }
liquidate = { max_usdm = "250000USDM" }
asset = [
    { name = "USDC", min_sources = 1, sources = [{ list = "prices" }] },
    { name = "BTC", min_sources = 1, sources = [{ list = "prices" }] },
    { name = "XMS", min_sources = 1, sources = ["pool"] },
]
"#;

/// One test, because the deployment takes long. Each scenario starts from the same state.
#[test]
fn stage_one_survives_bad_days() {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory", "--step", "1s"]);
    let mars = Protocol::new(home);
    mars.write_launch_file();
    // Its sale names no treasury.
    let base = concat!(env!("CARGO_MANIFEST_DIR"), "/../mars-client/tests/stored/0.22.0/local.toml");
    fs::copy(base, mars.path("deploy/local.toml")).unwrap();
    assert!(!mars.text("deploy deploy/launch.toml").contains("warning"));
    mars.run("dev set-balance governance 1000MARS");
    fs::write(mars.path("keeper.toml"), KEEPER).unwrap();
    let is_sale_safe = passes(&mars, failed_coin::a_pause_holds_up_the_sale_until_anyone_cancels_it);
    pass(&mars, "14d", 60_000);
    assert!(passes(&mars, doctor_finds_a_genesis_event_without_room));
    mars.run("tx genesis deposit 10000000USDC --from minter");
    pass(&mars, "3d", 60_000);
    mars.run("tx genesis launch --from keeper");
    mars.run("tx genesis claim --from minter");
    mars.run("tx staking stake 110000000XMS --from deployer");
    mars.run("dev mine");
    mars.run("keeper check");

    let scenarios = [
        lenders_lose_nothing_when_btc_halves,
        a_small_keeper_saves_its_balance_for_sales,
        a_keeper_holds_what_a_small_cap_cannot_take,
        the_guard_stops_queued_claims,
        the_guard_pauses_collateral_only_while_its_wrong_price_is_usable,
        losses::lenders_and_liquidators_name_their_loss,
        losses::maturities_share_the_loss_reserve,
        losses::a_sound_loan_does_not_dilute_the_loss_that_a_lender_accepts,
        losses::every_trade_has_the_price_limit,
        losses::a_redemption_has_the_price_limit_even_with_the_queue,
        losses::no_redemption_is_drafted_while_the_feeders_are_silent,
        losses::burn_addresses_and_unknown_contracts_need_a_gift,
        xms_sales_leave_minting_open,
        minting_reopens_within_hours_of_a_dip,
        a_second_asset_needs_other_settings,
        the_guardian_is_replaced,
        a_depeg_and_a_short_lie_raise_alerts,
        a_fixed_price_is_an_assumption,
        failed_coin::the_guard_pauses_failed_coins_that_are_delisted,
        failed_coin::a_broken_contract_stops_no_other_pause,
        failed_coin::pause_all_names_a_proposal_that_would_lift_a_pause,
        failed_coin::one_pause_closes_a_pool,
        failed_coin::the_guard_closes_the_xms_pool_and_renews_its_pauses,
        a_file_may_omit_the_limits_that_the_treasury_has,
        a_proposed_ramp_is_heavy_and_can_start_on_its_last_day,
        unequal_quorums_keep_the_stakers_veto,
        queue::cancelled_claims_do_not_stop_the_keeper,
        reserve::clients_show_the_daily_limit,
        reserve::other_limits_are_proposed,
        reserve::exits_in_stage_two_get_limited_xms,
    ];
    assert_eq!(scenarios.map(|scenario| passes(&mars, scenario)), scenarios.map(|_| true));
    assert!(is_sale_safe);
    chain.stop();
}

/// Runs a scenario and undoes it, so that its failure does not hide the others.
fn passes(mars: &Protocol, scenario: fn(&Protocol)) -> bool {
    let snapshot = mars.run("dev snapshot")["id"].to_string();
    let outcome = panic::catch_unwind(|| scenario(mars));
    mars.run(&format!("dev revert {}", snapshot.trim_matches('"')));
    outcome.is_ok()
}

/// Time passes, and the keeper reports the new prices.
pub fn pass(mars: &Protocol, time: &str, btc: u32) {
    fs::write(mars.path("prices"), format!("USDC=1\nBTC={btc}")).unwrap();
    mars.run(&format!("dev mine 2 --step {time}"));
    mars.run("keeper once feed");
}

pub fn as_dao(mars: &Protocol, contract: &str, msg: &Value) {
    mars.run(&format!("tx wasm execute {contract} {msg} --from governance --impersonate"));
}

fn btc_cap() -> Value {
    json!({"update_asset": {"asset": {"native": "sats"}, "cap": "2000000000"}})
}

#[track_caller]
pub fn assert_says(mars: &Protocol, line: &str, expected: &str) {
    let said = mars.text(line);
    assert!(said.contains(expected), "{line}: {said}");
}

/// What `doctor` finds wrong in one check; empty if it passes.
fn problem(mars: &Protocol, check: &str) -> String {
    let found = mars.doctor_check(check);
    if found["ok"] == true { String::new() } else { found["found"].to_string() }
}

/// Nearly fills the debt cap with one loan, at nearly the highest ratio. Returns its maturity.
pub fn borrow(mars: &Protocol) -> String {
    let maturity = mars.run("query notes maturities")["can_open"][1].to_string();
    mars.run(&format!("tx notes provide {maturity} 1000000USDM --from minter"));
    mars.run(&format!("tx notes borrow {maturity} 245000USDM --collateral 6BTC --from trader"));
    maturity
}

fn doctor_finds_a_genesis_event_without_room(mars: &Protocol) {
    assert_eq!(problem(mars, "genesis event"), "");
    mars.run("tx token send governance 345000000XMS --from deployer --gift");
    for _ in 0..9 {
        mars.run("tx treasury poke --from keeper");
    }
    pass(mars, "4m", 60_000);
    assert!(problem(mars, "genesis event").contains("but a launch needs 2,000,000 USDM"));
}

/// BTC falls by 20% at once, and then to half in about 90 minutes.
fn lenders_lose_nothing_when_btc_halves(mars: &Protocol) {
    let maturity = borrow(mars);
    mars.run("tx token send keeper 250000USDM --from minter");
    let reserve = || units(&mars.run("query notes reserve")["reserve"]);
    let before = reserve();
    for btc in (30_000..=48_000).rev().step_by(400) {
        pass(mars, "110s", btc);
        mars.run("keeper once guard liquidate");
    }
    assert_eq!(mars.run("query oracle price BTC")["price"]["median"], "30000");
    let loan = &mars.run(&format!("query notes loans {maturity}"))["loans"][0]["loan"];
    assert!(units(&loan["debt"]) <= units(&loan["collateral"]) * 300 * 80 / 100, "{loan}");
    assert_eq!(mars.run(&format!("query notes date {maturity}"))["lost"], "0");
    assert_eq!(reserve(), before);
}

fn a_small_keeper_saves_its_balance_for_sales(mars: &Protocol) {
    borrow(mars);
    // Less than the loan's collateral, but enough for this keeper's payments.
    as_dao(mars, "treasury", &json!({"update_asset": {"asset": {"native": "sats"}, "cap": "500000000"}}));
    mars.run("tx token send keeper 20000USDM --from minter");
    let mut payments = String::new();
    for _ in 0..14 {
        pass(mars, "50s", 48_000);
        payments += &mars.run("keeper once liquidate").to_string();
    }
    assert!(payments.matches("is sold").count() > 1 && !payments.contains("is kept"), "{payments}");
}

fn a_keeper_holds_what_a_small_cap_cannot_take(mars: &Protocol) {
    borrow(mars);
    as_dao(mars, "treasury", &json!({"update_asset": {"asset": {"native": "sats"}, "cap": "15000000"}}));
    mars.run("tx token send keeper 230000USDM --from minter");
    (0..10).for_each(|_| pass(mars, "110s", 48_000));
    assert_says(mars, "keeper once liquidate", "is kept");
}

fn the_guard_pauses_collateral_only_while_its_wrong_price_is_usable(mars: &Protocol) {
    for (silence, is_paused) in [("3m", false), ("31m", false), ("1s", true)] {
        pass(mars, "3m", 60_000);
        mars.run(&format!("dev mine 2 --step {silence}"));
        fs::write(mars.path("prices"), "USDC=1\nBTC=48000").unwrap();
        mars.run("keeper once guard");
        let pauses = mars.run("query treasury pauses").to_string();
        assert_eq!(pauses.contains(r#""paused":true"#), is_paused, "{silence}: {pauses}");
    }
}

fn the_guard_stops_queued_claims(mars: &Protocol) {
    pass(mars, "3m", 60_000);
    mars.run("tx treasury redeem 2000000USDM --queue --from minter");
    // Exchanges disagree during a depeg.
    let sources = r#"{ command = ["echo", "0.78"] }, { command = ["echo", "0.8"] }, { list = "prices" }"#;
    let file =
        KEEPER.replacen(r#"1, sources = [{ list = "prices" }"#, &format!("2, sources = [{sources}"), 1);
    fs::write(mars.path("split.toml"), file).unwrap();
    let guard = ["keeper", "once", "guard", "--config", "split.toml"];
    let said = mars.home.run(&guard).current_dir(mars.path("")).output().unwrap().stderr;
    assert!(crate::bench::text(&said).contains("its sources do not agree"));
    pass(mars, "3m", 60_000);
    let refusal = mars.home.error(6, &["tx", "treasury", "settle", "--from", "minter"]);
    assert!(refusal.to_string().contains("paused"), "{refusal}");
    mars.run("tx treasury cancel 0 --from minter");
    assert_says(mars, "tx treasury exit 1000USDM --from minter", "999.5 USDC");
}

fn xms_sales_leave_minting_open(mars: &Protocol) {
    let redeem = "tx treasury redeem 1000USDM --queue --max-loss 20 --from minter --dry-run";
    assert!(!mars.text(redeem).contains("warning"));
    // Worth 100,000 USD.
    mars.run("tx swap sell 400000XMS USDC --max-impact 10 --from deployer");
    for time in ["1m", "4m", "10m", "10m", "10m", "1h"] {
        pass(mars, time, 60_000);
        mars.run("tx treasury mint 100000USDC --from trader");
        assert_eq!(mars.run("keeper once guard"), json!([]));
    }
    assert_says(mars, redeem, "use marsd tx treasury exit");

    mars.run("tx swap sell 800000XMS USDC --max-impact 20 --from deployer");
    pass(mars, "30m", 60_000);
    assert_says(mars, "keeper once guard", "far below its daily average");
    assert_redemption_is_paused(mars);
    mars.run("tx treasury mint 100000USDC --from trader");
}

/// XMS stays 80% down over midnight, so that the ceiling's daily growth starts from its lowest value.
fn minting_reopens_within_hours_of_a_dip(mars: &Protocol) {
    let epochs = |count, time| {
        for _ in 0..count {
            pass(mars, time, 60_000);
            mars.run("tx treasury poke --from keeper");
        }
    };
    let mint = "tx treasury mint 100000USDC --from trader";
    mars.run("tx swap sell 10000000XMS USDC --max-loss 90 --from deployer");
    epochs(12, "90m");
    assert_eq!(mars.home.error(6, &mint.split(' ').collect::<Vec<_>>())["code"], "supply_cap");
    mars.run("tx swap buy 10000000XMS USDC --max-loss 100 --from trader");
    epochs(24, "5m");
    mars.run(mint);
}

fn assert_redemption_is_paused(mars: &Protocol) {
    let refusal = mars.home.error(6, &["tx", "treasury", "redeem", "1000USDM", "--from", "minter"]);
    assert!(refusal.to_string().contains("paused"), "{refusal}");
}

fn a_second_asset_needs_other_settings(mars: &Protocol) {
    let risk = "USDC has a fixed price although several assets back USDM";
    mars.run("dev set-balance treasury 1BTC");
    assert_eq!(problem(mars, "backing"), "", "a gift backs nothing");
    let file = fs::read_to_string(mars.path("deploy/launch.toml")).unwrap();
    fs::write(mars.path("deploy/btc.toml"), file.replace("\"0BTC\"", "\"20BTC\"")).unwrap();
    assert_says(mars, "deploy deploy/btc.toml --proposal btc.toml", risk);
    assert_says(mars, "tx gov propose btc.toml --from deployer --dry-run", risk);

    as_dao(mars, "treasury", &btc_cap());
    mars.run("tx treasury mint 10BTC --from trader");
    assert_says(mars, "deploy deploy/launch.toml --dry-run", risk);
    assert!(problem(mars, "backing").contains(risk));

    mars.run("tx oracle feed BTC=58900 --from feeder1");
    assert_says(mars, "query treasury solvency", "at the lowest prices");
    mars.feed("BTC=30000");
    assert_says(mars, "tx treasury mint 1000USDC --from trader", "assets cover only 97.");
    mars.run("tx oracle pause BTC --from guardian");
    assert_says(mars, "query oracle inspect BTC", "median 599");
}

fn a_fixed_price_is_an_assumption(mars: &Protocol) {
    let exit = "tx treasury exit 1000USDM --from minter --dry-run";
    assert_says(mars, exit, "999.5 USDC (its price is assumed)");
    assert_says(mars, "query treasury solvency", "USDC: assumed, not measured");
    assert_says(mars, "query oracle price USDC", "fixed, not measured");
    mars.run("tx oracle pause USDC --from guardian");
    assert_says(mars, exit, "warning: the price of USDC is only assumed");
    for said in [exit, "query treasury solvency"].map(|line| mars.text(line)) {
        assert!(said.contains("paused") && !said.contains("current") && !said.contains(" old"), "{said}");
    }
}

/// Returns the command that plans the launch file on a main network, without its reserve limits.
fn unlimited_deployment(mars: &Protocol) -> &'static str {
    let file = fs::read_to_string(mars.path("deploy/launch.toml")).unwrap();
    fs::write(mars.path("deploy/unlimited.toml"), file.replace("\nreserve_limits", "\n#")).unwrap();
    let mut network = mars.home.network();
    network["network_type"] = "mainnet".into();
    fs::write(mars.path("main.json"), network.to_string()).unwrap();
    "deploy deploy/unlimited.toml --dry-run --network main.json --keyring-backend test"
}

#[test]
fn a_main_network_needs_reserve_limits() {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory"]);
    let mars = Protocol::new(home);
    mars.write_launch_file();
    failed_coin::assert_fails(&mars, 3, unlimited_deployment(&mars), "error: without reserve_limits");
    chain.stop();
}

fn a_file_may_omit_the_limits_that_the_treasury_has(mars: &Protocol) {
    assert!(!mars.text(unlimited_deployment(mars)).contains("reserve_limits"));
}

fn the_guardian_is_replaced(mars: &Protocol) {
    let [old, new] =
        ["guardian", "voter"].map(|key| mars.run(&format!("keys show {key}"))["address"].to_string());
    let file = fs::read_to_string(mars.path("deploy/launch.toml")).unwrap();
    // The old guardian could veto the other change, so it waits.
    let file = file.replace(&old, &new).replace("amplification = 100", "amplification = 200");
    fs::write(mars.path("deploy/successor.toml"), file).unwrap();
    mars.run("deploy deploy/successor.toml --proposal guardian.toml");
    let messages = |text: String| toml::from_str::<Value>(&text).unwrap()["messages"].clone();
    let template = || messages(mars.text("tx gov template guardian voter"));
    let proposed = messages(fs::read_to_string(mars.path("guardian.toml")).unwrap());
    let encoded = |messages: &Value| {
        let file = serde_json::json!({"title": "", "description": "", "messages": messages});
        let file: mars_client::proposal::Proposal = serde_json::from_value(file).unwrap();
        file.messages(&|name| Ok(name.into()), &[]).unwrap()
    };
    assert_eq!(encoded(&template()), encoded(&proposed));
    let blank = messages(mars.text("tx gov template guardian"));
    assert_eq!([&proposed, &blank].map(|all| all.as_array().unwrap().len()), [13; 2]);

    as_dao(mars, "oracle", &proposed[0]["execute"]["msg"]);
    assert!(problem(mars, "one guardian").contains("oracle: a different guardian"));
    assert_fails(mars, 10, "tx pause-all --from guardian --dry-run", "warning: oracle is left out");
    assert_says(mars, "tx gov propose guardian.toml --from deployer", "timelock: 30 days");
    approve(mars, 1);
    pass(mars, "24d", 60_000);
    mars.run("tx gov execute 1 --from deployer");
    assert_eq!(problem(mars, "one guardian"), "");
    let none_left = mars.home.error(2, &["tx", "gov", "template", "guardian", "voter"]).to_string();
    assert!(none_left.contains("no contract has an active guardian other than"), "{none_left}");
    for (contract, switch) in
        [("treasury", "mint"), ("oracle", "XMS"), ("swap", "swap:1"), ("notes", "trade")]
    {
        let refusal = mars.home.error(6, &["tx", contract, "pause", switch, "--from", "guardian"]);
        assert!(refusal.to_string().contains("unauthorized"), "{refusal}");
    }
    mars.run("tx pause-all --from voter");
}

/// Together, because each waits for rounds of a running keeper.
fn a_depeg_and_a_short_lie_raise_alerts(mars: &Protocol) {
    fs::write(mars.path("blind.toml"), KEEPER.replace("{ name = \"USDC\"", "#")).unwrap();
    let checked =
        mars.home.exits(10, &["keeper", "check", "--config", mars.path("blind.toml").to_str().unwrap()]);
    assert!(crate::bench::text(&checked.get_output().stdout).contains("a depeg would go unnoticed"));

    pass(mars, "3m", 60_000);
    mars.run("tx treasury redeem 13000USDM --from minter");
    fs::write(mars.path("prices"), "USDC=0.8\nBTC=60000").unwrap();
    let keeper = Service::start(&mars.home, &["keeper", "run", "guard"]);
    keeper.until("the guard's first round", || keeper.metrics().contains("job_failing").then_some(()));
    assert!(keeper.logs("alert: redemptions daily budget").contains("USDM are used"));
    mars.feed("BTC=54000");
    mars.feed("BTC=60000");
    mars.run("dev mine 2 --step 1m");
    assert!(keeper.logs("alert: guard redeem").contains("fixed at 1 USD, but the keeper's sources say 0.8"));
    keeper.logs("guard: USDC");
    assert_redemption_is_paused(mars);
    assert_says(mars, "tx treasury exit 1000USDM --from minter", "999.5 USDC");
    assert!(keeper.logs("alert: spike BTC").contains("from 60000 to 54000 USD"));
}

fn unequal_quorums_keep_the_stakers_veto(mars: &Protocol) {
    let preview = |messages: &str| {
        mars.draft(messages);
        mars.text("tx gov propose p.toml --from deployer --dry-run")
    };
    let split =
        preview(&call("governance", "patch_params = { contract = '${governance}', params.quorum = '5%' }"));
    assert!(!split.contains("warning"), "{split}");
    let mut params = mars.run("query gov config")["params"].clone();
    params["quorum"] = 250.into();
    as_dao(mars, "governance", &json!({"update_params": {"params": params}}));
    assert_eq!(mars.doctor_check("quorums")["found"], "every proposal needs the stakers' majority");
    let light = preview(&call("treasury", "pause.switch = 'mint'"));
    let needs =
        "light: needs the low quorum, 25,000,000 XMS in favor, and a majority of the circulating votes";
    assert!(light.contains(needs), "{light}");
}

fn a_proposed_ramp_is_heavy_and_can_start_on_its_last_day(mars: &Protocol) {
    let launch = fs::read_to_string(mars.path("deploy/launch.toml")).unwrap();
    let file = launch.replace("amplification = 100", "amplification = 200");
    fs::write(mars.path("deploy/ramp.toml"), file).unwrap();
    mars.run("deploy deploy/ramp.toml --proposal ramp.toml");
    assert_says(mars, "tx gov propose ramp.toml --from deployer", "timelock: 7 days");
    super::approve(mars, 1);
    mars.run("dev mine 13 --step 1d");
    mars.run("tx gov execute 1 --from deployer");
    assert_eq!(mars.run("deploy deploy/ramp.toml --dry-run")["left"], json!([]));
}
