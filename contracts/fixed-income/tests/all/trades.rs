//! Note pricing.

use mars_fixed_income::market::{Market, Trade};
use mars_fixed_income::state::{Totals, HOLDERS};
use mars_testing::refused;
use mars_types::fixed_income::{QueryMsg, SellReceipt, Size};
use mars_types::{Refusal, RefusalCode, Simulation};

use super::world::{World, DAY, MATURITY, NOW, ONE};

fn sell(market: &mut Market, notes: u128) -> Result<(Trade, u128), Refusal> {
    let mut totals = Totals::default();
    let trade = market.sell(&mut totals, notes)?;
    Ok((trade, totals.reserve))
}

fn buy(market: &mut Market, notes: u128) -> Result<(Trade, u128), Refusal> {
    let mut totals = Totals::default();
    let trade = market.buy(&mut totals, notes)?;
    Ok((trade, totals.reserve))
}

/// Proceeds from selling `notes` at time `now`, in uusdm.
fn proceeds(now: u64, notes: u128) -> u128 {
    sell(&mut World::market(now), notes).unwrap().0.usdm
}

#[test]
fn selling_to_the_pool() {
    let (trade, reserve) = sell(&mut World::market(NOW), 1_000 * ONE).unwrap();
    assert_eq!((trade.usdm, trade.fee, reserve), (979_093_493, 995_548, 497_774));
    let mut market = World::market(NOW);
    let (trade, reserve) = sell(&mut market, 10_000 * ONE).unwrap();
    assert_eq!((trade.usdm, trade.fee, reserve), (9_773_458_903, 10_787_672, 5_393_836));
    assert_eq!((market.term.cash, market.term.notes), (50_221_147_261, 50_000 * ONE));
}

#[test]
fn the_smallest_sale() {
    for notes in [1, 2] {
        refused(sell(&mut World::market(NOW), notes), RefusalCode::TooSmall, notes, "more");
    }
    assert_eq!(proceeds(NOW, 3), 1);
}

#[test]
fn the_largest_sale() {
    assert_eq!(proceeds(NOW, 55_000 * ONE), 53_273_433_218);
    let more = 55_000 * ONE + 1;
    refused(sell(&mut World::market(NOW), more), RefusalCode::LiquidityShort, more, 55_000 * ONE);
}

#[test]
fn buying_from_the_pool() {
    let (trade, reserve) = buy(&mut World::market(NOW), 1_000 * ONE).unwrap();
    assert_eq!((trade.usdm, trade.fee, reserve), (981_435_960, 977_055, 488_527));
    let (trade, reserve) = buy(&mut World::market(NOW), 40_000 * ONE).unwrap();
    assert_eq!((trade.usdm, trade.fee, reserve), (39_531_506_851, 24_657_535, 12_328_767));
    let more = 40_000 * ONE + 1;
    refused(buy(&mut World::market(NOW), more), RefusalCode::LiquidityShort, more, 40_000 * ONE);
}

#[test]
fn round_trip() {
    let mut market = World::market(NOW);
    let (sold, _) = sell(&mut market, 10_000 * ONE).unwrap();
    let (bought, _) = buy(&mut market, 10_000 * ONE).unwrap();
    assert_eq!((sold.usdm, bought.usdm), (9_773_458_903, 9_795_383_147));
    assert_eq!(bought.usdm - sold.usdm, 21_924_244);
}

#[test]
fn the_discount_shrinks_toward_maturity() {
    assert_eq!(proceeds(MATURITY - DAY, 10_000 * ONE), 9_997_482_875);
    assert_eq!(proceeds(MATURITY - 180 * DAY, 10_000 * ONE), 9_546_917_807);
}

#[test]
fn trading_closes_on_bad_debt_and_near_maturity() {
    let mut world = World::with_market();
    world.set_loan("ada", &super::world::btc(), 10 * super::world::BTC, 60_000 * ONE);
    let lose = |world: &mut World, lost: u128| {
        world.change_term(|term| {
            term.lost += lost;
            term.debt -= lost;
        });
    };
    lose(&mut world, 100 * ONE);
    assert_eq!(world.sell("lender", MATURITY, 1_000 * ONE).unwrap().usdm.u128(), 979_093_493);
    lose(&mut world, 1);
    let (lost, limit) = (100 * ONE + 1, format!("0.1% of {}", 100_000 * ONE));
    refused(world.sell("lender", MATURITY, 1_000 * ONE), RefusalCode::BadDebt, lost, &limit);
    refused(world.lend("lender", MATURITY, ONE), RefusalCode::BadDebt, lost, &limit);
    refused(world.provide("lender", MATURITY, ONE, 0), RefusalCode::BadDebt, lost, &limit);

    let mut world = World::with_market();
    world.set_time(MATURITY - DAY);
    world.lend("lender", MATURITY, 10_000 * ONE).unwrap();
    world.set_time(MATURITY - DAY + 1);
    refused(
        world.sell("lender", MATURITY, 10_000 * ONE),
        RefusalCode::DateClosed,
        MATURITY - DAY + 1,
        MATURITY - DAY,
    );
}

#[test]
fn annualized_cost_and_yield() {
    let mut world = World::with_market();
    assert_eq!(world.lend("lender", MATURITY, 10_000 * ONE).unwrap().yearly.u128(), 700);
    let mut world = World::with_market();
    world.set_loan("ada", &super::world::btc(), super::world::BTC, 10_000 * ONE);
    let receipt = world.sell("lender", MATURITY, 10_000 * ONE).unwrap();
    assert_eq!((receipt.usdm.u128(), receipt.yearly.u128()), (9_773_458_903, 940));
    world.assert_invariants();
}

/// A size in USDM resolves to the maximum notes it can buy, or the minimum notes that raise it.
#[test]
fn notes_for_an_amount_of_usdm() {
    let mut world = World::with_market();
    world.set_loan("ada", &super::world::btc(), super::world::BTC, 20_000 * ONE);
    let cost = |notes| buy(&mut World::market(NOW), notes).unwrap().0.usdm;
    for usdm in [ONE, 9_830_171_234, 123_456_789] {
        let size = Size::Usdm(usdm.into());
        let lent: Simulation<mars_types::fixed_income::LendReceipt> =
            world.query(&QueryMsg::SimulateLend { date: MATURITY, size });
        let notes = lent.result().unwrap().notes.u128();
        assert!(cost(notes) <= usdm && cost(notes + 1) > usdm, "{notes} for {usdm}");
        let address = world.account("lender").into_string();
        let sold: Simulation<SellReceipt> =
            world.query(&QueryMsg::SimulateSell { date: MATURITY, address, size });
        let notes = sold.result().unwrap().notes.u128();
        assert!(proceeds(NOW, notes) >= usdm && proceeds(NOW, notes - 1) < usdm, "{notes} yield {usdm}");
    }
    let size = Size::Usdm((60_000 * ONE).into());
    let address = world.account("lender").into_string();
    let sold: Simulation<SellReceipt> =
        world.query(&QueryMsg::SimulateSell { date: MATURITY, address, size });
    assert!(sold.result().is_err());
}

#[test]
fn lending_refunds_change() {
    use mars_types::fixed_income::Cw20HookMsg;
    let mut world = World::with_market();
    let hook =
        Cw20HookMsg::Lend { date: MATURITY, notes: (1_000 * ONE).into(), deadline: NOW, recipient: None };
    refused(world.send("ada", 981_435_959, &hook), RefusalCode::MaxIn, 981_435_960, 981_435_959);
    world.send("ada", 981_435_970, &hook).unwrap();
    assert_eq!((world.usdm_of("ada"), world.holder("ada", MATURITY).notes.u128()), (10, 1_000 * ONE));
    world.assert_invariants();
}

#[test]
fn sold_notes_leave_the_account_and_an_empty_account_is_deleted() {
    let mut world = World::with_market();
    world.lend("ada", MATURITY, 1_000 * ONE).unwrap();
    world.sell("ada", MATURITY, 300 * ONE).unwrap();
    refused(world.sell("ada", MATURITY, 701 * ONE), RefusalCode::Balance, 701 * ONE, 700 * ONE);
    world.sell("ada", MATURITY, 700 * ONE).unwrap();
    let ada = world.account("ada");
    world.store(|storage| assert!(!HOLDERS.has(storage, (MATURITY, &ada))));
}
