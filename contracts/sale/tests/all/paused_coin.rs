//! The treasury pauses the coin that buyers pay with.

use mars_sale::state::{Config, CONFIG};
use mars_testing::Actor::{Guardian, Minter, Owner, Stranger};
use mars_testing::{refused, Mars, Token};
use mars_types::sale::{ConfigResponse, ExecuteMsg, QueryMsg};
use mars_types::treasury::{self, SwitchUnchecked};
use mars_types::RefusalCode;

use super::{open, until_end, DAY, ONE};

fn usdc(mars: &Mars) -> SwitchUnchecked {
    SwitchUnchecked::Asset(mars.unchecked(Token::Usdc))
}

/// The sale has just ended, with one buyer.
fn ended_during_a_pause() -> Mars {
    let mut mars = open();
    mars.buy(Minter, 5_000 * ONE).unwrap();
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::Pause { switch: usdc(&mars) }).unwrap();
    until_end(&mut mars);
    mars
}

#[track_caller]
fn assert_strangers_cannot_cancel(mars: &mut Mars) {
    assert_eq!(mars.tell_sale(Stranger, &ExecuteMsg::Cancel {}).unwrap_err().code, RefusalCode::Unauthorized);
}

#[test]
fn the_sale_waits_and_anyone_can_cancel_it_after_three_days() {
    let mut mars = ended_during_a_pause();
    mars.advance(3 * DAY - 1);
    refused(mars.finish_sale(Stranger), RefusalCode::Paused, "native:uusdc", "owner");
    assert_strangers_cannot_cancel(&mut mars);
    mars.advance(1);
    mars.tell_sale(Stranger, &ExecuteMsg::Cancel {}).unwrap();
    assert_eq!(mars.claim_sale(Minter, None).unwrap().refund.u128(), 5_000 * ONE);
    mars.assert_invariants();
}

#[test]
fn the_guardian_can_cancel_it_at_once() {
    let mut mars = ended_during_a_pause();
    mars.tell_sale(Guardian, &ExecuteMsg::Cancel {}).unwrap();
    assert_eq!(mars.claim_sale(Minter, None).unwrap().refund.u128(), 5_000 * ONE);
}

#[test]
fn after_a_false_alarm_it_can_only_be_finished() {
    let mut mars = ended_during_a_pause();
    mars.advance(3 * DAY);
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::Unpause { switch: usdc(&mars) }).unwrap();
    assert_strangers_cannot_cancel(&mut mars);
    assert_eq!(mars.finish_sale(Stranger).unwrap().accepted.u128(), 5_000 * ONE);
    mars.assert_invariants();
}

#[test]
fn a_sale_from_before_the_rule_keeps_its_terms() {
    let mut mars = ended_during_a_pause();
    let treasury = |mars: &Mars| mars.ask_sale::<ConfigResponse>(&QueryMsg::Config {}).treasury;
    assert_eq!(treasury(&mars), Some(mars.treasury.clone()));
    let sale = mars.sale.clone();
    let config = CONFIG.load(&*mars.app.contract_storage(&sale)).unwrap();
    CONFIG.save(&mut *mars.app.contract_storage_mut(&sale), &Config { treasury: None, ..config }).unwrap();
    mars.advance(3 * DAY);
    assert_eq!(treasury(&mars), None);
    assert_strangers_cannot_cancel(&mut mars);
    assert_eq!(mars.finish_sale(Stranger).unwrap().accepted.u128(), 5_000 * ONE);
}
