//! Attack: manipulate the pool that prices the collateral, then borrow more than the collateral is worth.

use mars_sandbox::refused;
use mars_types::fixed_income::ExecuteMsg;
use mars_types::treasury::Level;
use mars_types::{Asset, RefusalCode};

use super::world::{btc, World, BTC, MATURITY, ONE};

#[test]
fn pool_priced_collateral_cannot_back_new_debt() {
    let mut world = World::state_a();
    let coin = Asset::Native("upool".into());
    world.register(&coin, Level::LayerOne, 6);
    world.set_band(&coin, ["5", "5"], Some(3));
    let list = ExecuteMsg::ListCollateral { asset: coin.into(), cap: ONE.into() };
    refused(world.execute("owner", &list), RefusalCode::SourceForbidden, 3, "a feeder price");
    // If listed collateral later switches to a pool price, liquidations continue but new borrowing stops.
    world.set_loan("bo", &btc(), BTC, 42_000 * ONE);
    world.set_band(&btc(), ["52000", "52000"], Some(3));
    refused(
        world.borrow("ada", MATURITY, &btc(), BTC, 100 * ONE),
        RefusalCode::SourceForbidden,
        3,
        "a feeder price",
    );
    refused(world.take("bo", &btc(), 1), RefusalCode::SourceForbidden, 3, "a feeder price");
    world.liquidate("bo", &btc(), 21_000 * ONE).unwrap();
}
