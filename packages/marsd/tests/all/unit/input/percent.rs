use cosmwasm_std::{Decimal, Uint128};
use marsd::tested::percent::{MAX_SLIPPAGE, Percent, SLIPPAGE, slippage};

#[test]
fn percentages_are_parsed_and_applied() {
    for (text, percent) in [
        ("0.5", SLIPPAGE),
        ("0.5%", SLIPPAGE),
        ("5 %", Percent(Decimal::percent(5))),
        ("1.00", Percent(Decimal::percent(1))),
    ] {
        assert_eq!(text.parse(), Ok(percent), "{text}");
    }
    assert_eq!("100".parse::<Percent>().unwrap().below(Uint128::new(7)), Uint128::zero());
    for wrong in ["", "%", "-1", "101", "half", "1,5", "5bp"] {
        assert!(wrong.parse::<Percent>().is_err(), "{wrong}");
    }
    let thousand = Uint128::new(1_000);
    assert_eq!((SLIPPAGE.below(thousand).u128(), SLIPPAGE.above(thousand).u128()), (995, 1_005));
    assert_eq!(SLIPPAGE.to_string(), "0.5");
}

#[test]
fn slippage_above_the_maximum_is_rejected() {
    assert_eq!(slippage("20"), Ok(MAX_SLIPPAGE));
    assert!(slippage("50").unwrap_err().contains("set an amount"));
}
