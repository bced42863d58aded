//! Attack: sandwich a borrower by selling notes first and buying them back afterward.

use mars_fixed_income::state::Totals;
use mars_testing::refused;
use mars_types::fixed_income::ExecuteMsg;
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, MATURITY, NOW, ONE};

#[test]
fn sandwiching_a_loan_of_five_percent_of_the_pool_is_unprofitable() {
    for size in [ONE, 100 * ONE, 1_000 * ONE, 10_000 * ONE, 40_000 * ONE] {
        let (mut market, mut totals) = (World::market(NOW), Totals::default());
        let sold = market.sell(&mut totals, size).unwrap().usdm;
        market.sell(&mut totals, 5_000 * ONE).unwrap();
        let bought = market.buy(&mut totals, size).unwrap().usdm;
        assert!(bought >= sold, "{size} notes sold for {sold} and bought for {bought}");
    }
}

/// On larger loans, the borrower's slippage limit bounds the loss.
#[test]
fn borrowing_enforces_the_slippage_limit() {
    let mut world = World::with_market();
    world.set_loan("attacker", &btc(), 10 * BTC, 10_000 * ONE);
    world.give("ada", &btc(), BTC);
    world.sell("lender", MATURITY, 10_000 * ONE).unwrap();
    let msg = ExecuteMsg::Borrow {
        date: MATURITY,
        asset: btc().into(),
        notes: (10_000 * ONE).into(),
        min_out: 9_771_193_492u128.into(),
        deadline: NOW,
        recipient: None,
    };
    let refusal = world.execute_with("ada", &msg, &[cosmwasm_std::Coin::new(BTC, "sats")]);
    let out = refusal.as_ref().unwrap_err().value.clone();
    refused(refusal, RefusalCode::MinOut, out, 9_771_193_492u128);
}
