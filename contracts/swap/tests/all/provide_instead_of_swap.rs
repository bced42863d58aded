//! Providing one asset and withdrawing both is an indirect swap that pays the imbalance fee. It must not be
//! much cheaper than a direct one.

use mars_testing::Actor::Trader;
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{hop, Mars, USDM_USDC, XMS_USDC};
use mars_types::Asset;

use super::{MILLION, ONE};

/// For `amount` of the asset at `index`: the amount sold, the amount bought for it, and what a swap would
/// have bought.
fn round(mars: &mut Mars, pool: u32, index: usize, amount: u128) -> [u128; 3] {
    let start = mars.snapshot();
    let mut amounts = [0; 2];
    amounts[index] = amount;
    let lp = mars.provide(Trader, pool, &amounts).unwrap().lp.u128();
    let back = mars.withdraw(Trader, pool, lp).unwrap().amounts;
    let (sold, bought) = (amount - back[index].u128(), back[1 - index].u128());
    mars.restore(&start);
    let [offer, ask] = [index, 1 - index].map(|index| mars.swap_pool(pool).assets[index].asset.clone());
    let swapped = mars.swap(Trader, &offer, sold, &[hop(pool, &ask)]).unwrap().ask.amount.u128();
    mars.restore(&start);
    [sold, bought, swapped]
}

/// In a constant-product pool with a fee of 30 bp, an indirect swap costs at least 26 bp, when four times the
/// reserve is provided.
#[test]
fn an_indirect_swap_costs_nearly_as_much_in_a_constant_product_pool() {
    let mut mars = Mars::deploy();
    mars.open_pools();
    assert_eq!(mars.swap_pool(XMS_USDC).assets[0].asset, mars.asset(Xms));
    for amount in [8_000 * ONE, 800_000 * ONE, 8 * MILLION, 32 * MILLION] {
        let [sold, bought, swapped] = round(&mut mars, XMS_USDC, 0, amount);
        let free = 2 * MILLION * sold / (8 * MILLION + sold);
        assert!(bought <= free * 9_974 / 10_000, "{amount}: {bought} of {free}");
        assert!(bought <= swapped * 10_004 / 10_000, "{amount}: {bought} for {swapped}");
    }
}

#[test]
fn an_indirect_swap_costs_as_much_in_a_stable_pool() {
    let mut mars = Mars::deploy();
    mars.open_pools();
    assert_eq!(mars.swap_pool(USDM_USDC).assets[0].asset, Asset::Cw20(mars.usdm.clone()));
    assert_eq!(mars.swap_pool(USDM_USDC).assets[1].asset, mars.asset(Usdc));
    for amount in [5_000 * ONE, 50_000 * ONE, 500_000 * ONE, 5 * MILLION] {
        let [_, bought, swapped] = round(&mut mars, USDM_USDC, 1, amount);
        assert!(bought <= swapped, "{amount}: {bought} for {swapped}");
    }
}
