//! Attack: voting with borrowed XMS that is locked for one block. Only authorized grantors can
//! lock XMS, and for at least a week.

use mars_testing::Actor::{Attacker, Owner};
use mars_testing::{refused, Mars};
use mars_types::vesting::{Cw20HookMsg, GrantorRole, Schedule, Start};
use mars_types::RefusalCode;

use super::{linear, DAY, MILLION};

#[test]
fn nobody_locks_xms_for_themselves() {
    let mut mars = Mars::deploy();
    let lock = mars.open_plan(Attacker, "mine", 50 * MILLION, linear(&mars, 7));
    refused(lock, RefusalCode::Unauthorized, Attacker.addr(), "plans or genesis");
    mars.add_grantor(Attacker, GrantorRole::Farm);
    let lock = mars.open_plan(Attacker, "mine", 50 * MILLION, linear(&mars, 7));
    refused(lock, RefusalCode::Unauthorized, Attacker.addr(), "plans or genesis");
    assert_eq!(mars.vesting_total_at(mars.height()), 0);
}

#[test]
fn not_even_a_grantor_for_less_than_a_week() {
    let mut mars = Mars::deploy();
    let week = 7 * DAY;
    let short = Schedule { start: Start::At(mars.now()), period: 1, count: week - 1 };
    let refusal = mars.open_plan(Owner, "short", MILLION, short).unwrap_err();
    assert_eq!((refusal.code, refusal.value), (RefusalCode::InvalidInput, (week - 1).to_string()));
}

#[test]
fn nor_through_a_schedule_that_has_ended() {
    let mut mars = Mars::deploy();
    let (week, vesting) = (linear(&mars, 7), mars.vesting.clone());
    mars.open_plan(Owner, "old", 1, week).unwrap();
    mars.advance(7 * DAY);
    let (now, fund) = (mars.now(), Cw20HookMsg::Fund { name: "old".into() });
    for attempt in
        [mars.send_xms(Owner, &vesting, MILLION, &fund), mars.open_plan(Owner, "new", MILLION, week)]
    {
        refused(attempt, RefusalCode::InvalidInput, now, format!("after {now}"));
    }
}
