//! What a ramp of the amplification costs the DAO while the USDM pool is paused at its share limit.

use std::fs;
use std::path::Path;

use mars_testing::Actor::Attacker;
use mars_testing::Contract::Swap;
use mars_testing::Token::Usdc;
use mars_testing::{USDM_USDC, hop};
use mars_types::RefusalCode;
use serde_json::{Value, json};

use super::{economy, entries, proposals, ramp, trader};
use crate::guarantees::feeders;
use crate::guarantees::guardian::PAUSE;
use crate::guarantees::law::Law;
use crate::guarantees::world::World;
use crate::simulation::DAY;
use crate::{MILLION, THOUSAND};

const PAGE: &str = "../../docs/protocol/swap.md";

/// Sends these messages to the swap, in one block with `first`.
#[track_caller]
fn enact(world: &mut World, calls: &[(&'static str, Value)], first: impl FnOnce(&mut World)) {
    let messages =
        calls.iter().map(|(name, fields)| entries::call(&world.mars, Swap, name, fields)).collect();
    let outcome = proposals::enact(world, messages, first);
    assert!(outcome.is_done(), "{outcome:?}");
}

/// The USDM pool stands at its share limit during `ramps`, until its pause ends. Returns what the DAO's seed loses.
fn ramp_during_pause(world: &mut World, ramps: impl FnOnce(&mut World)) -> u128 {
    let lp = world.mars.lp_of(&world.mars.governance, USDM_USDC);
    // The trader pushes the pool at the lowest fee, in the block that pauses it.
    enact(world, &[("set_fee", json!({"pool": USDM_USDC, "fee": {"total": 1, "protocol": 0}}))], |_| {});
    let pauses = ["swap", "provide"].map(|switch| ("pause", json!({"switch": {switch: USDM_USDC}})));
    enact(world, &pauses, |world| {
        trader::move_usdm(world, 9_499);
        let (usdc, usdm, mars) = (world.mars.asset(Usdc), world.usdm(), &mut world.mars);
        let own = mars.farmed(Attacker, USDM_USDC).lp.u128() / 100;
        mars.withdraw_lp(Attacker, USDM_USDC, own).unwrap();
        let further = [
            mars.swap(Attacker, &usdc, THOUSAND, &[hop(USDM_USDC, &usdm)]).unwrap_err(),
            mars.provide(Attacker, USDM_USDC, &[0, 10 * THOUSAND]).unwrap_err(),
            mars.withdraw_one(Attacker, USDM_USDC, own, &usdm).unwrap_err(),
        ];
        assert_eq!(further.map(|refusal| refusal.code), [RefusalCode::ShareLimit; 3]);
    });
    let end = world.mars.now() + PAUSE;
    ramps(world);
    feeders::wait_until(world, end);
    trader::move_usdm(world, 5_000);
    MILLION.saturating_sub(trader::share_of_usdm_pool(&world.mars, lp))
}

fn daily_ramps(percent: u64, count: usize) -> impl FnOnce(&mut World) {
    move |world| {
        for _ in 0..count {
            assert!(ramp(world, percent, DAY).is_done());
            feeders::elapse(world, DAY);
        }
    }
}

/// With shares of 95% and 5%, the invariant D of a pool that holds 1 solves `2A(1 − D) = D³ ÷ 0.19 − D`. It is 0.9801
/// at A = 100, and 0.9627 at 50. So one halving costs 1.8%.
#[test]
fn a_ramp_during_a_pause_costs_the_pool_only_if_it_goes_down() {
    let world = &mut economy::open(Law::ALL.into(), None);
    let [once, up] =
        [50, 200].map(|percent| world.fork(|world| ramp_during_pause(world, daily_ramps(percent, 1))));
    let page = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(PAGE)).unwrap();
    assert!(page.contains(&format!("${},000", once.div_ceil(THOUSAND))), "{PAGE} lacks {once} µUSD");
    assert_eq!(up, 0);
    let stopped = ramp_during_pause(world, |world| {
        assert!(ramp(world, 50, 13 * DAY).is_done());
        enact(world, &[("stop_ramp", json!({"pool": USDM_USDC}))], |_| {});
    });
    assert!((1..once * 3 / 4).contains(&stopped), "{stopped}");
}

#[test]
#[should_panic(expected = "light/the-trader-gains-nothing-else")]
fn ramps_would_give_the_trader_more_than_light_proposals_may() {
    let world = &mut economy::open(Law::ALL.into(), None);
    ramp_during_pause(world, daily_ramps(50, 7));
    trader::check_gain(world);
}
