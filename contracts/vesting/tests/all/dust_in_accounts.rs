//! Attack: thousands of grants and harvests make an account too expensive to load. Merging them
//! prevents this.

use mars_testing::Actor::{Keeper, Minter, Owner};
use mars_testing::Mars;
use mars_types::vesting::GrantorRole;

use super::{linear, DAY, ONE};

#[test]
fn an_account_has_32_grants_and_59_harvests_at_most() {
    let mut mars = Mars::deploy();
    mars.add_grantor(Keeper, GrantorRole::Farm);
    for plan in 0..32 {
        mars.open_plan(Owner, &plan.to_string(), ONE, linear(&mars, 200)).unwrap();
        mars.advance(1);
    }
    for round in 0..70 {
        for plan in 0..32 {
            mars.assign(Owner, &plan.to_string(), &[(Minter.addr(), 1 + round)]).unwrap();
        }
        mars.harvest_to(Keeper, Minter, 61 + round).unwrap();
        mars.harvest_to(Keeper, Minter, 1).unwrap();
        mars.advance(3 * DAY);
    }
    let account = mars.vesting_account(Minter);
    assert_eq!((account.grants.len(), account.harvests.len()), (0, 58), "all plans have ended");
    assert_eq!(mars.held_record(&mars.vesting).lines.len(), 0);
    mars.assert_invariants();
}
