//! Attack: push utilization to the maximum a day before maturity and unwind, or split a large sale into
//! small ones.

use mars_fixed_income::state::Totals;

use super::world::{World, DAY, MATURITY, NOW, ONE};

#[test]
fn a_round_trip_to_max_utilization_loses_money() {
    let (mut market, mut totals) = (World::market(MATURITY - DAY), Totals::default());
    let room = market.room().unwrap();
    let sold = market.sell(&mut totals, room).unwrap().usdm;
    let bought = market.buy(&mut totals, room).unwrap().usdm;
    assert!(bought > sold, "{sold} for notes that cost {bought}");
}

#[test]
fn splitting_a_sale_gains_almost_nothing() {
    let whole = World::market(NOW).sell(&mut Totals::default(), 10_000 * ONE).unwrap().usdm;
    let mut market = World::market(NOW);
    let cut: u128 = (0..1_000).map(|_| market.sell(&mut Totals::default(), 10 * ONE).unwrap().usdm).sum();
    let gain = cut.saturating_sub(whole) * 100_000 / whole;
    assert!(gain <= 2, "{gain} hundred-thousandths");
}
