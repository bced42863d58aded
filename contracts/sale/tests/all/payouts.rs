//! Payouts to stakers and to the owner.

use mars_testing::Actor::{Attacker, Guardian, Minter, Owner, Stranger, Trader};
use mars_testing::{refused, Mars, Token, EMISSION};
use mars_types::sale::ExecuteMsg;
use mars_types::staking::{self, Emission};
use mars_types::RefusalCode;

use super::{open, until_end, DAY, ONE};

fn plan(mars: &mut Mars, total: u128) {
    let emission = Some(Emission { total: total.into(), duration: 180 * DAY });
    mars.tell_staking(Owner, &staking::ExecuteMsg::PlanEmission { emission }).unwrap();
}

#[test]
fn the_stakers_half_is_the_planned_emission() {
    let mut mars = open();
    mars.buy(Minter, 668_247_570_000).unwrap();
    let early = mars.tell_sale(Stranger, &ExecuteMsg::FundStakers {});
    refused(early, RefusalCode::WrongStatus, "open", "finished");
    until_end(&mut mars);
    mars.finish_sale(Stranger).unwrap();
    let total = 461_501 * ONE;
    plan(&mut mars, total - 1);
    let fund = ExecuteMsg::FundStakers {};
    refused(mars.tell_sale(Stranger, &fund), RefusalCode::BudgetShort, total - 1, total);
    plan(&mut mars, total);
    assert_eq!(total, EMISSION.total.u128(), "the planned emission");
    mars.stake(Trader, ONE).unwrap();
    mars.tell_sale(Stranger, &fund).unwrap();
    mars.advance(DAY);
    assert_eq!(mars.owed(Trader), 2_563_894_444);
    mars.advance(179 * DAY);
    assert_eq!(mars.owed(Trader), total);
    refused(mars.tell_sale(Stranger, &fund), RefusalCode::TooSmall, 0, "more");
    assert_eq!(mars.non_circulating(&mars.sale), 0);
    mars.assert_invariants();
}

#[test]
fn anyone_can_send_proceeds_and_unsold_xms_to_the_owner() {
    let mut mars = open();
    mars.buy(Minter, 5_000 * ONE).unwrap();
    for early in [ExecuteMsg::Collect {}, ExecuteMsg::Recover {}] {
        refused(mars.tell_sale(Attacker, &early), RefusalCode::WrongStatus, "open", "finished");
    }
    until_end(&mut mars);
    mars.finish_sale(Stranger).unwrap();
    let before = (mars.balance(Owner, Token::Usdc), mars.xms_of(Owner));
    mars.tell_sale(Attacker, &ExecuteMsg::Collect {}).unwrap();
    mars.tell_sale(Attacker, &ExecuteMsg::Recover {}).unwrap();
    let after = (mars.balance(Owner, Token::Usdc), mars.xms_of(Owner));
    assert_eq!((after.0 - before.0, after.1 - before.1), (5_000 * ONE, 15_639_614_666_667));
    for again in [ExecuteMsg::Collect {}, ExecuteMsg::Recover {}] {
        refused(mars.tell_sale(Attacker, &again), RefusalCode::TooSmall, 0, "more");
    }
    // The stakers' share stays in the contract.
    assert_eq!(mars.non_circulating(&mars.sale), 11_111_111_111);
    mars.assert_invariants();
}

#[test]
fn after_a_cancellation_everything_is_refunded() {
    let mut mars = open();
    mars.buy(Minter, 5_000 * ONE).unwrap();
    mars.tell_sale(Guardian, &ExecuteMsg::Cancel {}).unwrap();
    refused(mars.buy(Minter, ONE), RefusalCode::WrongStatus, "cancelled", "open");
    refused(mars.finish_sale(Stranger), RefusalCode::WrongStatus, "cancelled", "ended but not finalized");
    assert_eq!(mars.claim_sale(Minter, None).unwrap().refund.u128(), 5_000 * ONE);
    let before = mars.xms_of(Owner);
    mars.tell_sale(Attacker, &ExecuteMsg::Recover {}).unwrap();
    assert_eq!(mars.xms_of(Owner) - before, 15_772_948 * ONE);
    refused(
        mars.tell_sale(Attacker, &ExecuteMsg::Collect {}),
        RefusalCode::WrongStatus,
        "cancelled",
        "finished",
    );
    mars.assert_invariants();
}
