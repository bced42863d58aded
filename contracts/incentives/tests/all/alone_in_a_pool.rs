//! Attack: a lone dust stake earns 600 XMS an hour.

use mars_testing::Actor::{Attacker, Owner, Trader};
use mars_testing::{Mars, XMS_USDC};
use mars_types::incentives::{ExecuteMsg, Farm};

use super::{funded, DAY, ONE};

const MIN_STAKED: u128 = 5_000 * ONE;

fn guarded() -> Mars {
    let mut mars = funded();
    let farm = Farm { pool: XMS_USDC, weight: 1, min_staked: MIN_STAKED.into() };
    mars.tell_incentives(Owner, &ExecuteMsg::SetPools { pools: vec![farm] }).unwrap();
    let token = mars.swap_pool(XMS_USDC).lp_token;
    let one =
        cw20::Cw20ExecuteMsg::Transfer { recipient: Attacker.addr().into_string(), amount: 1u128.into() };
    mars.transact(Owner, vec![mars_testing::message(&token, &one, vec![])]).unwrap();
    mars
}

#[test]
fn the_stream_waits_for_enough_liquidity() {
    let mut mars = guarded();
    mars.deposit_lp(Attacker, XMS_USDC, 1).unwrap();
    mars.advance(DAY);
    assert_eq!(mars.farmed(Attacker, XMS_USDC).owed.u128(), 0);
    mars.deposit_lp(Trader, XMS_USDC, MIN_STAKED - 1).unwrap();
    mars.advance(DAY);
    let earned = mars.farmed(Trader, XMS_USDC).owed.u128();
    assert!(earned > 28_799 * ONE && earned <= 28_800 * ONE, "{earned}");
    assert!(mars.farmed(Attacker, XMS_USDC).owed.u128() < 10, "the share of a day");
    assert_eq!(mars.farm(XMS_USDC).stream.elapsed, DAY, "what was not given waits");
    // One unit less pauses the stream again.
    mars.withdraw_lp(Trader, XMS_USDC, 1).unwrap();
    mars.advance(DAY);
    assert_eq!(mars.farmed(Trader, XMS_USDC).owed.u128(), earned);
    mars.assert_invariants();
}
