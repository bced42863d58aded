//! Distribution of liquidity mining rewards.

use mars_testing::Actor::{Owner, Trader};
use mars_testing::{attribute, event, refused, Mars, Token, XMS_USDC};
use mars_types::swap::ExecuteMsg as Swap;
use mars_types::RefusalCode;

use super::{funded, DAY, ONE};

#[test]
fn by_share_and_time() {
    let mut mars = funded();
    mars.deposit_lp(Trader, XMS_USDC, 1_000 * ONE).unwrap();
    mars.deposit_lp(Owner, XMS_USDC, 6_000 * ONE).unwrap();
    mars.advance(300);
    let farm = mars.farm(XMS_USDC);
    assert_eq!((farm.staked.u128(), farm.unclaimed.u128()), (7_000 * ONE, 50 * ONE));
    assert_eq!(mars_math::index_growth_floor(50 * ONE, 7_000 * ONE), Ok(7_142_857_142_857_142));
    assert_eq!(mars.farmed(Trader, XMS_USDC).owed.u128(), 7_142_857);
    assert_eq!(mars.harvest(Trader, &[XMS_USDC]).unwrap(), 7_142_857);
    assert_eq!(mars.vesting_account(Trader).harvests[0].part.u128(), 7_142_857 / 60);
    mars.assert_invariants();
}

#[test]
fn rewards_do_not_depend_on_other_stakers_activity() {
    let (mut quiet, mut busy) = (funded(), funded());
    for mars in [&mut quiet, &mut busy] {
        mars.deposit_lp(Trader, XMS_USDC, 777_777).unwrap();
    }
    quiet.advance(100 * 777);
    for round in 0..50 {
        busy.advance(777);
        busy.deposit_lp(Owner, XMS_USDC, 1).unwrap();
        busy.advance(777);
        if round % 2 == 0 {
            busy.withdraw_lp(Owner, XMS_USDC, 1).unwrap();
        }
    }
    let (calm, noisy) =
        (quiet.farmed(Trader, XMS_USDC).owed.u128(), busy.farmed(Trader, XMS_USDC).owed.u128());
    assert!(calm >= noisy && (calm - noisy) * 10_000 < calm, "{calm} {noisy}");
    busy.assert_invariants();
}

/// One message adds liquidity and stakes it: the swap contract reports the staker.
#[test]
fn liquidity_provided_with_incentives_as_recipient_is_staked_for_the_sender() {
    let mut mars = funded();
    let incentives = mars.incentives.to_string();
    let provide = Swap::Provide {
        pool: XMS_USDC,
        amounts: vec![0u128.into(), Token::Usdc.units(1_000).into()],
        min_lp: 1u128.into(),
        deadline: mars.now(),
        recipient: Some(incentives),
    };
    let coins = vec![cosmwasm_std::Coin::new(Token::Usdc.units(1_000), "uusdc")];
    let provide = mars_testing::message(&mars.swap, &provide, coins);
    let response = mars.transact(Trader, vec![provide]).unwrap();
    let lp = attribute(event(&response, "mars_liquidity_added"), "lp").parse::<u128>().unwrap();
    assert_eq!(attribute(event(&response, "mars_lp_staked"), "staker"), Trader.addr().as_str());
    assert_eq!(mars.farmed(Trader, XMS_USDC).lp.u128(), lp);
    mars.advance(DAY);
    mars.withdraw_lp(Trader, XMS_USDC, lp).unwrap();
    refused(mars.withdraw_lp(Trader, XMS_USDC, 1), RefusalCode::Balance, 1, 0);
    assert_eq!(mars.harvest(Trader, &[XMS_USDC]).unwrap() / ONE, 14_399);
    mars.assert_invariants();
}

#[test]
fn several_pools_are_harvested_at_once() {
    let mut mars: Mars = funded();
    for pool in [XMS_USDC, mars_testing::USDM_USDC] {
        mars.deposit_lp(Trader, pool, ONE).unwrap();
    }
    mars.advance(DAY);
    assert_eq!(mars.harvest(Trader, &[XMS_USDC, mars_testing::USDM_USDC]).unwrap(), 28_800 * ONE);
    refused(mars.harvest(Trader, &[XMS_USDC]), RefusalCode::TooSmall, 0, "more");
    refused(mars.harvest(Trader, &[]), RefusalCode::InvalidInput, 0, "1 to 20");
    refused(mars.harvest(Trader, &[77]), RefusalCode::NotFound, 77, "an existing entry");
    mars.assert_invariants();
}
