//! A launch that creates the XMS market.

use mars_testing::Actor::{Minter, Owner, Stranger, Trader};
use mars_testing::{refused, Mars, Token};
use mars_types::genesis::TermsBase;
use mars_types::launch::LaunchReceipt;
use mars_types::RefusalCode;

use super::{
    fresh, fresh_terms, fresh_with_surplus, let_circulate, reserve_pools, until_end, DAY, MILLION, ONE,
    USDM_USDC, XMS_USDC,
};

fn launched(mars: &mut Mars, deposits: u128) -> LaunchReceipt {
    mars.deposit_genesis(Minter, Token::Usdc, deposits).unwrap();
    until_end(mars);
    let receipt = mars.launch(Stranger).unwrap();
    mars.assert_invariants();
    receipt
}

#[test]
fn a_hundred_million() {
    let mut mars = fresh("10");
    let receipt = launched(&mut mars, 100 * MILLION);
    assert_eq!(receipt.accepted.u128(), 100 * MILLION);
    assert_eq!(receipt.usdm.u128(), 100 * MILLION);
    assert_eq!(receipt.open_price.unwrap().atomics().u128(), 6_521_739_130_434_782_608);
    assert_eq!((receipt.cap_user.u128(), receipt.ceiling.u128()), (119_999_999_999_999, 125 * MILLION));
    // The surplus opens the market.
    assert_eq!(mars.swap_pool(XMS_USDC).reserves[1].u128(), 10 * MILLION);
    // Minting waits for a price, and the ceiling stays.
    mars.next_epoch();
    let epoch = mars.epoch();
    assert_eq!((epoch.raw, epoch.ceiling.u128()), (None, 125 * MILLION));
    assert_eq!(mars.mint(Trader, Token::Usdc, 1_000 * ONE).unwrap_err().code, RefusalCode::NoPrice);
}

#[test]
fn the_price_limit_fills_a_part() {
    let mut mars = fresh("0.135");
    mars.set_price(Token::Usdc, "0.999");
    let receipt = launched(&mut mars, 500 * MILLION);
    assert_eq!((receipt.accepted.u128(), receipt.usdm.u128()), (2_072_072_072_072, 2_069_999_999_999));
    assert_eq!(receipt.open_price.unwrap().atomics().u128(), 134_999_999_999_934_782);
    let amounts =
        |pool: u32| mars.swap_pool(pool).reserves.iter().map(|amount| amount.u128()).collect::<Vec<_>>();
    assert_eq!(amounts(XMS_USDC), [74_000_000_000_035, 10 * MILLION]);
    assert_eq!(amounts(USDM_USDC), [269_099_999_999, 269_369_369_369]);
    let claim = mars.claim_genesis(Minter, None).unwrap();
    assert_eq!(claim.usdm.u128(), 2_069_999_999_999);
    assert_eq!(claim.refund.u128(), 500 * MILLION - 2_072_072_072_072);
    mars.assert_invariants();
}

#[test]
fn the_surplus_opens_the_market_and_supports_ten_times_as_much_usdm() {
    for (deposits, accepted) in [(3, 3), (5, 5), (20, 5)] {
        let mut mars = fresh_with_surplus("10", 500_000 * ONE);
        assert_eq!(launched(&mut mars, deposits * MILLION).accepted.u128(), accepted * MILLION);
        assert_eq!(mars.swap_pool(XMS_USDC).reserves[1].u128(), 500_000 * ONE, "of {deposits} M");
        assert_eq!(mars.solvency().coverage.unwrap().u128(), 10_000);
    }
}

#[test]
fn without_surplus_there_is_no_launch() {
    let mut mars = fresh_with_surplus("10", 0);
    mars.deposit_genesis(Minter, Token::Usdc, 3 * MILLION).unwrap();
    until_end(&mut mars);
    refused(mars.launch(Stranger), RefusalCode::LaunchTerms, 0, "a stablecoin sent with fund_surplus");
    mars.fund_surplus(Trader, Token::Usdc, 300_000 * ONE).unwrap();
    assert_eq!(mars.launch(Stranger).unwrap().usdm.u128(), 3 * MILLION);
}

#[test]
fn a_large_surplus_neither_stops_the_launch_nor_empties_the_reserve() {
    // XMS opens at $0.30, where the reserve is worth $30 M. It must keep enough to cover half of the USDM.
    let mut mars = fresh_with_surplus("10", 50 * MILLION);
    launched(&mut mars, 4_600_000 * ONE);
    assert_eq!(mars.reserves(XMS_USDC), [92_333_333_333_333, 27_700_000 * ONE]);
    assert_eq!(mars.solvency().reserve.u128(), 7_666_666_666_667);
}

#[test]
fn surplus_in_another_stablecoin_counts() {
    let mut mars = fresh_with_surplus("10", 0);
    mars.fund_surplus(Owner, Token::Busd, 5 * MILLION).unwrap();
    launched(&mut mars, 3 * MILLION);
    // All USDC left after seeding the USDM pool. The BUSD backs the USDM instead.
    assert_eq!(mars.reserves(XMS_USDC)[1], 2_610_000 * ONE);
    assert!(mars.solvency().coverage.unwrap().u128() > 10_000);
}

#[test]
fn usdm_that_exists_counts() {
    let mut mars = Mars::deploy();
    mars.mint(Trader, Token::Usdc, 400_000 * ONE).unwrap();
    mars.fund_surplus(Owner, Token::Usdc, MILLION).unwrap();
    mars.remove_price(Token::Xms);
    reserve_pools(&mut mars);
    let terms = TermsBase { minimum: (100_000 * ONE).into(), ..fresh_terms(&mars, "0.135") };
    mars.new_genesis(terms).unwrap();
    let_circulate(&mut mars, 46 * MILLION);
    let receipt = launched(&mut mars, 500 * MILLION);
    assert_eq!(receipt.accepted.u128(), 1_670_000 * ONE);
    assert_eq!(receipt.open_price.unwrap().to_string(), "0.135");
}

#[test]
fn the_launch_happens_once_and_requires_a_pool_and_a_reserve() {
    let mut mars = fresh("10");
    let receipt = launched(&mut mars, 10 * MILLION);
    assert_eq!(receipt.pools.len(), 2);
    let at = mars.now();
    refused(mars.launch(Stranger), RefusalCode::WrongStatus, "closed", "ended but not finalized");
    // Another event cannot launch any more.
    mars.new_genesis(fresh_terms(&mars, "10")).unwrap();
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut mars);
    refused(
        mars.launch(Stranger),
        RefusalCode::WrongStatus,
        format!("launched at {at}"),
        "before the launch",
    );
    mars.advance(4 * DAY);
    assert_eq!(mars.claim_genesis(Minter, None).unwrap().refund.u128(), 10 * MILLION);

    let mut poor = Mars::builder().reserve(ONE).build();
    poor.fund_surplus(Owner, Token::Usdc, MILLION).unwrap();
    poor.remove_price(Token::Xms);
    reserve_pools(&mut poor);
    poor.new_genesis(fresh_terms(&poor, "10")).unwrap();
    let_circulate(&mut poor, 46 * MILLION);
    poor.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut poor);
    assert_eq!(poor.launch(Owner).unwrap_err().code, RefusalCode::ReserveShort);
}
