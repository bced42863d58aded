//! Attack: deposit so much in the last block that the launch would exceed a cap of the treasury. If that stopped
//! the launch, the attacker would get everything back.

use mars_testing::Actor::{Attacker, Minter, Owner, Stranger};
use mars_testing::Mars;
use mars_testing::Token::Usdc;
use mars_types::treasury::ExecuteMsg;

use super::{fresh, until_end, MILLION, ONE, USDM_USDC, XMS_USDC};

/// Launches 10 M honest and 29 M late USDC after this change. Returns what is accepted.
fn accepted_after(mars: &mut Mars, change: &ExecuteMsg) -> u128 {
    mars.tell_treasury(Owner, change).unwrap();
    mars.deposit_genesis(Minter, Usdc, 10 * MILLION).unwrap();
    mars.advance(mars.genesis_event().end - 1 - mars.now());
    mars.deposit_genesis(Attacker, Usdc, 29 * MILLION).unwrap();
    until_end(mars);
    let accepted = mars.launch(Stranger).unwrap().accepted.u128();
    mars.assert_invariants();
    accepted
}

fn position_cap(pool: u32, cap: u128) -> ExecuteMsg {
    ExecuteMsg::UpdatePosition { pool, cap: Some(cap.into()), exit_only: None }
}

#[test]
fn the_usdm_pool_is_cut_to_its_cap() {
    let mut mars = fresh("10");
    assert_eq!(accepted_after(&mut mars, &position_cap(USDM_USDC, 5 * MILLION)), 39 * MILLION);
    assert_eq!(mars.reserves(USDM_USDC), [5 * MILLION; 2]);
}

#[test]
fn the_cap_of_the_xms_pool_limits_the_launch() {
    let mut mars = fresh("10");
    assert_eq!(accepted_after(&mut mars, &position_cap(XMS_USDC, 1_500_000 * ONE)), 15 * MILLION);
    assert_eq!(mars.reserves(XMS_USDC)[1], 1_500_000 * ONE);
}

#[test]
fn the_cap_of_the_asset_limits_the_launch() {
    let mut mars = fresh("10");
    let (asset, cap) = (mars.unchecked(Usdc), Some((25 * MILLION).into()));
    // The surplus takes 10 M of it.
    assert_eq!(
        accepted_after(&mut mars, &ExecuteMsg::UpdateAsset { asset, cap, listed: None }),
        15 * MILLION
    );
}
