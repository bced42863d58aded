//! Attacks: reschedule the event while it holds deposits, or lock others out once insiders have
//! deposited.

use mars_testing::Actor::{Guardian, Minter, Owner, Trader};
use mars_testing::{refused, Token};
use mars_types::genesis::ExecuteMsg;
use mars_types::RefusalCode;

use super::{fresh, DAY, ONE};

#[test]
fn the_start_moves_only_before_the_first_deposit() {
    let mut mars = fresh("10");
    let start = mars.now() + 5 * DAY;
    let later = ExecuteMsg::Reschedule { start };
    refused(mars.tell_genesis(Minter, &later), RefusalCode::Unauthorized, Minter.addr(), "owner");
    mars.tell_genesis(Owner, &later).unwrap();
    assert_eq!(mars.genesis_event().end, start + 3 * DAY);
    mars.advance(5 * DAY);
    mars.deposit_genesis(Minter, Token::Usdc, ONE).unwrap();
    let again = ExecuteMsg::Reschedule { start: mars.now() + DAY };
    refused(mars.tell_genesis(Owner, &again), RefusalCode::InvalidInput, ONE, "none");
}

/// There is no pause. Stopping the event refunds all deposits.
#[test]
fn a_cancellation_treats_all_alike() {
    let mut mars = fresh("10");
    for who in [Minter, Trader] {
        mars.deposit_genesis(who, Token::Usdc, 5 * ONE).unwrap();
    }
    refused(
        mars.tell_genesis(Minter, &ExecuteMsg::Cancel {}),
        RefusalCode::Unauthorized,
        Minter.addr(),
        "owner or guardian",
    );
    mars.tell_genesis(Guardian, &ExecuteMsg::Cancel {}).unwrap();
    refused(mars.deposit_genesis(Minter, Token::Usdc, 1), RefusalCode::WrongStatus, "cancelled", "open");
    for who in [Minter, Trader] {
        assert_eq!(mars.claim_genesis(who, None).unwrap().refund.u128(), 5 * ONE);
    }
    let before = mars.xms_of(Owner);
    mars.tell_genesis(Trader, &ExecuteMsg::Recover {}).unwrap();
    assert_eq!(mars.xms_of(Owner) - before, 50_000_000 * ONE);
    refused(mars.tell_genesis(Trader, &ExecuteMsg::Recover {}), RefusalCode::TooSmall, 0, "more");
    mars.assert_invariants();
}
