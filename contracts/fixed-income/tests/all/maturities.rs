//! The maturity schedule.

use mars_fixed_income::dates::next;
use mars_testing::refused;
use mars_types::fixed_income::{DatesResponse, QueryMsg};
use mars_types::RefusalCode;

use super::world::{World, DAY, NOW, ONE};

#[test]
fn upcoming_maturities() {
    assert_eq!(next(1_800_000_000), [1_801_440_000, 1_804_032_000, 1_811_808_000]);
    assert_eq!(next(1_804_032_000), [1_806_624_000, 1_811_808_000, 1_819_584_000]);
    assert_eq!(next(1_810_000_000), [1_811_808_000, 1_819_584_000]);
}

#[test]
fn the_initial_deposit_opens_a_maturity() {
    let mut world = World::new();
    let dates =
        |world: &World| world.query::<DatesResponse>(&QueryMsg::Dates { start_after: None, limit: None });
    assert_eq!((dates(&world).dates.len(), dates(&world).can_open), (0, next(NOW)));
    let date = next(NOW)[1];
    refused(
        world.provide("provider", date + 1, 100 * ONE, 0),
        RefusalCode::NotFound,
        date + 1,
        "an existing entry",
    );
    refused(world.lend("lender", date, ONE), RefusalCode::NotFound, date, "an existing entry");
    world.provide("provider", date, 100 * ONE, 0).unwrap();
    assert_eq!(
        (dates(&world).dates[0].date, dates(&world).can_open),
        (date, vec![next(NOW)[0], next(NOW)[2]])
    );
    assert_eq!(dates(&world).dates[0].rate.u128(), 200);
    world.assert_invariants();
}

#[test]
fn a_maturity_cannot_open_on_its_last_day() {
    let mut world = World::new();
    let date = next(NOW)[0];
    world.set_time(date - DAY + 1);
    refused(
        world.provide("provider", date, 100 * ONE, 0),
        RefusalCode::DateClosed,
        date - DAY + 1,
        date - DAY,
    );
    let mut world = World::new();
    world.set_time(date - DAY);
    world.provide("provider", date, 100 * ONE, 0).unwrap();
}
