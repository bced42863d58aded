//! Random traffic. After every step both chains' accounting agrees, and the net flow over any
//! interval stays within the rate limits.

use proptest::prelude::*;

use super::world::{World, INITIAL_BALANCE};
use super::{DAY, ONE};

const OUT: u128 = 100_000 * ONE;
const HOME: u128 = 50_000 * ONE;

#[derive(Clone, Debug)]
enum Step {
    Send(u128),
    /// The outcome of a transfer in flight: it arrives, fails or times out.
    Settle(prop::sample::Index, u8),
    /// A success acknowledgement.
    Confirm(prop::sample::Index),
    GoHome(u128),
    Advance(u64),
}

fn step() -> impl Strategy<Value = Step> {
    let amount = || prop_oneof![1..1_000u128, 1..2 * OUT];
    prop_oneof![
        4 => amount().prop_map(Step::Send),
        4 => (any::<prop::sample::Index>(), 0..4u8).prop_map(|(packet, how)| Step::Settle(packet, how)),
        3 => any::<prop::sample::Index>().prop_map(Step::Confirm),
        4 => amount().prop_map(Step::GoHome),
        3 => prop_oneof![1..100u64, 1..2 * DAY].prop_map(Step::Advance),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, ..ProptestConfig::default() })]

    #[test]
    fn accounting_balances_and_limits_hold(steps in prop::collection::vec(step(), 1..80)) {
        let mut world = World::new(OUT, HOME);
        let mut arrived = vec![];
        // Inbound transfers less acknowledged outbound transfers.
        let mut net_home = 0i128;
        let mut past = vec![(0, 0, 0, [OUT, HOME])];
        for step in steps {
            match step {
                Step::Send(amount) => drop(world.send(amount)),
                Step::Settle(packet, how) if !world.in_flight.is_empty() => {
                    let packet = packet.get(&world.in_flight).clone();
                    match how {
                        0 => drop(world.fail(&packet)),
                        1 => drop(world.time_out(&packet)),
                        _ => {
                            world.arrive(&packet);
                            arrived.push(packet);
                        }
                    }
                }
                Step::Confirm(packet) if !arrived.is_empty() => {
                    let packet = arrived.swap_remove(packet.index(arrived.len()));
                    let events = world.confirm(&packet);
                    let amount = super::world::attribute(&events, "mars_bridge_arrived", "amount");
                    net_home -= amount.parse::<i128>().unwrap();
                }
                Step::GoHome(amount) if amount <= world.bridged && world.send_inbound(amount).is_ok() => {
                    net_home += i128::try_from(amount).unwrap();
                }
                Step::Advance(seconds) => world.now += seconds,
                _ => {}
            }
            world.assert_accounting();
            let lane = world.lane();
            prop_assert!(lane.home.capacity.u128() >= HOME);

            let out = i128::try_from(lane.outstanding.u128()).unwrap();
            past.push((world.now, out, net_home, [lane.out.level.u128(), lane.home.level.u128()]));
            // A quarter of the escrow can exceed the floor, so the larger capacity bounds inbound
            // transfers.
            let most_out = past.iter().map(|(_, out, ..)| *out).max().unwrap();
            let home_capacity = i128::try_from(HOME).unwrap().max(most_out / 4);
            for (since, out_then, home_then, [out_level, home_level]) in &past {
                let within = |change: i128, at_once: i128, capacity: i128| {
                    (change - at_once) * i128::from(DAY) <= capacity * i128::from(world.now - since)
                };
                let [out_level, per_day, home_level] = [*out_level, OUT, *home_level].map(|n| i128::try_from(n).unwrap());
                prop_assert!(within(out - out_then, out_level, per_day));
                prop_assert!(within(net_home - home_then, home_level.max(home_capacity), home_capacity));
            }
        }
        let everywhere = world.balance("usdm", "alice") + world.balance("usdm", "bob") + world.balance("usdm", "bridge");
        prop_assert_eq!(everywhere, INITIAL_BALANCE);
    }
}
