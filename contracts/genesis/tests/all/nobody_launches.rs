//! The launch window and its expiry.

use mars_testing::Actor::{Minter, Owner, Stranger};
use mars_testing::{refused, Token};
use mars_types::genesis::{Cw20HookMsg, ExecuteMsg};
use mars_types::raise::Status;
use mars_types::RefusalCode;

use super::{fresh, fresh_terms, until_end, HOUR, MILLION};

#[test]
fn three_hours_after_the_end_all_deposits_are_refunded() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    let end = mars.genesis_event().end;
    let window = format!("{end} to {}", end + 3 * HOUR);
    mars.advance(end - 1 - mars.now());
    refused(mars.launch(Stranger), RefusalCode::Window, end - 1, window);
    until_end(&mut mars);
    mars.advance_fresh(3 * HOUR);
    let last = mars.snapshot();
    mars.launch(Stranger).unwrap();
    mars.restore(&last);
    mars.advance_fresh(1);
    refused(mars.launch(Stranger), RefusalCode::WrongStatus, "expired", "ended but not finalized");
    assert_eq!(mars.genesis_event().status, Status::Expired);
    assert_eq!(mars.claim_genesis(Minter, None).unwrap().refund.u128(), 10 * MILLION);
    mars.tell_genesis(Stranger, &ExecuteMsg::Recover {}).unwrap();
    mars.assert_invariants();
}

#[test]
fn a_raise_below_the_minimum_cannot_launch() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 2 * MILLION - 1).unwrap();
    until_end(&mut mars);
    refused(mars.launch(Stranger), RefusalCode::RaiseShort, 2 * MILLION - 1, 2 * MILLION);
}

#[test]
fn a_recovered_bonus_must_be_funded_again() {
    let mut mars = fresh("10");
    let bonus = fresh_terms(&mars, "10").bonus.u128();
    until_end(&mut mars);
    mars.advance_fresh(3 * HOUR + 1);
    mars.tell_genesis(Stranger, &ExecuteMsg::Recover {}).unwrap();
    mars.tell_genesis(Owner, &ExecuteMsg::Reschedule { start: mars.now() }).unwrap();
    let refusal = mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::BudgetShort, "{refusal}");
    let genesis = mars.genesis.clone();
    mars.send_xms(Owner, &genesis, bonus, &Cw20HookMsg::Fund {}).unwrap();
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut mars);
    mars.launch(Stranger).unwrap();
    mars.claim_genesis(Minter, None).unwrap();
    mars.assert_invariants();
}
