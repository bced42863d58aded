//! Audits of a simulated route.

mod world;

use self::world::Bench;
use super::audit::Audit;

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
    for (seed, (lag, skew)) in (0..100).zip(networks.into_iter().cycle()) {
        let mut bench = Bench::new(seed);
        let world = bench.world();
        (world.is_busy, world.lag, world.skew) = (true, lag, skew);
        let verdicts: Vec<_> = (0..100).filter_map(|_| bench.round().ok()?).collect();
        assert!(verdicts.len() > 10, "seed {seed}: only {} verdicts", verdicts.len());
        assert_eq!(verdicts.iter().find(|verdict| verdict.deficit() > 0), None, "seed {seed}");

        let world = bench.world();
        (world.is_busy, world.lag) = (false, [0, 0]);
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
    assert_eq!((verdict.supply, verdict.unpaid, verdict.deficit()), (650_000, 250_000, 7));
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
        assert_eq!(bench.verdict().unpaid, 9);
        bench.world().reorganize(depth + 10);
        assert_eq!(bench.verdict().unpaid, 0);
    }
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
    assert_eq!(first.unpaid, 3);
    assert!(first.caveat.unwrap().contains("has yet to reach block"));
    let complete = (0..10).map(|_| bench.verdict()).find(|verdict| verdict.caveat.is_none());
    assert_eq!(complete.unwrap().unpaid, 23);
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
    assert_eq!(verdict.unpaid, 50 + 999);
    assert_eq!(verdict.caveat.unwrap(), "up to 0.001401 USDM of unpaid burns are not among the 1000 largest");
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
    assert!(bench.verdict().caveat.unwrap().starts_with("up to 0.000101 USDM"));
    bench.world().reorganize(150);
    assert_eq!(bench.verdict().caveat, None);
}

#[test]
fn a_rate_limit_only_slows_the_search() {
    let mut bench = Bench::new(0);
    let world = bench.world();
    world.max_searches = 2;
    world.burn(9);
    world.pass(15_000);
    assert_eq!(bench.round(), Err("rate limit".into()));
    let complete = (0..40).filter_map(|_| bench.round().ok()?).find(|verdict| verdict.caveat.is_none());
    assert_eq!(complete.unwrap().unpaid, 9);
}

#[test]
fn a_node_without_logs_still_shows_a_forged_mint() {
    let mut bench = Bench::new(0);
    bench.world().max_span = 0;
    bench.world().minted += 5;
    let verdict = bench.verdict();
    assert_eq!((verdict.deficit(), verdict.caveat.as_deref()), (5, Some("too many blocks")));
}

#[test]
fn a_frozen_node_gives_no_verdict() {
    let stale = Err("the node's latest block is 406 s old; the limit is 300 s".to_string());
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
