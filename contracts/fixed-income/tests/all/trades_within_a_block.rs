//! Attack: trade, deposit and withdraw in any order within one block. This is never profitable, even with
//! no fee.

use mars_fixed_income::market::Market;
use mars_fixed_income::state::Totals;
use mars_types::Bps;
use proptest::prelude::*;

use super::world::{World, DAY, MATURITY, ONE};

/// A trader with unlimited funds.
struct Trader {
    usdm: i128,
    notes: i128,
    units: u128,
}

#[derive(Clone, Copy, Debug)]
enum Step {
    Buy(u128),
    Sell(u128),
    Provide(u128),
    /// Fraction of the trader's shares, in thousandths.
    Withdraw(u128),
}

fn step() -> impl Strategy<Value = Step> {
    let amount = || prop_oneof![1..1_000u128, ONE..50_000 * ONE];
    prop_oneof![
        3 => amount().prop_map(Step::Buy),
        3 => amount().prop_map(Step::Sell),
        1 => amount().prop_map(Step::Provide),
        1 => (1..=1_000u128).prop_map(Step::Withdraw),
    ]
}

fn signed(amount: u128) -> i128 {
    i128::try_from(amount).unwrap()
}

/// Applies a step, leaving the state unchanged if the market rejects it.
fn run(market: &mut Market, trader: &mut Trader, step: Step) {
    let (mut candidate, mut totals) = (*market, Totals::default());
    match step {
        Step::Buy(notes) => {
            let Ok(trade) = candidate.buy(&mut totals, notes) else { return };
            trader.usdm -= signed(trade.usdm);
            trader.notes += signed(notes);
        }
        Step::Sell(notes) => {
            let Ok(trade) = candidate.sell(&mut totals, notes) else { return };
            trader.usdm += signed(trade.usdm);
            trader.notes -= signed(notes);
        }
        Step::Provide(usdm) => {
            let Ok((notes, units)) = candidate.provide(usdm) else { return };
            trader.usdm -= signed(usdm);
            trader.notes -= signed(notes);
            trader.units += units;
        }
        Step::Withdraw(thousandths) => {
            let units = trader.units * thousandths / 1_000;
            let (usdm, notes) = candidate.withdraw(units).unwrap();
            trader.usdm += signed(usdm);
            trader.notes += signed(notes);
            trader.units -= units;
        }
    }
    *market = candidate;
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 1_000, ..ProptestConfig::default() })]

    #[test]
    fn round_trips_are_never_profitable(
        steps in prop::collection::vec(step(), 1..100),
        fee in prop_oneof![Just(0u16), 100..2_000u16],
        days in 1..180u64,
    ) {
        let mut market = World::market(MATURITY - days * DAY);
        market.term.params.fee = Bps(fee);
        let mut trader = Trader { usdm: 0, notes: 0, units: 0 };
        for step in steps {
            run(&mut market, &mut trader, step);
        }
        run(&mut market, &mut trader, Step::Withdraw(1_000));
        let notes = trader.notes.unsigned_abs();
        let last = if trader.notes > 0 { Step::Sell(notes) } else { Step::Buy(notes) };
        run(&mut market, &mut trader, last);
        // A dust amount of notes may be unsellable.
        prop_assert!(trader.notes.abs() <= 3, "{} notes are left", trader.notes);
        prop_assert!(trader.usdm + trader.notes <= 0, "gained {}", trader.usdm + trader.notes);
    }
}
