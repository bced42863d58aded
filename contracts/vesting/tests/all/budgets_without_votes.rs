//! Attack: the DAO, its budgets or this contract vote with unassigned XMS.

use mars_testing::Actor::{Minter, Owner};
use mars_testing::{refused, Mars};
use mars_types::RefusalCode;

use super::{linear, MILLION};

#[test]
fn unassigned_xms_has_no_votes_and_the_owner_gets_no_grants() {
    let mut mars = Mars::deploy();
    mars.open_plan(Owner, "dao", 150 * MILLION, linear(&mars, 360)).unwrap();
    assert_eq!(mars.vesting_total_at(mars.height()), 0);
    assert_eq!(mars.non_circulating(&mars.vesting), 150 * MILLION);
    for account in [Owner.addr(), mars.vesting.clone()] {
        let limit = "any address except the owner and this contract";
        let granted = mars.assign(Owner, "dao", &[(Minter.addr(), 1), (account.clone(), 1)]);
        refused(granted, RefusalCode::InvalidInput, account, limit);
    }
    assert_eq!(mars.vesting_total_at(mars.height()), 0, "none of the list was granted");
}
