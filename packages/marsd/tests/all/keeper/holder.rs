//! A holder's watcher. All of its price sources are on this machine.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::time::{SystemTime, UNIX_EPOCH};
use std::{fs, thread};

use serde_json::json;

use super::service::Service;
use super::{kinds, wait, words};
use crate::bench::{Home, TRADER};
use crate::holdings::{DATE, with_a_loan};
use crate::protocol::Protocol;

/// Settings that replace the usual exchanges with a server at which USDC costs 88 cents, and all else a dollar.
fn exchanges() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let price = if head[0].to_lowercase().replace('-', "").contains("usdc") { "0.88" } else { "1" };
            let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs();
            let body = match &head[0] {
                path if path.contains("/0/public/") => json!({"result": {"X": {"c": [price]}}}),
                path if path.contains("/simple/") => json!({"x": {"usd": price, "last_updated_at": now}}),
                _ => json!({"last": price, "timestamp": now, "price": price, "time": now}),
            };
            write!(stream, "HTTP/1.0 200 OK\r\n\r\n{body}").ok();
        }
    });
    let presets = ["kraken", "bitstamp", "coinbase", "coingecko"];
    format!("[endpoints]\n{}", presets.map(|name| format!("{name} = 'http://{address}'\n")).concat())
}

/// Starts a watcher in a home without keys.
fn watch(mars: &Protocol, sources: &str, more: &str) -> (Home, Service) {
    let own = Home::empty();
    fs::write(own.folder.path().join("sources.toml"), sources).unwrap();
    let command = format!(
        "keeper watch --metrics 127.0.0.1:0 --max-block-age 36500d --sources sources.toml --network {} {more}",
        mars.path("network.json").display()
    );
    let service = Service::start(&own, &words(&command));
    (own, service)
}

#[test]
fn a_holder_hears_of_the_backing_and_of_own_loans_but_not_of_feeders() {
    let (mars, _chain) = with_a_loan();
    let usual = exchanges();
    let (_home, holder) = watch(&mars, &usual, "--holder");
    let text = holder.logs("alert: backing USDC below 90%: ");
    assert!(text.contains("should be worth 1 USD, but trades at 0.88"), "{text}");
    assert_eq!(kinds(&holder.metrics()), ["backing"]);
    for source in ["kraken", "bitstamp", "coingecko"] {
        assert!(
            holder.metrics().contains(&format!(r#"{{asset="USDC",source="{source}"}} 0.88"#)),
            "{source}"
        );
    }

    let own = |price| {
        format!(
            "{usual}[[asset]]\nname = 'uusdc'\nmin_sources = 1\nsources = [{{ command = ['echo', '{price}'] }}]"
        )
    };
    watch(&mars, &own("0.98"), "--holder").1.logs("alert: backing USDC below 99%");

    let lender = mars.run("keys show minter")["address"].as_str().unwrap().to_string();
    let of = |account: &str| watch(&mars, &own("1"), &format!("--holder --account {account}"));
    assert_eq!(kinds(&of(TRADER).1.metrics()), [""; 0]);

    // The loan can be liquidated below 31,482 USD. An operator would hear of the speed limit too.
    for (btc, alert) in [
        (
            36_000,
            format!(
                "loan_health BTC due {DATE}: your loan's health is 1.14: it can be liquidated below 31482."
            ),
        ),
        (33_000, format!("liquidation BTC due {DATE}, health below 1.1: ")),
        (30_000, format!("liquidation BTC due {DATE}, health below 1: ")),
    ] {
        wait(&mars.home, "3m");
        mars.feed(&format!("USDC=1 BUSD=1 XMS=0.25 BTC={btc}"));
        let (_home, borrower) = of(TRADER);
        borrower.logs(&format!("alert: {alert}"));
        assert_eq!(kinds(&borrower.metrics()).len(), 1, "{}", borrower.log());
    }

    let date = mars.run(&format!("query notes date {DATE}"))["date"].as_u64().unwrap();
    let skip_to = |time: u64| {
        mars.run(&format!("dev time set {time}"));
        mars.feed("USDC=1 BUSD=1 XMS=0.25 BTC=60000");
    };
    skip_to(date - 2 * 86_400);
    let reminder = of(TRADER).1.logs(&format!("alert: loan_due BTC due {DATE}: "));
    assert!(reminder.ends_with("liquidate the loan from 2075-06-20T00:00:00Z"), "{reminder}");
    assert_eq!(kinds(&of(&lender).1.metrics()), [""; 0]);
    skip_to(date + 2 * 86_400);
    of(TRADER).1.logs(&format!("alert: liquidation BTC due {DATE}, overdue"));
    of(&lender).1.logs(&format!("alert: notes due {DATE}, late loans: loans of 504"));
}

#[test]
fn sources_that_cannot_work_are_refused_at_the_start() {
    let home = Home::deployed();
    let file = home.folder.path().join("sources.toml");
    for (sources, reason) in [
        ("[[asset]]\nname = 'USCD'\nmin_sources = 1\nsources = [{ command = ['true'] }]", "USCD"),
        ("[[asset]]\nname = 'USDC'\nmin_sources = 2\nsources = [{ command = ['true'] }]", "expected 1 to 1"),
        ("[[assets]]", "unknown field `assets`"),
    ] {
        fs::write(&file, sources).unwrap();
        let error = home.error(3, &["keeper", "watch", "--sources", file.to_str().unwrap()]);
        assert!(error["message"].as_str().unwrap().contains(reason), "{error}");
    }
}
