use cosmwasm_std::{Decimal, Uint128};
use mars_types::governance::Pace;
use marsd::tested::consensus::{Stakes, judge_bond, judge_deployer};

fn stakes(amounts: &[u128]) -> Stakes {
    Stakes::new(
        &amounts.iter().enumerate().map(|(at, amount)| (at.to_string(), Uint128::new(*amount))).collect(),
    )
}

#[test]
fn three_validators_must_hold_less_than_half() {
    assert_eq!(stakes(&[1; 7]).judge(Pace::Network).unwrap(), "5 of 7 validators can sign any block");
    assert!(stakes(&[1; 6]).judge(Pace::Network).unwrap_err().contains("5 of 6 validators"));
    assert!(stakes(&[1, 1, 1, 1, 1, 1, 1, 1, 1, 5]).judge(Pace::Network).is_err());
    assert!(stakes(&[]).judge(Pace::Network).is_err());
    assert!(stakes(&[1; 4]).judge(Pace::Test).is_ok());
}

#[test]
fn the_deployer_must_not_outweigh_the_stake() {
    let judge = |held, pace| judge_deployer(Uint128::new(held), Uint128::new(150), pace);
    assert!(judge(299, Pace::Network).is_ok());
    assert!(judge(300, Pace::Network).is_err());
    assert!(judge(300, Pace::Test).is_ok());
}

#[test]
fn twice_the_bond_must_reach_the_heavy_quorum_and_the_treasury() {
    let million = |whole: u128| Uint128::new(whole * 10u128.pow(12));
    let price = Some(Decimal::percent(25));
    let judge =
        |bonded, price, assets| judge_bond(million(bonded), million(100), price, Some(million(assets)));
    assert!(judge(150, price, 75).is_ok());
    assert!(judge(150, price, 76).unwrap_err().contains("worth 75,000,000 USD"));
    assert!(judge(50, price, 1).is_ok());
    assert!(judge(49, price, 1).unwrap_err().contains("heavy quorum of 100,000,000 XMS"));
    assert!(judge(150, None, 1).unwrap_err().contains("a price is missing"));
}
