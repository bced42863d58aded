use std::time::Duration;

use mars_client::Mars;
use mars_client::chain::Chain;
use serde_json::{Value, json};
use tokio::sync::mpsc::unbounded_channel;
use tokio::time::timeout;

use super::*;
use crate::Watcher;
use crate::alerts::Incidents;
use crate::config::WatchConfig;
use crate::tick::Tick;
use crate::watcher::WATCH_PERIOD;

/// The mock has no query for the light client's height, time or status, so no verdict can depend on them.
#[tokio::test]
async fn verdicts_match_the_vectors() {
    for case in mock::vectors()["cases"].as_array().unwrap() {
        let network = mock::network(case).await;
        let chain = Chain::new(network.rpc().unwrap()).unwrap();
        match escrow::check(&Mars::new(chain, network), "ibc/AB").await.map(|verdict| verdict.figures) {
            Ok(it) => assert_eq!(
                json!([it.supply, it.escrow, it.counter, it.shortfall()]),
                case["figures"],
                "{case}"
            ),
            Err(why) => assert_eq!(case["unchecked"], reason(&why), "{case}: {why}"),
        }
    }
}

#[tokio::test]
async fn probes_match_the_vectors() {
    for case in mock::vectors()["probes"].as_array().unwrap() {
        let network = mock::network(case).await;
        let found =
            escrow::probe(&Mars::new(Chain::new(network.rpc().unwrap()).unwrap(), network), "ibc/AB").await;
        let verdict =
            found.freeze.as_ref().map_or("unchecked", |freeze| freeze.as_ref().map_or("none", |_| "frozen"));
        assert_eq!(case["freeze"], verdict, "{case}: {found:?}");
    }
}

fn reason(why: &Unchecked) -> &'static str {
    match why {
        Unchecked::Nodes(all) => reason(&all[0].1),
        Unchecked::Unsupported => "unsupported",
        Unchecked::Unlisted(_) => "unlisted",
        Unchecked::WrongChain { .. } => "wrong_chain",
        Unchecked::Behind(_) => "behind",
        Unchecked::Ahead(_) => "ahead",
        Unchecked::There(_) => "unanswered",
        other => panic!("{other}"),
    }
}

/// The rounds of a keeper, on a simulated clock.
struct Rounds {
    escrows: Escrows,
    incidents: Incidents,
    now: u64,
}

impl Rounds {
    fn new() -> Self {
        Self { escrows: Escrows::default(), incidents: Incidents::new("mars-1"), now: 0 }
    }

    /// The notices of the next round, which comes after so many seconds.
    async fn after(&mut self, seconds: u64, case: Value) -> Vec<String> {
        self.now += seconds;
        let network = &mock::network(&case).await;
        let mars = Mars::new(Chain::new(network.rpc().unwrap()).unwrap(), network.clone());
        let tick = Tick::new(&mars, self.now);
        let found = self.escrows.alerts(tick, &Metrics::new().unwrap(), &|_| {}).await.unwrap();
        self.incidents.update(self.now, Some(&found));
        let due = self.incidents.due(self.now);
        due.iter().for_each(|notice| self.incidents.delivered(notice, self.now));
        due.iter().map(ToString::to_string).collect()
    }
}

#[tokio::test]
async fn a_short_escrow_and_a_lowered_counter_alert_within_five_minutes_at_the_greatest_lag() {
    const LOSS: u64 = 601;
    for figure in ["escrow", "counter"] {
        let (mut rounds, mut notices) = (Rounds { now: LOSS - 1, ..Rounds::new() }, vec![]);
        while notices.is_empty() {
            let now = rounds.now + WATCH_PERIOD.as_secs();
            assert!(now + escrow::PATIENCE.as_secs() <= LOSS + 300, "no alert about the {figure}");
            let there =
                json!({"time": (now - escrow::MAX_LAG) * 1_000, figure: [[0, "100"], [LOSS * 1_000, "99"]]});
            notices = rounds
                .after(WATCH_PERIOD.as_secs(), json!({"here": {"time": now * 1_000}, "there": [there]}))
                .await;
        }
        assert!(notices[0].starts_with("alert: escrow USDC: short by 0.000001 USDC "), "{notices:?}");
    }
}

#[tokio::test]
async fn only_a_verdict_resolves_an_alert_even_after_a_restart() {
    let (down, sound) = (|| json!({"there": [{"fault": "garbage"}]}), || json!({"there": [{}]}));
    let (mut rounds, file) = (Rounds::new(), tempfile::NamedTempFile::new().unwrap());
    assert_eq!(rounds.after(0, json!({"there": [{"escrow": [[0, "0"]]}]})).await.len(), 1);
    assert!(rounds.after(60, down()).await.is_empty());
    assert_eq!(rounds.incidents.active(), [["escrow", "USDC"]]);
    rounds.incidents.save(file.path()).unwrap();

    let mut rounds = Rounds::new();
    rounds.incidents.restore(file.path()).unwrap();
    assert!(rounds.after(0, down()).await.is_empty());
    assert!(rounds.after(MAX_UNCHECKED - 1, down()).await.is_empty());
    let warnings = rounds.after(1, down()).await;
    assert!(warnings[0].starts_with("alert: escrow_unchecked USDC: not checked: "), "{warnings:?}");
    assert!(rounds.after(60, sound()).await.is_empty());
    let ends = rounds.after(600, sound()).await;
    assert!(ends.len() == 2 && ends.iter().all(|end| end.starts_with("resolved: ")), "{ends:?}");
}

fn refusing(refusal: &str) -> Value {
    json!({"there": [{"refusal": refusal}]})
}

#[tokio::test]
async fn a_freeze_alerts_at_once_even_during_a_shortfall() {
    for refusal in ["paused", "blacklisted"] {
        let (mut rounds, escrow) = (Rounds::new(), json!([[0, "99"]]));
        assert_eq!(rounds.after(0, json!({"there": [{"escrow": escrow}]})).await.len(), 1);
        let nodes = json!([{"escrow": escrow, "refusal": refusal}, {}, {"refusal": "no_simulation"}]);
        let [notice] = &rounds.after(60, json!({"there": nodes})).await[..] else { panic!("{refusal}") };
        assert!(notice.starts_with("alert: escrow_frozen USDC: frozen according to http://"), "{notice}");
        let end = "; 1 of 3 nodes agree; not frozen according to 1 of them; no verdict from 1 of them";
        assert!(notice.ends_with(end), "{notice}");
        assert_eq!(rounds.incidents.active(), [["escrow", "USDC"], ["escrow_frozen", "USDC"]]);
    }
}

#[tokio::test]
async fn only_a_successful_transfer_ends_a_freeze_even_after_a_restart() {
    let (mut rounds, file) = (Rounds::new(), tempfile::NamedTempFile::new().unwrap());
    assert_eq!(rounds.after(0, refusing("paused")).await.len(), 1);
    rounds.incidents.save(file.path()).unwrap();

    let mut rounds = Rounds::new();
    rounds.incidents.restore(file.path()).unwrap();
    for case in [refusing("out_of_gas"), refusing("no_simulation"), json!({"there": [{"fault": "garbage"}]})]
    {
        assert!(rounds.after(700, case).await.is_empty());
        assert_eq!(rounds.incidents.active(), [["escrow_frozen", "USDC"]]);
    }
    assert!(rounds.after(60, json!({"there": [{}]})).await.is_empty());
    assert_eq!(rounds.after(600, json!({"there": [{}]})).await, ["resolved: escrow_frozen USDC"]);
}

#[tokio::test]
async fn a_probe_without_a_verdict_is_worth_a_warning_only_where_it_should_work() {
    let sound = json!({"there": [{}]});
    let empty =
        json!({"here": {"supply": [[0, "0"]]}, "there": [{"escrow": [[0, "0"]], "refusal": "empty"}]});
    for (first, then, warning) in [
        (refusing("no_simulation"), refusing("no_simulation"), None),
        (sound.clone(), empty, None),
        (sound, refusing("no_simulation"), Some("this node cannot simulate")),
        (refusing("out_of_gas"), refusing("out_of_gas"), Some("ErrorOutOfGas")),
    ] {
        let mut rounds = Rounds::new();
        assert!(rounds.after(0, first).await.is_empty());
        assert!(rounds.after(60, then.clone()).await.is_empty());
        match (&rounds.after(MAX_UNCHECKED, then).await[..], warning) {
            ([], None) => {}
            ([notice], Some(cause)) => assert!(
                notice.starts_with("alert: freeze_unchecked USDC: not checked: ") && notice.contains(cause),
                "{notice}"
            ),
            other => panic!("{other:?}"),
        }
    }
}

#[tokio::test]
async fn a_shortfall_is_announced_again_once_it_has_doubled() {
    let (mut rounds, mut announced) = (Rounds::new(), vec![]);
    // Transfers under way can hide all or part of a shortfall.
    for shortfall in [4, 7, 0, 1, 7, 8, 15, 90] {
        let case = json!({"there": [{"escrow": [[0, (100 - shortfall).to_string()]]}]});
        announced.extend(rounds.after(60, case).await.iter().map(|_| shortfall));
    }
    assert_eq!(announced, [4, 8, 90]);

    let mut round = async |seconds, escrow| {
        rounds.after(seconds, json!({"there": [{"escrow": [[0, escrow]]}]})).await.len()
    };
    let refilled_and_robbed =
        [round(60, "100").await, round(60, "50").await, round(480, "50").await, round(600, "50").await];
    assert_eq!(refilled_and_robbed, [0, 0, 1, 0]);
}

#[tokio::test]
async fn one_nodes_false_alarm_does_not_hide_what_another_finds() {
    let mut rounds = Rounds::new();
    let mut round = async |escrows: [&str; 2]| {
        rounds.after(60, json!({"there": escrows.map(|escrow| json!({"escrow": [[0, escrow]]}))})).await
    };
    let false_alarm = round(["0", "99"]).await;
    assert!(
        false_alarm[0].ends_with("1 of 2 nodes agree; the others find it short by 0.000001 USDC"),
        "{false_alarm:?}"
    );
    assert!(round(["100", "100"]).await.is_empty());
    let theft = round(["70", "70"]).await;
    assert!(theft[0].ends_with("2 of 2 nodes agree"), "{theft:?}");
}

#[tokio::test]
async fn only_the_node_that_found_a_problem_can_end_it() {
    for (kind, witness) in
        [("escrow_frozen", json!({"refusal": "paused"})), ("escrow", json!({"escrow": [[0, "0"]]}))]
    {
        let mut rounds = Rounds::new();
        assert_eq!(rounds.after(0, json!({"there": [witness, {}]})).await.len(), 1);
        for _ in 0..2 {
            assert!(rounds.after(700, json!({"there": [{"fault": "garbage"}, {}]})).await.is_empty());
            assert_eq!(rounds.incidents.active(), [[kind, "USDC"]]);
        }
        let retracted = || json!({"there": [{}, {"fault": "garbage"}]});
        assert!(rounds.after(60, retracted()).await.is_empty());
        assert_eq!(rounds.after(600, retracted()).await, [format!("resolved: {kind} USDC")]);
    }
}

#[tokio::test]
async fn one_nodes_false_freeze_does_not_delay_what_another_finds() {
    let (mut rounds, paused, down) =
        (Rounds::new(), json!({"refusal": "paused"}), json!({"fault": "garbage"}));
    let mut notices = vec![];
    for nodes in [json!([paused, {}]), json!([down, {}]), json!([down, paused]), json!([paused, paused])] {
        notices.push(rounds.after(60, json!({"there": nodes})).await.len());
    }
    assert_eq!(notices, [1, 0, 1, 0]);
}

#[tokio::test]
async fn a_node_can_withdraw_a_freeze_while_the_transfer_fails_on_another() {
    let mut rounds = Rounds::new();
    for nodes in [
        json!([{"refusal": "paused"}, {}]),
        json!([{}, {"refusal": "out_of_gas"}]),
        json!([{"fault": "garbage"}, {}]),
    ] {
        rounds.after(60, json!({"there": nodes})).await;
    }
    let ends = rounds.after(600, json!({"there": [{"fault": "garbage"}, {}]})).await;
    assert_eq!(ends, ["resolved: escrow_frozen USDC"]);
}

#[tokio::test]
async fn a_keeper_that_lists_no_other_chain_stays_quiet() {
    let mut rounds = Rounds::new();
    for seconds in [0, MAX_UNCHECKED] {
        assert!(rounds.after(seconds, json!({"there": []})).await.is_empty());
    }
}

#[tokio::test]
async fn a_voucher_is_checked_while_it_backs_usdm_or_a_loan() {
    for (held, locked, alerts) in [("1", "0", 1), ("0", "1", 1), ("0", "0", 0)] {
        let case = json!({"here": {"held": held, "locked": locked}, "there": [{"escrow": [[0, "0"]]}]});
        assert_eq!(Rounds::new().after(0, case).await.len(), alerts, "{held} held, {locked} locked");
    }
}

#[tokio::test]
async fn a_node_that_hangs_holds_up_no_other_check_and_hides_no_shortfall() {
    let network = mock::network(&json!({"there": [{"fault": "hangs"}, {}, {"counter": [[0, "40"]]}]})).await;
    let node = network.mars.chains[0].rpcs()[2].to_owned();
    let (sender, mut lines) = unbounded_channel();
    let log = Box::new(move |line: &str| sender.send(line.to_owned()).unwrap());
    let watcher = Watcher::new(network, &[], Duration::MAX, WatchConfig::default(), log).unwrap();
    let mut next = async |start: &str| loop {
        let line = lines.recv().await.unwrap();
        if line.starts_with(start) {
            break line;
        }
    };
    let alert = async {
        // The mock has no oracle, which the other checks must report first.
        next("alert: unanswered prices").await;
        next("alert: escrow").await
    };
    let alert = tokio::select! {
        () = watcher.run() => unreachable!(),
        alert = timeout(WATCH_PERIOD, alert) => alert.unwrap(),
    };
    assert_eq!(
        alert,
        format!(
            "alert: escrow USDC: short by 0.00006 USDC according to {node}: 0.0001 USDC here, 0.0001 USDC in escrow \
             for channel-141 of orbit-1 at cosmos1x54ltnyg88k0ejmk8ytwrhd3ltm84xehrnlslf, \
             escrow counter 0.00004 USDC; 1 of 3 nodes agree; the others find it short by 0 USDC; no \
             verdict from 1 of them"
        )
    );
}
