//! While everything that the guard or `pause-all` pauses for a failed coin is paused, can any message turn that coin
//! into another asset? A way to do so is a *door*.
//!
//! An account that has only the failed coin sends every message and hook of every contract, with and without the
//! coin. `samples.rs` fills them in from their schemas, so a new message needs no entry. The account keeps whatever
//! succeeds, and goes through all messages again as time passes, which makes sequences such as buying, finishing the
//! sale and claiming. `ledger.rs` judges each success by its result alone. Oracle prices stay at their old values,
//! as they do for a frozen coin.
//!
//! One door is inherent: see [`Closure::guard_and_other_pools`]. The other tests show that the search finds doors
//! where there are some.
//!
//! The search does not try accounts that also have other assets, such as borrowers, or what other people choose to
//! offer for the coin after the pause, such as a new pool.

mod ledger;
mod pauses;
mod samples;
mod schemas;
mod situations;
mod sweep;

use std::collections::{BTreeMap, BTreeSet};

use mars_testing::Actor::Guardian;
use mars_testing::Token::Usdc;
use mars_testing::{Contract, Trade, USDM_USDC, XMS_USDC, hop};
use mars_types::RefusalCode;

use super::guardian::Switch;
use super::{STEPS, guard};
use crate::simulation::search::{Tallies, simulate};
use crate::{MILLION, THOUSAND};
use pauses::Closure;
use situations::Situation;
use sweep::Search;

/// Messages that take only USDM or XMS, or are the hooks of events that take a bank coin, but refuse the failed coin
/// for another reason first. They are still sent.
const TAKE_OTHER_ASSETS: [&str; 10] = [
    "genesis receive: deposit",
    "hyperlane refill",
    "hyperlane transfer_remote",
    "lp from_coins",
    "lp open_coins",
    "membership receive: mint",
    "sale receive: buy",
    // Production has no fee for new pools.
    "swap create_pool",
    "usdm open_coins",
    "xms open_coins",
];

/// Searches each situation once for every [`STEPS`].
fn assert_closed(seed: u64, steps: u64, closure: &Closure) -> Tallies {
    let mut search = Search::new(seed);
    for situation in situations::all(&mut search.world) {
        for _ in 0..steps.div_ceil(STEPS) {
            let doors = search.run(&situation, closure);
            assert!(doors.is_empty(), "seed {seed}, {}: {doors:#?}", situation.name);
        }
    }
    Tallies::new()
}

/// The names of the messages that are doors in a situation.
fn doors(name: &str, closure: impl Fn(&mut Search, &mut Situation) -> Closure) -> BTreeSet<String> {
    let mut search = Search::new(0);
    let mut situation = situations::all(&mut search.world).into_iter().find(|it| it.name == name).unwrap();
    let closure = closure(&mut search, &mut situation);
    search.run(&situation, &closure).into_keys().collect()
}

#[test]
fn pause_all_closes_every_door() {
    simulate(STEPS, |seed, steps| assert_closed(seed, steps, &Closure::pause_all()));
}

#[test]
fn the_guard_closes_every_door_but_the_pools_that_do_not_price_xms() {
    simulate(STEPS, |seed, steps| assert_closed(seed, steps, &Closure::guard_and_other_pools()));
}

/// Measures the exception. Once this finds no door, the exception can go.
#[test]
fn the_guard_alone_leaves_the_pool_of_usdm_open() {
    assert!(doors(situations::LAUNCHED, |_, _| Closure::guard()).contains("swap swap"));

    let mut world = Search::new(0).world;
    situations::all(&mut world).iter().find(|it| it.name == situations::LAUNCHED).unwrap().enter(&mut world);
    let (usdc, usdm) = (world.mars.asset(Usdc), world.usdm());
    world.mars.transact(Guardian, guard::pauses_for_failure(&world.mars, &usdc, true)).unwrap();
    for amount in (0..20).map(|halvings| (10 * MILLION) >> halvings) {
        let swap = world.mars.swap_message(&Trade::of(usdc.clone(), amount, vec![hop(USDM_USDC, &usdm)]));
        drop(world.mars.transact(situations::holder(), vec![swap]));
    }
    assert_eq!(world.mars.usdm_of(situations::holder()) / THOUSAND, 448, "thousands of USDM");
}

#[test]
fn the_search_finds_a_deposit_into_an_open_pool() {
    let found = doors(situations::LAUNCHED, |search, _| {
        let xms_pool = Switch::Swap(XMS_USDC).message(&search.world.mars, "pause");
        Closure::guard_and_other_pools().without(xms_pool)
    });
    assert!(found.contains("swap provide"), "{found:?}");
}

/// A sale that was migrated from 0.22.0 does not know the treasury.
#[test]
fn the_search_finds_a_sale_that_ignores_the_treasury() {
    let found = doors(situations::SALE, |search, situation| {
        situation.change(&mut search.world, situations::forget_the_sales_treasury);
        Closure::pause_all()
    });
    assert_eq!(found, ["sale claim".to_string()].into());
}

/// A message that accepts the coin must succeed while nothing is paused, or a pause is not what stops it. If this
/// fails for a new message, teach `samples.rs` its fields, or give `situations.rs` the state that it needs.
#[test]
fn without_pauses_the_search_reaches_every_message_that_takes_the_coin() {
    let (mut search, mut found) = (Search::new(0), BTreeSet::new());
    for situation in situations::all(&mut search.world) {
        found.extend(search.run(&situation, &Closure::none()).into_keys());
    }
    let never_takes_it = [RefusalCode::WrongFunds, RefusalCode::WrongToken, RefusalCode::Unauthorized];
    let missed = search.with_coin.iter().filter(|(_, tally)| {
        tally.done == 0 && tally.refused.keys().any(|code| !never_takes_it.contains(code))
    });
    let missed: BTreeMap<&str, _> = missed.map(|(name, tally)| (name.as_str(), &tally.refused)).collect();
    assert!(missed.keys().eq(&TAKE_OTHER_ASSETS), "never succeeded: {missed:#?}");

    let contracts: BTreeSet<&str> = found.iter().map(|door| door.split(' ').next().unwrap()).collect();
    let expected = [
        Contract::Treasury,
        Contract::Swap,
        Contract::Collector,
        Contract::Genesis,
        Contract::Sale,
        Contract::FixedIncome,
        Contract::Payments,
        Contract::Gateway,
    ];
    assert_eq!(contracts, expected.map(|contract| contract.info().key).into(), "{found:#?}");
}
