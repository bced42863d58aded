//! Audits of a simulated route.

mod world;

use self::world::{BAD_RANGE, Bench, failure};
use super::audit::Audit;
use super::error::RouteError;

const DAYS_AHEAD: u64 = 13 * 86_400;

#[test]
fn honest_traffic_never_shows_a_deficit_but_the_smallest_theft_does() {
    let networks = [
        ([0, 0], [0, 0]),
        ([40, 0], [0, 0]),
        ([20, 90], [0, 0]),
        ([0, 40], [DAYS_AHEAD, 0]),
        ([40, 0], [0, DAYS_AHEAD]),
    ];
    for (seed, (lag, skew)) in (0..200).zip(networks.into_iter().cycle()) {
        let mut bench = Bench::new(seed);
        let world = bench.world();
        (world.is_busy, world.lag, world.skew) = (true, lag, skew);
        let throttled_round = |round: usize| {
            bench.world().max_requests = if seed % 2 == 0 { 2 + round % 7 } else { usize::MAX };
            bench.round().ok()?
        };
        let verdicts: Vec<_> = (0..100).filter_map(throttled_round).collect();
        assert!(verdicts.len() > 10, "seed {seed}: only {} verdicts", verdicts.len());
        assert_eq!(verdicts.iter().find(|verdict| verdict.deficit() > 0), None, "seed {seed}");

        let world = bench.world();
        (world.is_busy, world.lag, world.max_requests) = (false, [0, 0], usize::MAX);
        world.mars.totals.returned += 1;
        assert_eq!(bench.verdict().deficit(), 1, "seed {seed}");
    }
}

#[test]
fn unpaid_burns_hide_no_theft() {
    let mut bench = Bench::new(0);
    let world = bench.world();
    let [large, _withheld] = [300_000, 50_000].map(|amount| world.burn(amount));
    world.pay(large, 100_000);
    world.mars.totals.returned += 7;
    let verdict = bench.verdict();
    assert_eq!((verdict.supply, verdict.unpaid, verdict.deficit()), (650_000, Some(250_000), 7));
    bench.world().mars.totals.sent += 7;
    assert_eq!(bench.verdict().deficit(), 0, "after a refill");
}

#[test]
fn a_burn_on_an_abandoned_fork_is_forgotten() {
    for depth in [1, 500] {
        let mut bench = Bench::new(0);
        bench.world().pass(20);
        bench.world().burn(9);
        bench.world().pass(depth);
        assert_eq!(bench.verdict().unpaid, Some(9));
        bench.world().reorganize(depth + 10);
        assert_eq!(bench.verdict().unpaid, Some(0));
    }
}

#[test]
fn one_read_of_a_burn_is_enough_without_a_reorganization() {
    let mut bench = Bench::new(0);
    bench.world().pass(100);
    bench.world().burn(9);
    bench.round().unwrap();
    bench.world().max_requests = 4;
    assert_eq!(bench.verdict().unpaid, Some(9));
}

#[test]
fn one_stale_log_is_no_deficit_even_if_no_read_corrects_it() {
    let mut bench = Bench::new(0);
    bench.world().pass(100);
    let orphan = bench.world().burn(9);
    assert_eq!(bench.verdict().unpaid, Some(9));
    bench.world().reorganize(20);
    bench.world().orphan = Some(orphan);
    bench.round().unwrap();
    bench.world().max_requests = 4;
    assert_eq!(bench.verdict().deficit(), 0);
}

#[test]
fn a_restart_reads_the_newest_burns_first_and_stops_at_the_lookback() {
    let mut bench = Bench::new(0);
    bench.audit = Audit::new(3_000, 0);
    bench.world().max_span = 10;
    for (amount, seconds) in [(100, 2_000), (20, 2_800), (3, 100)] {
        bench.world().burn(amount);
        bench.world().pass(seconds);
    }
    let first = bench.verdict();
    assert_eq!(first.unpaid, Some(3));
    assert!(first.caveat.unwrap().to_string().contains("has yet to reach block"));
    let complete = (0..10).map(|_| bench.verdict()).find(|verdict| verdict.caveat.is_none());
    assert_eq!(complete.unwrap().unpaid, Some(23));
}

#[test]
fn neither_dust_nor_paid_burns_crowd_out_an_unpaid_one() {
    let mut bench = Bench::new(0);
    let world = bench.world();
    let large = world.burn(50);
    for _ in 0..1_200 {
        let [paid, ..] = [100, 1, 1].map(|amount| world.burn(amount));
        world.pay(paid, 100);
    }
    world.pass(100);
    let verdict = bench.verdict();
    assert_eq!(verdict.unpaid, Some(50 + 999));
    assert_eq!(
        verdict.caveat.unwrap().to_string(),
        "up to 0.001401 USDM of unpaid burns are not among the 1000 largest"
    );
    assert_eq!(bench.world().mars.queries.get(), 1_200 + 1_000, "none for dropped dust, and none twice");
    bench.world().pay(large, 50);
    assert!(bench.verdict().caveat.is_some(), "the dropped burns are still unpaid");
}

#[test]
fn uncounted_burns_matter_by_their_amount_however_often_they_are_read() {
    let mut bench = Bench::new(0);
    bench.audit = Audit::new(u64::MAX, 100);
    bench.world().pass(100);
    for _ in 0..1_100 {
        bench.world().burn(1);
    }
    // Until their block is no longer among the newest.
    for _ in 0..15 {
        assert_eq!(bench.verdict().caveat, None);
    }
    bench.world().burn(1);
    assert!(bench.verdict().caveat.unwrap().to_string().starts_with("up to 0.000101 USDM"));
    bench.world().reorganize(150);
    assert_eq!(bench.verdict().caveat, None);
}

#[test]
fn a_rate_limit_only_slows_the_search() {
    let mut bench = Bench::new(0);
    let world = bench.world();
    world.max_requests = 8;
    world.burn(9);
    world.pass(15_000);
    let complete = (0..40).filter_map(|_| bench.round().unwrap()).find(|verdict| verdict.caveat.is_none());
    assert_eq!(complete.unwrap().unpaid, Some(9));
}

#[test]
fn throttling_hides_neither_the_supply_nor_the_burns_that_are_known() {
    let mut bench = Bench::new(0);
    for (amount, seconds) in [(4, 100), (5, 1)] {
        bench.world().burn(amount);
        bench.world().pass(seconds);
    }
    assert_eq!((bench.verdict().caveat, bench.world().requests), (None, 6));
    bench.world().minted += 50;
    for (max_requests, deficit) in [(2, 41), (3, 41), (4, 50), (5, 50)] {
        bench.world().max_requests = max_requests;
        let verdict = bench.verdict();
        assert_eq!(verdict.deficit(), deficit, "{max_requests} requests");
        assert!(verdict.caveat.unwrap().to_string().contains("429"));
    }
    bench.world().reorganize(50);
    assert_eq!(bench.verdict().unpaid, Some(4), "but the newer one goes with its fork");
}

#[test]
fn pruned_logs_cost_two_more_requests_a_round() {
    let mut bench = Bench::new(0);
    bench.world().pass(5_000);
    bench.world().oldest_logs = 4_000;
    bench.verdict();
    bench.world().burn(9);
    let verdict = bench.verdict();
    assert_eq!((verdict.unpaid, verdict.caveat), (Some(9), Some(failure(BAD_RANGE))));
    assert_eq!(bench.world().requests, 8);
}

#[test]
fn a_node_without_logs_still_shows_a_forged_mint() {
    let mut bench = Bench::new(0);
    bench.world().max_span = 0;
    bench.world().minted += 5;
    let verdict = bench.verdict();
    assert_eq!((verdict.deficit(), verdict.caveat), (5, Some(failure(BAD_RANGE))));
}

#[test]
fn a_frozen_node_gives_no_verdict() {
    let stale = Err(RouteError::Stale { age: 406, limit: 300 });
    for (skew, later) in [(0, stale), (DAYS_AHEAD, Ok(None))] {
        let mut bench = Bench::new(0);
        bench.world().skew = [DAYS_AHEAD, skew];
        bench.verdict();
        let world = bench.world();
        world.is_frozen = true;
        let unseen = world.burn(9);
        world.pay(unseen, 9);
        assert_eq!([bench.round(), bench.round()], [Ok(None), Ok(None)]);
        bench.world().pass(400);
        assert_eq!(bench.round(), later);
    }
}
