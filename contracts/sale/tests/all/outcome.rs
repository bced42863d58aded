//! The amount sold and the split of unsold XMS.

use mars_sale::finish::outcome;
use mars_sale::state::Config;
use mars_testing::Actor::{Minter, Stranger, Trader};
use mars_testing::{refused, Mars};
use mars_types::sale::{Outcome, TermsUnchecked};
use mars_types::{AssetUnchecked, RefusalCode};

use super::{open, until_end, ONE};

const SUPPLY: u128 = 15_772_948 * ONE;

fn sold(paid: &[(mars_testing::Actor, u128)]) -> Outcome {
    let mut mars = open();
    for (who, amount) in paid {
        mars.buy(*who, *amount).unwrap();
    }
    until_end(&mut mars);
    let outcome = mars.finish_sale(Stranger).unwrap();
    mars.assert_invariants();
    outcome
}

fn parts(outcome: Outcome) -> [u128; 4] {
    let Outcome { accepted, sold, bonus, returned } = outcome;
    [accepted, sold, bonus, returned].map(|amount| amount.u128())
}

#[test]
fn cost_of_the_full_supply() {
    for (decimals, price) in [(6, 709_782_660_000), (18, 709_782_660_000_000_000_000_000)] {
        let terms = TermsUnchecked::preset(AssetUnchecked::native("uusdc"), decimals, 0);
        let mars = Mars::deploy();
        let config = Config {
            treasury: None,
            xms: mars.xms.clone(),
            vesting: mars.vesting.clone(),
            staking: mars.staking.clone(),
            decimals,
            supply: terms.supply,
            price: terms.price,
            account_cap: terms.account_cap,
            release: terms.release,
        };
        let all = outcome(&config, u128::MAX / 10u128.pow(12), terms.supply).unwrap();
        assert_eq!((all.accepted.u128(), all.sold.u128()), (price, SUPPLY), "{decimals} decimals");
    }
}

#[test]
fn the_cost_rounds_up_and_the_bonus_rounds_down() {
    let mut mars = Mars::deploy();
    for (paid, expected) in [
        // 1,000,001 uxms at 0.045 cost 45,000.045 uusdc.
        (50_000, [45_001, ONE + 1, 0, 0]),
        // 20,001 uxms are unsold. Buyers and stakers get half each, and the owner the odd unit.
        (44_100, [44_100, 980_000, 10_000, 1]),
    ] {
        mars.new_sale(TermsUnchecked { supply: (ONE + 1).into(), ..mars.sale_terms() }).unwrap();
        mars.buy(Minter, paid).unwrap();
        until_end(&mut mars);
        assert_eq!(parts(mars.finish_sale(Stranger).unwrap()), expected);
    }
}

#[test]
fn an_undersubscribed_sale() {
    assert_eq!(
        parts(sold(&[(Minter, 668_247_570_000)])),
        [668_247_570_000, 14_849_946 * ONE, 461_501 * ONE, 0]
    );
}

#[test]
fn an_oversubscribed_sale() {
    assert_eq!(
        parts(sold(&[(Minter, 995_000 * ONE), (Trader, 5_000 * ONE)])),
        [709_782_660_000, SUPPLY, 0, 0]
    );
}

#[test]
fn almost_no_demand() {
    assert_eq!(
        parts(sold(&[(Minter, 5_000 * ONE)])),
        [5_000 * ONE, 111_111_111_111, 11_111_111_111, 15_639_614_666_667]
    );
}

#[test]
fn no_demand() {
    assert_eq!(parts(sold(&[])), [0, 0, 0, SUPPLY]);
}

#[test]
fn a_sale_can_be_finished_only_once_after_it_ends() {
    let mut mars = open();
    let end = mars.sale_event().end;
    refused(mars.finish_sale(Stranger), RefusalCode::Window, mars.now(), format!("from {end}"));
    // The outcome does not depend on when the sale is finished.
    mars.advance(1_000 * super::DAY);
    mars.finish_sale(Stranger).unwrap();
    refused(mars.finish_sale(Stranger), RefusalCode::WrongStatus, "closed", "ended but not finalized");
}
