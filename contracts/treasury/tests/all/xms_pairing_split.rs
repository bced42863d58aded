//! Attack: pair backing with XMS by spreading it over several pools. Also tests how the surplus is measured.

use cosmwasm_std::Uint128;
use mars_testing::Actor::{Keeper, Minter, Owner};
use mars_testing::Token::{Busd, Usdc, Xms};
use mars_testing::{refused, Mint, USDM_USDC, XMS_USDC};
use mars_types::oracle::{self, SourceUnchecked};
use mars_types::treasury::{ExecuteMsg, Level, PositionKind};
use mars_types::{Asset, AssetUnchecked, RefusalCode};

use super::positions::{set_exit_only, with_pools, with_surplus};
use super::{MILLION, ONE, THOUSAND};

#[test]
fn all_pools_share_the_surplus_even_if_one_is_closed() {
    let mut mars = with_pools();
    let assets = [mars.asset(Xms), mars.asset(Busd)];
    let pool = mars.create_pool(&assets);
    mars.provide(Owner, pool, &[8 * MILLION, 2 * MILLION]).unwrap();
    mars.register_position(pool, PositionKind::Xms).unwrap();
    mars.fund_surplus(Owner, Busd, 3_750 * ONE).unwrap();
    mars.next_epoch();
    let reward = mars.allocate(Keeper, XMS_USDC, 3_000 * ONE).unwrap().reward.u128();
    let (usdm, rest) = (1_500 * THOUSAND + reward, 750 * ONE - reward);
    for closed in [false, true] {
        set_exit_only(&mut mars, XMS_USDC, closed).unwrap();
        refused(mars.allocate(Keeper, pool, rest + 1), RefusalCode::CoverageShort, usdm, usdm - 1);
    }
    mars.allocate(Keeper, pool, rest).unwrap();
}

#[test]
fn assets_paired_with_usdm_remain_backing() {
    let mut mars = with_pools();
    mars.allocate(Keeper, USDM_USDC, 3_000 * ONE).unwrap();
    // A few units of the pool's share are lost to rounding.
    mars.fund_surplus(Owner, Usdc, 1_000 * ONE + 2).unwrap();
    mars.allocate(Keeper, XMS_USDC, 1_000 * ONE).unwrap();
}

#[test]
fn assets_with_eighteen_decimals_are_converted_to_dollars() {
    let mut mars = with_surplus();
    let one = 10u128.pow(18);
    let dai = mars.deploy_cw20(Owner, "DAI", 18, 1_000_000_000 * one);
    let asset = AssetUnchecked::cw20(dai.to_string());
    let source = SourceUnchecked::Fixed { price: "1".parse().unwrap() };
    mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset: asset.clone(), source }).unwrap();
    let cap = Uint128::new(1_000_000_000 * one);
    let register = ExecuteMsg::RegisterAsset { asset, level: Level::Stable, decimals: 18, cap };
    mars.tell_treasury(Owner, &register).unwrap();
    let dai = Asset::Cw20(dai);
    mars.mint_with(Minter, Mint::of(dai.clone(), 100_000 * one)).unwrap();
    let xms = mars.asset(Xms);
    let pool = mars.create_pool(&[xms, dai]);
    mars.provide(Owner, pool, &[8 * MILLION, 2_000_000 * one]).unwrap();
    mars.register_position(pool, PositionKind::Xms).unwrap();
    for _ in 0..3 {
        mars.next_epoch();
        mars.allocate(Keeper, pool, 1_000 * one).unwrap();
    }
    mars.assert_invariants();
}
