//! Attack: exhausting the rate limits with repeated round trips.

use cosmwasm_std::Uint128;
use mars_types::TokenBucket;

use super::world::World;
use super::{DAY, HOUR, ONE};

const LIMIT: u128 = 1_000_000 * ONE;

#[test]
fn others_find_half_of_the_limit_at_any_hour() {
    let mut world = World::new(LIMIT, LIMIT);
    // For comparison, the effect on a rate limit without netting.
    let mut gross = TokenBucket::full(Uint128::new(LIMIT), 0);
    let mut short = [0, 0];
    for hour in 0..240 {
        world.now = hour * HOUR;
        let all = world.levels()[0];
        let packet = world.send(all).unwrap();
        world.arrive(&packet);
        world.confirm(&packet);
        world.send_inbound(all).unwrap();
        gross = gross.refilled(hour * HOUR, DAY).unwrap();
        gross = gross.take(gross.level).unwrap();
        for (short, left) in short.iter_mut().zip([world.levels()[0], gross.level.u128()]) {
            *short += usize::from(left < LIMIT / 2);
        }
    }
    assert_eq!(short, [0, 240]);
    world.assert_accounting();
}

fn send_outbound(world: &mut World, amount: u128) {
    let packet = world.send(amount).unwrap();
    world.arrive(&packet);
    world.confirm(&packet);
}

/// Holders took a day's limit to the other chain on each of these days, and another day has passed.
fn bridged_for(days: u64) -> World {
    let mut world = World::new(LIMIT, LIMIT);
    for _ in 0..days {
        send_outbound(&mut world, LIMIT);
        world.now += DAY;
    }
    world
}

/// From four days on, the quarter is the limit.
#[test]
fn round_trips_do_not_block_inbound_transfers() {
    for days in [2, 4, 7, 12] {
        let mut world = bridged_for(days);
        for _ in 0..144 {
            send_outbound(&mut world, LIMIT);
            world.send_inbound(LIMIT).unwrap();
            world.now += 600;
            world.send_inbound(10_000 * ONE).unwrap();
        }
        world.assert_accounting();
    }
}

#[test]
fn reverse_round_trips_do_not_block_outbound_transfers() {
    let mut world = bridged_for(12);
    send_outbound(&mut world, LIMIT);
    for round in 1..=12 {
        world.now += 600;
        world.send_inbound(2 * LIMIT).unwrap();
        send_outbound(&mut world, 2 * LIMIT);
        assert_eq!(world.levels()[0], round * (LIMIT / 144));
    }
}

#[test]
fn timeouts_do_not_block_outbound_transfers() {
    let mut world = bridged_for(0);
    let mut packet = world.send(LIMIT).unwrap();
    for round in 1..=144 {
        world.now += 600;
        world.time_out(&packet);
        packet = world.send(LIMIT).unwrap();
        assert_eq!(world.levels()[0], round * (LIMIT / 144));
    }
}

#[test]
fn excess_capacity_decays_within_an_idle_day() {
    let mut world = bridged_for(2);
    send_outbound(&mut world, LIMIT);
    for (hours, level) in [(0, 2 * LIMIT), (12, 3 * LIMIT / 2), (24, LIMIT), (48, LIMIT)] {
        world.now = 2 * DAY + hours * HOUR;
        assert_eq!(world.levels()[1], level);
    }
    let mut world = bridged_for(20);
    let quarter = world.levels()[1];
    world.send_inbound(quarter).unwrap();
    assert_eq!(world.levels()[0], LIMIT + quarter);
    world.now += DAY;
    assert_eq!(world.levels()[0], LIMIT);
}

/// Returning first lifts `out` above its limit, so the next trips can be larger than a day's limit.
#[test]
fn round_trips_of_any_size_leave_the_refill_to_the_others() {
    for limits in [2, 3] {
        let mut world = bridged_for(12);
        world.send_inbound(world.levels()[1]).unwrap();
        for round in 1..=12 {
            send_outbound(&mut world, limits * LIMIT);
            world.send_inbound(limits * LIMIT).unwrap();
            world.now += 600;
            assert!(world.levels()[1] >= round * (LIMIT / 144));
        }
    }
}

/// Each part lowers the quarter while the level is above it.
#[test]
fn returning_in_parts_leaves_the_refill_to_the_others() {
    let mut world = bridged_for(12);
    world.send_inbound(world.levels()[1]).unwrap();
    world.now += 6 * HOUR;
    let refilled = world.levels()[1];
    for _ in 0..20 {
        send_outbound(&mut world, 3 * LIMIT);
        for _ in 0..30 {
            world.send_inbound(LIMIT / 10).unwrap();
        }
    }
    assert_eq!(world.levels()[1], refilled);
}

#[test]
fn an_old_timeout_takes_nothing_from_a_new_arrival() {
    let mut world = bridged_for(2);
    let old = world.send(LIMIT).unwrap();
    world.now += 2 * DAY;
    let new = world.send(LIMIT).unwrap();
    world.time_out(&old);
    world.arrive(&new);
    world.confirm(&new);
    world.send_inbound(LIMIT).unwrap();
    assert_eq!(world.levels()[1], LIMIT);
}

#[test]
fn a_large_excess_drains_more_slowly_on_a_busy_lane() {
    let mut world = bridged_for(41);
    world.send_inbound(10 * LIMIT).unwrap();
    let mut hours = 0;
    while world.levels()[0] > LIMIT {
        world.now += HOUR;
        world.send(1).unwrap();
        hours += 1;
    }
    assert_eq!(hours / 24, 3);
}
