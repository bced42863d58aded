//! A launch with an existing XMS market, where the supply cap limits the fill.

use mars_testing::Actor::{Minter, Stranger, Trader};
use mars_testing::{refused, Mars, Token};
use mars_types::genesis::TermsBase;
use mars_types::launch::LaunchMode;
use mars_types::RefusalCode;

use super::{let_circulate, until_end, HOUR, MILLION, ONE};

/// XMS at $0.25 supports a tenth of `circulating`, users own 4.7 M USDM, and 5 M USDC are deposited.
fn raised(circulating: u128) -> Mars {
    let mut mars = Mars::builder()
        .params(|params| {
            params.ceiling.floor = (10 * MILLION).into();
            params.mint_limit.floor = (10 * MILLION).into();
        })
        .build();
    mars.mint(Trader, Token::Usdc, 4_700_000 * ONE).unwrap();
    let terms = mars.genesis_terms(LaunchMode::ExistingMarket {});
    mars.new_genesis(TermsBase { minimum: (100_000 * ONE).into(), ..terms }).unwrap();
    let_circulate(&mut mars, circulating);
    mars.deposit_genesis(Minter, Token::Usdc, 5 * MILLION).unwrap();
    until_end(&mut mars);
    mars
}

#[test]
fn a_tenth_is_taken_and_a_tenth_of_the_bonus_given() {
    let mut mars = raised(52 * MILLION);
    // During the first two hours, only a full fill is accepted.
    refused(mars.launch(Stranger), RefusalCode::LaunchTerms, 500_000 * ONE, 5 * MILLION);
    mars.advance_fresh(2 * HOUR);
    let receipt = mars.launch(Stranger).unwrap();
    assert_eq!((receipt.accepted.u128(), receipt.usdm.u128()), (500_000 * ONE, 500_000 * ONE));
    assert_eq!(receipt.open_price, None);
    assert_eq!(mars.genesis_event().launched.unwrap().bonus.u128(), 5 * MILLION);
    let claim = mars.claim_genesis(Minter, None).unwrap();
    assert_eq!((claim.refund.u128(), claim.usdm.u128()), (4_500_000 * ONE, 500_000 * ONE));
    assert_eq!((claim.bonus.u128(), claim.vesting.u128()), (0, 5 * MILLION));
    // The unallocated bonus returns to the owner.
    assert_eq!(mars.non_circulating(&mars.genesis), 45 * MILLION);
    let before = mars.xms_of(mars_testing::Actor::Owner);
    mars.tell_genesis(Stranger, &mars_types::genesis::ExecuteMsg::Recover {}).unwrap();
    assert_eq!(mars.xms_of(mars_testing::Actor::Owner) - before, 45 * MILLION);
    mars.assert_invariants();
}

#[test]
fn without_room_it_is_refused() {
    let mut mars = raised(40 * MILLION);
    mars.advance_fresh(2 * HOUR);
    refused(mars.launch(Stranger), RefusalCode::RaiseShort, 0, 100_000 * ONE);
    mars.advance(71 * HOUR);
    assert_eq!(mars.claim_genesis(Minter, None).unwrap().refund.u128(), 5 * MILLION);
    mars.assert_invariants();
}
