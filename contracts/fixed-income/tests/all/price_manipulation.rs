//! Attack: manipulate the pool that prices the collateral, then borrow more than the collateral is worth.

use mars_testing::refused;
use mars_testing::Token::{Btc, Gold};
use mars_types::fixed_income::ExecuteMsg;
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, MATURITY, ONE};

#[test]
fn pool_priced_collateral_cannot_back_new_debt() {
    let mut world = World::with_market();
    let pool = world.price_by_pool(Gold, 2_000);
    let list = ExecuteMsg::ListCollateral { asset: world.mars.unchecked(Gold), cap: ONE.into() };
    refused(world.execute("owner", &list), RefusalCode::SourceForbidden, pool, "a feeder price");
    // If listed collateral later switches to a pool price, liquidations continue but new borrowing stops.
    world.set_loan("bo", &btc(), BTC, 42_000 * ONE);
    let pool = world.price_by_pool(Btc, 52_000);
    refused(
        world.borrow("ada", MATURITY, &btc(), BTC, 100 * ONE),
        RefusalCode::SourceForbidden,
        pool,
        "a feeder price",
    );
    refused(world.take("bo", &btc(), 1), RefusalCode::SourceForbidden, pool, "a feeder price");
    world.liquidate("bo", &btc(), 21_000 * ONE).unwrap();
}
