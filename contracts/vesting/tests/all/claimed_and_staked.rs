//! Attack: XMS that is claimed and staked in one block would vote twice, if either source
//! reported a stale balance.

use mars_testing::Actor::{Attacker, Owner};
use mars_testing::{message, Mars};
use mars_types::governance;
use mars_types::vesting::ExecuteMsg;
use mars_types::voting::VotingPowerResponse;

use super::{grant, linear, DAY, MILLION};

#[test]
fn xms_is_in_one_source_after_every_block() {
    let mut mars = Mars::deploy();
    let add = vec![mars.vesting.to_string()];
    let dao = mars.governance.clone();
    mars.stake(Owner, 200 * MILLION).unwrap();
    mars.advance(5);
    let sources = governance::ExecuteMsg::UpdateSources { add, remove: vec![] };
    mars.transact(&dao, vec![message(&dao, &sources, vec![])]).unwrap();
    let schedule = linear(&mars, 10);
    grant(&mut mars, Attacker, 10 * MILLION, schedule);
    mars.advance(10 * DAY);
    let before = mars.height() - 1;
    let claimed = mars.claim_vested(Attacker).unwrap();
    mars.stake(Attacker, claimed).unwrap();
    let block = mars.height();
    mars.advance(5);
    let power = |height| {
        let address = Attacker.addr().into_string();
        let question = governance::QueryMsg::Power { address, height: Some(height) };
        mars.ask_governance::<VotingPowerResponse>(&question).power.u128()
    };
    assert_eq!([before, block, block + 1].map(power), [10 * MILLION; 3]);
    let sum = |height| mars.vesting_power_at(Attacker, height) + mars.power_at(Attacker, height);
    assert_eq!([before, block].map(sum), [10 * MILLION; 2]);
    // Transferring and delegating in one block creates no votes either.
    mars.tell_vesting(Attacker, &ExecuteMsg::Delegate { to: Some(Owner.addr().into_string()) }).unwrap();
    mars.assert_invariants();
}
