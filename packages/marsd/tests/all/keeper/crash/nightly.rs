//! As many loans as the launch's debt cap allows. Run it with `--no-capture` to see the figures.

use std::thread;
use std::time::{Duration, Instant};

use super::{Crash, SMALL};
use crate::keeper::service::Service;

const FEED: &str = "feed.keys = ['feeder1', 'feeder2', 'feeder3']
asset = [
    { name = 'BTC', min_sources = 1, sources = [{ command = ['echo', '45000'] }] },
    { name = 'XMS', min_sources = 1, sources = [{ command = ['echo', '0.25'] }] },
    { name = 'USDC', min_sources = 1, sources = [{ command = ['echo', '1'] }] },
    { name = 'BUSD', min_sources = 1, sources = [{ command = ['echo', '1'] }] },
]";

/// Returns the seconds and the queries that a running keeper needs, on a chain with a block every second.
fn clear(loans: u32) -> (u64, u64) {
    let crash = Crash::new();
    crash.borrow(1..loans + 1, SMALL);
    crash.fall();
    crash.keeper("keeper", loans * 110, 250_000, FEED);
    crash.mars.run("dev automine off");
    crash.mars.run("dev interval 1s");
    let height = || crash.mars.run("dev info")["height"].as_u64().unwrap();
    let (start, first_block, before) = (Instant::now(), height(), crash.queries());
    let keeper = Service::start(&crash.mars.home, &["keeper", "run", "feed", "liquidate"]);
    // It counts from the log, because queries would be taken for the keeper's.
    let liquidated = || -> Vec<u32> {
        let log = keeper.log();
        let sent = log.lines().filter(|line| line.rsplit(": ").next().is_some_and(|hash| hash.len() == 64));
        let calls = sent.filter_map(|line| line.split_once("liquidate: ")?.1.split(' ').next());
        calls.map(|count| count.parse().unwrap_or(1)).collect()
    };
    while liquidated().iter().sum::<u32>() < loans {
        assert!(start.elapsed() < Duration::from_secs(900), "{}", keeper.log());
        thread::sleep(Duration::from_millis(250));
    }
    let (seconds, queries) = (start.elapsed().as_secs(), crash.queries() - before);
    let (blocks, transactions) = (height() - first_block, liquidated().len());
    println!("{loans} loans: {transactions} transactions, {blocks} blocks, {seconds} s, {queries} queries");
    assert_eq!(crash.debt(), 0);
    (seconds.max(blocks), queries)
}

#[test]
fn the_most_loans_of_the_launch_are_cleared_within_five_minutes() {
    for loans in [250, 2_500] {
        let (seconds, queries) = clear(loans);
        assert!(seconds <= 300, "{seconds} s");
        // They include those of the price reports, and of the checks that raise alerts.
        assert!(queries <= 4 * u64::from(loans), "{queries} queries for {loans} loans");
    }
}
