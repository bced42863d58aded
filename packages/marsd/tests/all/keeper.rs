//! What a keeper and a watcher say when something goes wrong. tests/e2e has the jobs themselves.

mod crash;
mod evm;
mod holder;
mod routes;
pub mod service;
mod solana;

use std::fs;

use mars_client::network::Asset;
use serde_json::{Value, json};

use self::service::Service;
use crate::bench::{Home, TRADER, text};
use crate::releases;
use crate::start::Running;

const RULES: &str = include_str!("../../../../deploy/monitoring/alerts.yml");
const DASHBOARD: &str = include_str!("../../../../deploy/monitoring/dashboard.json");
const MANUAL: &str = include_str!("../../../../docs/operate/alerts.md");

fn words(command: &str) -> Vec<&str> {
    command.split(' ').collect()
}

fn run(home: &Home, command: &str) -> Value {
    home.result(&words(command))
}

fn wait(home: &Home, duration: &str) {
    run(home, &format!("dev time increase {duration}"));
    run(home, "dev mine");
}

fn feed(home: &Home, prices: &str) {
    run(
        home,
        &format!("tx oracle feed BUSD=1 XMS=0.25 {prices} --from feeder1 --from feeder2 --from feeder3"),
    );
}

/// Writes a keeper file whose own price of BTC is `btc`.
fn configure(home: &Home, sections: &str, btc: &str) {
    let settings = format!(
        "[chain]\nkey = 'keeper'\nmax_gas_price = '0.1umars'\nmax_daily_spend = '5MARS'\nmax_block_age = '36500d'\n\
         [watch]\nmetrics = '127.0.0.1:0'\n{sections}\n\
         [[asset]]\nname = 'BTC'\nmin_sources = 1\nsources = [{{ command = ['echo', '{btc}'] }}]\n"
    );
    fs::write(home.folder.path().join("keeper.toml"), settings).unwrap();
}

/// Starts a watcher in a home without keys. Its alerts go to the file `alerts` there.
fn watch(home: &Home) -> (Home, Service) {
    let own = Home::empty();
    let watcher = watch_from(&own, home);
    (own, watcher)
}

fn watch_from(own: &Home, home: &Home) -> Service {
    let network = home.folder.path().join("network.json");
    let command = words("keeper watch --metrics 127.0.0.1:0 --max-block-age 36500d --alert sh --network");
    let script = "{ printf %s $MARSD_KEYRING_PASSPHRASE; cat; } >>alerts";
    Service::start(own, &[&command[..], &[network.to_str().unwrap(), "--", "-c", script]].concat())
}

/// The kinds of the active alerts.
fn kinds(metrics: &str) -> Vec<&str> {
    let mut kinds: Vec<&str> =
        metrics.lines().filter_map(|line| line.split_once(",kind=\"")?.1.strip_suffix("\"} 1")).collect();
    kinds.sort_unstable();
    kinds.dedup();
    kinds
}

/// The metrics that the rules and the dashboard need.
fn metrics_in_use() -> impl Iterator<Item = &'static str> {
    [RULES, DASHBOARD]
        .into_iter()
        .flat_map(|file| file.split(|c: char| !c.is_ascii_lowercase() && c != '_'))
        .filter(|name| name.starts_with("mars_keeper_"))
}

#[test]
fn every_danger_raises_an_alert_with_the_metrics_that_the_rules_use() {
    let home = Home::deployed();
    let _chain = Running::with(&home, &["--step", "1s"]);
    wait(&home, "2d");
    feed(&home, "USDC=1 BTC=60000");
    assert_eq!(kinds(&watch(&home).1.metrics()), [""; 0]);

    let exported = dangers_to_the_protocol(&home) + &a_guard_without_its_grant(&home);
    // These need the chain's governance, IBC and a mempool, which the embedded chain lacks. Spikes and
    // redemptions are tested in production::bad_days, and the alerts of holders in holder.
    let elsewhere = [
        "congestion",
        "spike",
        "redemptions",
        "vote",
        "escrow",
        "escrow_frozen",
        "escrow_unchecked",
        "backing",
        "liquidation",
        "mars_keeper_uncast_votes",
        "mars_keeper_client_end_timestamp_seconds",
    ];
    serde_json::from_str::<Value>(DASHBOARD).unwrap();
    // Routes have tests of their own.
    let is_elsewhere = |name: &str| elsewhere.contains(&name) || name.contains("route_");
    for name in metrics_in_use().filter(|name| !is_elsewhere(name)) {
        assert!(exported.contains(&format!("# TYPE {name} ")), "{name}");
    }
    for kind in RULES.split("{kind=\"").skip(1).filter_map(|rest| rest.split('"').next()) {
        assert!(kinds(&exported).contains(&kind) || is_elsewhere(kind), "{kind}");
        assert!(MANUAL.contains(&format!("### `{kind}`\n")), "{kind}");
    }
}

/// Returns the metrics that watchers have exported.
fn dangers_to_the_protocol(home: &Home) -> String {
    let date = run(home, "query notes dates")["can_open"][1].as_u64().unwrap();
    run(home, "tx treasury mint 400000USDC --from minter");
    run(home, "tx treasury mint 2BTC --from minter");
    run(home, &format!("tx notes provide {date} 3000USDM --from minter"));
    run(home, &format!("tx notes borrow {date} 1000USDM --collateral 1BTC --from trader"));
    for member in ["voter", "staker"] {
        run(home, &format!("tx staking stake 5000000XMS --from {member}"));
    }
    run(home, &format!("dev time set {date}"));
    run(home, "tx treasury pause allocate --from guardian");
    wait(home, "13d");
    feed(home, "USDC=1 BTC=60000");
    let epoch = run(home, "query treasury epoch");
    run(home, &format!("tx treasury mint {}uusdc --from minter", epoch["room"].as_str().unwrap()));
    run(home, "tx swap sell 255000USDM USDC --max-impact 50 --from minter");
    wait(home, "40m");
    feed(home, "USDC=1 BTC=30000");
    let title = "Fine\"\nalert: \u{202e}$(id)";
    let spend =
        json!({"bank": {"send": {"to_address": TRADER, "amount": [{"denom": "umars", "amount": "1"}]}}});
    for (messages, from) in [(json!([spend]), "voter"), (json!([]), "staker")] {
        let propose = json!({"propose": {"title": title, "description": "d", "messages": messages}});
        home.result(&["tx", "wasm", "execute", "governance", &propose.to_string(), "--from", from]);
    }

    let (own, watcher) = watch(home);
    let crash = watcher.metrics();
    let expected = [
        "coverage",
        "light_proposal",
        "loan",
        "mint_limit",
        "pause",
        "pause_ending",
        "proposal",
        "recovery_timer",
        "speed_limit",
    ];
    assert_eq!(kinds(&crash), expected, "{}", watcher.log());
    let received = watcher.until("the last alert", || {
        fs::read_to_string(own.folder.path().join("alerts"))
            .ok()
            .filter(|all| expected.iter().all(|kind| all.contains(&format!("\"{kind}\""))))
            .filter(|all| all.matches("Fine").count() == 2 && all.ends_with('\n'))
    });
    assert!(!received.contains("secret") && !crash.contains("Fine"));
    let alerts: Vec<Value> = received.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert!(alerts.contains(
        &json!({"kind": "pause", "about": "treasury \"allocate\"", "text": "it is paused",
        "severity": "critical", "status": "firing", "chain_id": "mars-local-1",
        "key": "mars-local-1/pause/treasury \"allocate\""})
    ));
    for (kind, id, has_deadline) in [("proposal", 1, true), ("light_proposal", 2, false)] {
        let notice = alerts.iter().find(|alert| alert["kind"] == kind).unwrap()["text"].as_str().unwrap();
        assert!(notice.contains(&format!("gov proposal {id};")), "{notice}");
        assert!(notice.ends_with(r#"calls it "Fine\"\nalert: \u{202e}$(id)""#), "{notice}");
        assert_eq!(crash.contains(&format!("timestamp_seconds{{proposal=\"{id}\"}}")), has_deadline);
    }

    wait(home, "3m");
    let outage = watch(home).1.metrics();
    assert!(outage.contains(r#"mars_keeper_alert{about="USDC",kind="unpriced"} 1"#), "{outage}");
    assert!(!kinds(&outage).contains(&"coverage") && !outage.contains("proposal\"} 1"), "{outage}");
    crash + &outage
}

/// Returns the keeper's metrics.
fn a_guard_without_its_grant(home: &Home) -> String {
    let guardian = run(home, "keys show guardian")["address"].clone();
    let guard = format!("[guard]\nkey = 'keeper'\non_behalf_of = {guardian}");
    configure(home, &guard, "60000");
    run(home, "tx authz grant-pause keeper --contract treasury --expires 1h --from guardian");
    let checked = text(&home.exits(10, &["keeper", "check"]).get_output().stdout);
    assert!(
        checked.lines().any(|line| line.contains("PROBLEM") && line.contains("its grant expires")),
        "{checked}"
    );
    wait(home, "2h");
    feed(home, "USDC=1 BTC=30000");
    home.exits(6, &words("keeper once guard"));

    configure(home, &format!("{guard}\n[feed]\nkeys = ['feeder1']"), "30100");
    let feeder = Service::start(home, &words("keeper run feed"));
    feeder.logs("feed: 1 price");
    configure(home, &guard, "60000");
    let keeper = Service::start(home, &words("keeper run guard"));
    keeper.until("the guard's first round", || keeper.metrics().contains("job_failing").then_some(()));
    wait(home, "1m");
    keeper.logs("alert: job guard");
    let exported = keeper.metrics() + &feeder.metrics();
    assert!(exported.contains(r#"about="USDC",kind="price"} 1"#), "USDC is unguarded: {exported}");
    drop((keeper, feeder));

    run(home, "tx authz grant-pause keeper --contract treasury --from guardian");
    feed(home, "USDC=1 BTC=30000");
    assert_eq!(run(home, "keeper once guard").as_array().unwrap().len(), 4, "BTC, mint, redeem and settle");
    assert_eq!(run(home, "keeper once guard"), json!([]), "no pause is due for renewal");
    exported
}

#[test]
fn an_alert_that_ends_while_the_watcher_is_down_is_resolved() {
    let (home, _chain) = releases::open(releases::LAST);
    run(&home, "tx treasury pause allocate --from guardian");
    let (own, watcher) = watch(&home);
    let key_of = |watcher: &Service, kind: &str| {
        watcher.until(kind, || {
            let lines = fs::read_to_string(own.folder.path().join("alerts")).ok()?;
            let mut notices = lines.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
            let is_meant =
                |notice: &Value| notice["kind"] == kind && notice["about"].to_string().contains("allocate");
            Some(notices.find(is_meant)?["key"].as_str()?.to_string())
        })
    };
    let key = key_of(&watcher, "pause");
    drop(watcher);
    wait(&home, "15d");
    assert_eq!(key_of(&watch_from(&own, &home), "resolved"), key);
}

#[test]
fn a_keeper_keeps_its_limits_and_settings_with_released_contracts() {
    let (home, _chain) = releases::open(releases::LAST);
    let guard = "[guard]\nkey = 'guardian'";
    feed(&home, "USDC=1 BTC=60000");
    feed(&home, "USDC=1 BTC=48000");
    configure(&home, guard, "down");
    assert!(home.error(5, &words("keeper once guard")).to_string().contains("BTC was not checked"));
    wait(&home, "11m");
    feed(&home, "USDC=1 BTC=48000");

    configure(&home, guard, "48000");
    let keeper = Service::start(&home, &words("keeper run guard"));
    let metrics = keeper.metrics();
    assert!(
        kinds(&metrics).contains(&"speed_limit") && !kinds(&metrics).contains(&"unanswered"),
        "{metrics}"
    );
    let file = home.folder.path().join("keeper.toml");
    let edit = |from: &str, to: &str| {
        fs::write(&file, fs::read_to_string(&file).unwrap().replace(from, to)).unwrap()
    };
    edit("BTC", "ETH");
    keeper.reload();
    assert!(keeper.logs("kept the previous settings").contains("ETH"));
    home.edit_network(|network| {
        network["assets"].as_array_mut().unwrap().push(json!(Asset::native("wei", "ETH", 18)))
    });
    keeper.reload();
    keeper.logs("reloaded the settings");
    drop(keeper);

    wait(&home, "15m");
    let fee: u64 = run(&home, "keeper once poke")[0]["fee"].as_str().unwrap().parse().unwrap();
    edit("5MARS", &format!("{}umars", fee * 3 / 2));
    wait(&home, "15m");
    let refused = home.error(2, &words("keeper once poke")).to_string();
    assert!(refused.contains(&format!("has spent {fee}umars")), "{refused}");
}
