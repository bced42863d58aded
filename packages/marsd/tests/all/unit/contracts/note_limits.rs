use cosmwasm_std::{Decimal, Uint128};
use marsd::tested::note_limits::{Side, Trade, YEAR};
use marsd::tested::percent::SLIPPAGE;
use marsd::tested::{LossArgs, PoolLimits, PriceArgs};

#[test]
fn impact_is_measured_against_the_rate_of_a_small_trade() {
    // At 10% a year, 1,000 notes are worth 950 USDM half a year before their date.
    let impact = |side, notes: u128, usdm: u128| {
        let trade = Trade { date: YEAR, side, notes: notes.into(), usdm: usdm.into() };
        trade.impact(Uint128::new(1_000), Uint128::new(1_000), YEAR / 2).unwrap()
    };
    assert_eq!(impact(Side::Sell, 1_000, 930), Decimal::percent(2));
    assert_eq!(impact(Side::Buy, 1_000, 960), Decimal::from_ratio(9u8, 960u16));
    assert_eq!(impact(Side::Buy, 2_000, 1_950), Decimal::zero());
}

#[test]
fn the_margin_is_a_hundredth_of_the_interest_or_the_slippage() {
    let margin = |slippage, usdm: u128| {
        let price = PriceArgs { loss: LossArgs { max_loss: None }, max_impact: None };
        let limits = PoolLimits { slippage, price };
        limits.margin(Uint128::new(20_000_000), usdm.into()).u128()
    };
    assert_eq!(margin(None, 19_300_000), 7_000);
    assert_eq!(margin(None, 20_100_000), 0);
    assert_eq!(margin(Some(SLIPPAGE), 19_300_000), 96_500);
}
