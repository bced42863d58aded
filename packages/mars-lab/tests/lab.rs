//! Tests of the laboratory itself: results are reproducible, no money is created, and models of coins that failed fail.
#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use mars_lab::catalog::NamedScenario;
use mars_lab::coin::Agent;
use mars_lab::commands::Lab;
use mars_lab::jobs::{Job, Record, Subject, run};
use mars_lab::page;
use mars_lab::rivals::Kind;
use mars_lab::scenario::Scenario;

/// A scenario for a small protocol, which takes less time to grow.
fn scenario(text: &str, btc: f64) -> NamedScenario {
    let start = "usdm = 1e7\npool_users = 5e5\nxms_pool = 2e6";
    let text = format!("title = 'test'\n{text}\n[start]\n{start}\nbtc = {btc:?}");
    NamedScenario { name: "test".into(), scenario: Scenario::parse(&text).unwrap() }
}

fn usdm(scenario: &NamedScenario, seeds: &[u64]) -> Vec<Record> {
    run(&[Job { scenario, subject: Subject::Usdm(None), seeds }], 1).unwrap()
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let scenario = scenario("days = 0.5\nstep = 600\nsell = [{ at = 3, hours = 1, by = 0.1 }]", 0.0);
    let runs = usdm(&scenario, &[1, 1, 2]);
    assert_eq!(runs[0].points, runs[1].points);
    assert_ne!(runs[0].points, runs[2].points);
}

/// Every run also compares the agents' records with their balances, and checks the invariants of all contracts.
#[test]
fn usdm_keeps_its_peg_when_everything_happens_at_once() {
    let scenario = scenario(
        "days = 1.5
        step = 300
        xms = [{ at = 6, hours = 6, by = -0.5 }]
        crypto = [{ at = 6, hours = 12, by = -0.2 }]
        leave = [{ at = 5, by = 0.3 }]
        sell = [{ at = 6, hours = 1, by = 0.3 }]
        attack = { at = 8, coins = 250_000, short = 100_000 }",
        0.1,
    );
    let outcome = usdm(&scenario, &[1]).remove(0).outcome;
    assert!(outcome.lowest >= 0.97 && outcome.trade_got.unwrap() > 0.997, "{outcome:?}");
    assert!(outcome.left > 2e6 && outcome.received > 0.98, "{outcome:?}");
}

#[test]
fn usdm_survives_two_days_without_feeders() {
    let scenario = scenario(
        "days = 2.5
        step = 600
        silent = [{ at = 2, hours = 48 }]
        sell = [{ at = 3, hours = 6, by = 0.1 }]",
        0.0,
    );
    let outcome = usdm(&scenario, &[1]).remove(0).outcome;
    assert!(outcome.lowest >= 0.98, "{outcome:?}");
}

#[test]
fn the_lowest_price_is_read_before_arbitrage_reacts() {
    let scenario = scenario("days = 0.25\nstep = 600\nsell = [{ at = 3, by = 0.3 }]", 0.0);
    let job = Job { scenario: &scenario, subject: Subject::Rival(Kind::Dai), seeds: &[1] };
    let outcome = run(&[job], 1).unwrap().remove(0).outcome;
    // After every step, arbitrageurs have lifted the price to $0.996.
    assert!(outcome.lowest < 0.995 && outcome.end_price > 0.996, "{outcome:?}");
    assert!((0.996..0.997).contains(&outcome.lowest_average), "{outcome:?}");
    assert!((outcome.lowest..1.0).contains(&outcome.sellers_got.unwrap()), "{outcome:?}");
}

#[test]
fn trade_pays_only_the_exit_fee_while_the_pool_is_sold_down() {
    let scenario = scenario("days = 0.25\nstep = 600\nsell = [{ at = 3, by = 0.3 }]", 0.0);
    let outcome = usdm(&scenario, &[1]).remove(0).outcome;
    assert!((outcome.trade_got.unwrap() - 0.9995).abs() < 1e-6, "{outcome:?}");
    assert!(outcome.sellers_got.unwrap() < 0.995, "{outcome:?}");
}

/// An upgraded deployment may still have them, and `from-chain` copies them.
#[test]
fn a_scenario_can_start_with_treasury_positions() {
    let mut with = scenario("days = 0.25\nstep = 600\nsell = [{ at = 3, by = 0.03 }]", 0.0);
    let without = usdm(&with, &[1]).remove(0).outcome;
    (with.scenario.start.pool_treasury, with.scenario.start.xms_treasury) = (5e5, 1e5);
    assert!(usdm(&with, &[1])[0].outcome.lowest > without.lowest, "{without:?}");
}

#[test]
fn a_keeper_holds_the_price_closer_to_a_dollar_and_gains_by_it() {
    let [usual, kept] = [0, 100_000].map(|keeper| {
        let text =
            format!("days = 0.25\nsell = [{{ at = 1, hours = 4, by = 0.2 }}]\nagents.keeper = {keeper}");
        usdm(&scenario(&text, 0.0), &[1]).remove(0).outcome
    });
    assert!(usual.lowest < 0.997 && kept.lowest > 0.998, "{usual:?} {kept:?}");
    let (_, gain) = kept.gains.iter().find(|(who, _)| *who == Agent::Keeper).unwrap();
    assert!(*gain > 0.0, "{kept:?}");
}

/// Each run ends an hour after the rush begins. `scripts/lab --check` covers the quiet hours that follow.
#[test]
fn at_the_launchs_sizes_the_keeper_holds_the_pool_in_a_run() {
    for (name, floor) in [("launch-at-once", 0.989), ("launch-10s", 0.997)] {
        let mut launch = NamedScenario::named(&[name.into()]).unwrap().remove(0);
        launch.scenario.days = (launch.scenario.sell[0].at + 1.0) / 24.0;
        launch.scenario.agents.keeper = 100_000.0;
        let outcome = usdm(&launch, &[1]).remove(0).outcome;
        assert!(outcome.left > 0.29 * launch.scenario.start.usdm, "{name}: {outcome:?}");
        assert!(outcome.lowest >= floor && outcome.lowest_average >= 0.998, "{name}: {outcome:?}");
    }
}

#[test]
fn minting_counts_as_closed_while_usdc_is_off_its_peg() {
    let scenario = scenario("days = 0.5\nstep = 600\nusdc = [{ at = 6, by = -0.1 }]", 0.0);
    let outcome = usdm(&scenario, &[1]).remove(0).outcome;
    assert!((5.5..6.5).contains(&outcome.hours_without_mint), "{outcome:?}");
}

#[test]
fn in_stage_1_usdm_follows_usdc_and_the_reserve_pays_nothing() {
    let text = "stage = 1\ndays = 0.125\nstep = 600\nvolatility = 0\nusdc = [{ at = 1, by = -0.1 }]";
    let scenario = scenario(text, 0.0);
    assert_eq!(scenario.scenario.stage.params()["mint_limit"]["rate"], 10_000);
    let outcome = usdm(&scenario, &[1]).remove(0).outcome;
    assert!((0.89..0.901).contains(&outcome.end_price) && outcome.reserve > 99.9e6, "{outcome:?}");
}

#[test]
fn reserve_limits_bound_what_a_deep_depeg_takes() {
    let paid = |limits: &str| {
        let text = format!(
            "days = 0.25\nusdc = [{{ at = 0, hours = 2, by = -0.6 }}]\nsell = [{{ at = 3, by = 0.1 }}]\n{limits}"
        );
        100e6 - usdm(&scenario(&text, 0.0), &[1]).remove(0).outcome.reserve
    };
    let [own, production, none] =
        ["reserve_limits = { per_day = 1000, per_usdm = '0' }", "reserve_limits = true", ""].map(paid);
    assert!(own <= 1_250.0 && own < production && production < none, "{own}, {production}, {none}");
}

/// Each of the real coins kept its peg in ordinary markets.
#[test]
fn no_rival_collapses_in_a_calm_month() {
    let scenario = &NamedScenario::named(&["month".into()]).unwrap()[0];
    let jobs = Kind::ALL.map(|kind| Job { scenario, subject: Subject::Rival(kind), seeds: &[1, 2, 3] });
    for Record { coin, seed, outcome, .. } in run(&jobs, 2).unwrap() {
        assert!(outcome.lowest > 0.98, "{coin}, seed {seed}: {outcome:?}");
    }
}

/// Every run also compares the agents' records with the model's balances.
#[test]
fn models_of_coins_that_failed_fail_as_they_did() {
    let scenarios = NamedScenario::included().unwrap();
    let scenario = scenarios.iter().find(|scenario| scenario.name == "iron").unwrap();
    let jobs = Kind::ALL.map(|kind| Job { scenario, subject: Subject::Rival(kind), seeds: &[1] });
    let records = run(&jobs, 2).unwrap();
    let end =
        |kind: Kind| records.iter().find(|record| record.coin == kind.name()).unwrap().outcome.end_price;
    // IRON ended between $0.60 and $0.80, UST near 0.
    assert!((0.6..0.8).contains(&end(Kind::Iron)), "{}", end(Kind::Iron));
    assert!(end(Kind::Ust) < 0.3, "{}", end(Kind::Ust));
    assert!(end(Kind::Dai) > 0.99, "{}", end(Kind::Dai));
}

#[test]
fn invalid_scenarios_are_refused_with_a_reason() {
    let refused = |text: &str, reason: &str| {
        let error = Scenario::parse(text).unwrap_err();
        assert!(error.contains(reason), "{error}");
    };
    refused("title = 'x'\ndays = 0", "days must be above 0 and at most 400, not 0");
    refused("title = 'x'\ndays = 1\nstep = 0", "step must be 1 to 600 seconds, not 0");
    refused("title = 'x'\ndays = 1\nstage = 3", "stage must be 1 or 2, not 3");
    refused("title = 'x'\ndays = 1\nstage = 1\nstart.btc = 0.1", "stage 1 has no volatile assets");
    refused("title = 'x'\ndays = 1\nagents.orders = 0", "agents.orders must be at least 1");
    refused("title = 'x'\ndays = 1\nagents.order = 2", "agents.order must be above 0 and at most 1, not 2");
    refused("title = 'x'\ndays = 1\nselll = []", "unknown field `selll`");
    let scenario = scenario("days = 1\nparams.exit_fee = 0", 0.0);
    let job = Job { scenario: &scenario, subject: Subject::Usdm(None), seeds: &[1] };
    let error = run(&[job], 1).unwrap_err().to_string();
    assert!(error.contains("exit_fee"), "{error}");
}

/// `scripts/lab --check` without running any scenario, so every figure comes from results.json.
#[test]
fn the_published_tables_match_the_published_results() {
    std::env::set_current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../..")).unwrap();
    let lab = Lab { seeds: vec![], threads: 1, out: "target/lab".into() };
    page::write_only(&lab, &[], true).unwrap();
}
