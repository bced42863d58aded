//! An exit pays a share of every asset, whatever its feeders do.

use mars_testing::Actor::{Guardian, Minter, Owner};
use mars_testing::Mars;
use mars_testing::Token::{Btc, Usdc};
use mars_types::{oracle, treasury};

use super::{ONE, THOUSAND};

/// Units of each asset that 100,000 USDM would be paid.
fn quote(mars: &Mars) -> Vec<u128> {
    let receipt = mars.simulate_basket(None, Some(100 * THOUSAND), mars.any_basket()).receipt.unwrap();
    receipt.paid.iter().map(|paid| paid.amount.u128()).collect()
}

/// 850,000 USDC and 2.5 BTC, worth $150,000.
fn with_btc() -> Mars {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 850 * THOUSAND).unwrap();
    mars.mint(Minter, Btc, 250_000_000).unwrap();
    mars
}

#[test]
fn one_feeder_cannot_lower_what_an_exit_pays() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 900 * THOUSAND).unwrap();
    mars.set_band(Usdc, ["1", "1", "1.02"]);
    assert_eq!(mars.claim_basket(Minter, 400 * THOUSAND).unwrap().paid[0].amount.u128(), 399_800 * ONE);
    // The margin of a volatile asset is as wide as a feeder can deviate.
    let mut mars = with_btc();
    let honest = quote(&mars);
    mars.set_band(Btc, ["60000", "60000", "61200"]);
    assert_eq!(quote(&mars), honest);
}

#[test]
fn an_asset_without_a_price_is_paid_at_its_last_known_one() {
    let mut mars = with_btc();
    // 99,950 of 1,003,000, which includes the margin.
    let share = [84_703_389_830, 24_912_761];
    assert_eq!(quote(&mars), share);
    let priced = mars.snapshot();
    mars.tell_oracle(Guardian, &oracle::ExecuteMsg::Pause { asset: mars.unchecked(Btc) }).unwrap();
    assert_eq!(quote(&mars), share);
    mars.restore(&priced);
    mars.silence(Btc);
    mars.advance_fresh(3_600);
    assert!(mars.price(Btc).is_err());
    assert_eq!(quote(&mars), share);
    mars.claim_basket(Minter, 100 * THOUSAND).unwrap();
    mars.restore(&priced);
    mars.advance(3_600);
    // Recovery has neither fee nor margin.
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::DeclareRecovery {}).unwrap();
    assert_eq!(quote(&mars), [85 * THOUSAND, 25_000_000]);
}
