//! Attack 4: sell before a borrower does, and buy back afterwards.

use mars_fixed_income::state::Books;
use mars_sandbox::refused;
use mars_types::fixed_income::ExecuteMsg;
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, DATE, NOW, ONE};

#[test]
fn a_borrower_of_a_twentieth_of_the_pool_is_no_prey() {
    for size in [ONE, 100 * ONE, 1_000 * ONE, 10_000 * ONE, 40_000 * ONE] {
        let (mut market, mut books) = (World::market(NOW), Books::default());
        let sold = market.sell(&mut books, size).unwrap().usdm;
        market.sell(&mut books, 5_000 * ONE).unwrap();
        let bought = market.buy(&mut books, size).unwrap().usdm;
        assert!(bought >= sold, "{size} notes sold for {sold} and bought for {bought}");
    }
}

/// Above that it takes no more than the borrower tolerates.
#[test]
fn a_borrower_sets_a_minimum() {
    let mut world = World::state_a();
    world.set_loan("attacker", &btc(), 10 * BTC, 10_000 * ONE);
    world.give("ada", &btc(), BTC);
    world.sell("lender", DATE, 10_000 * ONE).unwrap();
    let msg = ExecuteMsg::Borrow {
        date: DATE,
        asset: btc().into(),
        notes: (10_000 * ONE).into(),
        min_out: 9_771_193_492u128.into(),
        deadline: NOW,
        recipient: None,
    };
    let (ada, contract) = (world.account("ada"), world.contract.clone());
    let refusal = world.chain.execute(&ada, &contract, &msg, &[cosmwasm_std::Coin::new(BTC, "sats")]);
    let out = refusal.as_ref().unwrap_err().value.clone();
    refused(refusal, RefusalCode::MinOut, out, 9_771_193_492u128);
}
