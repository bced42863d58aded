//! Attack: without any money, move the redemption reserve into the XMS pool step by step, until nothing is
//! left for redemptions.

use mars_testing::Actor::{Attacker, Keeper, Minter, Owner};
use mars_testing::Token::Usdc;
use mars_testing::{refused, Mars, XMS_USDC};
use mars_types::treasury::{ExecuteMsg, PositionKind};
use mars_types::RefusalCode;

use super::{ONE, THOUSAND};

/// 900,000 USDM, and this much XMS at $0.25 in the reserve.
fn with_reserve(xms: u128) -> Mars {
    let mut mars = Mars::builder().reserve(xms).build();
    mars.open_pools();
    mars.mint(Minter, Usdc, 400 * THOUSAND).unwrap();
    mars.fund_surplus(Owner, Usdc, 250 * ONE + 1).unwrap();
    mars.advance_fresh(1_800);
    mars.register_position(XMS_USDC, PositionKind::Xms).unwrap();
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    mars
}

#[test]
fn allocations_must_leave_as_much_in_the_reserve_as_withdrawals() {
    // $450,000 must stay.
    let mut mars = with_reserve(1_801 * THOUSAND);
    let withdraw =
        |xms: u128| ExecuteMsg::WithdrawReserve { amount: xms.into(), recipient: Owner.addr().into_string() };
    let (worth, least) = (450 * THOUSAND - 1, 450 * THOUSAND);
    refused(mars.tell_treasury(Owner, &withdraw(THOUSAND + 1)), RefusalCode::ReserveLocked, worth, least);
    // One USDC is paired with four XMS.
    refused(mars.allocate(Attacker, XMS_USDC, 250 * ONE + 1), RefusalCode::ReserveLocked, worth, least);
    mars.allocate(Attacker, XMS_USDC, 250 * ONE).unwrap();
    assert_eq!(mars.solvency().reserve.u128(), 1_800 * THOUSAND);
    mars.redeem(Minter, 1_000 * ONE).unwrap();
}
