//! Collateral that is unpriced, paused, delisted or given a lower maximum LTV.

use cw_storage_plus::Map;
use mars_fixed_income::dates::next;
use mars_sandbox::refused;
use mars_types::fixed_income::{CollateralTerms, ExecuteMsg, Params};
use mars_types::pause::PauseSwitch;
use mars_types::{Bps, RefusalCode};

use super::world::{btc, usdc, World, BTC, MATURITY, NOW, ONE};

#[test]
fn unpriced_collateral_halts_only_the_maturities_it_secures() {
    let mut world = World::state_a();
    let other = next(NOW)[0];
    world.provide("provider", other, 10_000 * ONE, 0).unwrap();
    world.borrow("ada", other, &btc(), BTC, 1_000 * ONE).unwrap();
    world.borrow("ada", other, &usdc(), 2_000 * ONE, 1_000 * ONE).unwrap();
    world.remove_price(&btc());
    assert_eq!(world.lend("bo", other, ONE).unwrap_err().code, RefusalCode::NoPrice);
    world.repay_at("ada", other, &btc(), 1_000 * ONE).unwrap();
    world.lend("bo", other, ONE).unwrap();
}

#[test]
fn paused_or_delisted_assets_cannot_back_new_debt() {
    let pause = |world: &mut World| {
        let paused = PauseSwitch::default().by_owner(NOW);
        world.chain.store(&world.config().treasury, |storage| {
            Map::<&str, PauseSwitch>::new("switches").save(storage, &btc().key(), &paused).unwrap();
        });
    };
    let unlist = |world: &mut World| world.change_assets(|assets| assets[0].listed = false);
    let cases: [(fn(&mut World), _); 2] = [(pause, RefusalCode::Paused), (unlist, RefusalCode::NotListed)];
    for (distrust, code) in cases {
        let mut world = World::state_a();
        let later = next(NOW)[2];
        world.provide("provider", later, 100_000 * ONE, 0).unwrap();
        distrust(&mut world);
        assert_eq!(world.borrow("ada", MATURITY, &btc(), BTC, 100 * ONE).unwrap_err().code, code);
        assert_eq!(world.roll("debtor", [MATURITY, later], &btc(), 45_000 * ONE).unwrap_err().code, code);
        assert_eq!(world.take("debtor", &btc(), 1).unwrap_err().code, code);
        world.borrow("ada", later, &usdc(), 200 * ONE, 100 * ONE).unwrap();
        world.borrow("debtor", MATURITY, &btc(), BTC, 0).unwrap();
        world.repay("debtor", &btc(), 40_000 * ONE).unwrap();
        world.take("debtor", &btc(), 11 * BTC).unwrap();
    }
}

#[test]
fn a_lower_max_ltv_applies_to_new_debt_in_open_markets() {
    let mut world = World::state_a();
    let mut params = Params::default();
    params.levels[1] = CollateralTerms { factor: Bps(2_000), line: Bps(2_500) };
    world.borrow("ada", MATURITY, &btc(), BTC, 30_000 * ONE).unwrap();
    world.execute("owner", &ExecuteMsg::UpdateParams { params }).unwrap();
    refused(
        world.borrow("bo", MATURITY, &btc(), BTC, 12_001 * ONE),
        RefusalCode::CollateralShort,
        12_001 * ONE,
        12_000 * ONE,
    );
    assert_eq!(world.liquidate("ada", &btc(), 1_000 * ONE).unwrap_err().code, RefusalCode::Healthy);
}
