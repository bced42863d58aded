//! Collateral listings and debt ceilings.

use mars_sandbox::refused;
use mars_types::fixed_income::{CollateralResponse, ExecuteMsg, QueryMsg};
use mars_types::treasury::Level;
use mars_types::{Asset, RefusalCode};

use super::world::{btc, World, BTC, MATURITY, ONE};

fn list(asset: &Asset) -> ExecuteMsg {
    ExecuteMsg::ListCollateral { asset: asset.clone().into(), cap: ONE.into() }
}

#[test]
fn asset_class_and_decimals_come_from_the_treasury() {
    let mut world = World::new();
    let coin = |number: u32| Asset::Native(format!("coin{number}"));
    assert_eq!(world.execute("owner", &list(&coin(0))).unwrap_err().code, RefusalCode::NotFound);
    world.register(&coin(0), Level::DeFi, 6);
    world.set_price(&coin(0), "5");
    refused(world.execute("owner", &list(&coin(0))), RefusalCode::InvalidInput, 4, "1 to 3");
    refused(world.execute("owner", &list(&btc())), RefusalCode::AlreadyListed, btc(), "once");
    for number in 1..=8 {
        world.register(&coin(number), Level::LayerOne, 6);
        world.set_price(&coin(number), "5");
        let listed = world.execute("owner", &list(&coin(number)));
        match number {
            8 => refused(listed, RefusalCode::TooMany, 11, 10),
            _ => assert!(listed.is_ok()),
        }
    }
    let response: CollateralResponse = world.query(&QueryMsg::Collateral {});
    let entry = response.collateral.iter().find(|entry| entry.asset == btc()).unwrap();
    assert_eq!((entry.level, entry.decimals, response.collateral.len()), (Level::Gold, 8, 10));

    // Closing an asset without debt makes room for another.
    let update = |open| ExecuteMsg::UpdateCollateral { asset: btc().into(), cap: ONE.into(), open };
    world.execute("owner", &update(false)).unwrap();
    world.execute("owner", &list(&coin(8))).unwrap();
    refused(world.execute("owner", &update(true)), RefusalCode::TooMany, 11, 10);
}

#[test]
fn cw20_tokens_can_be_collateral() {
    let mut world = World::state_a();
    let owner = world.account("owner");
    let token = world.chain.token(&owner, "GOLD");
    let gold = Asset::Cw20(token);
    let refusal = world.borrow("ada", MATURITY, &gold, 100 * ONE, 1_000 * ONE).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::NotListed);
    world.register(&gold, Level::Gold, 6);
    world.set_price(&gold, "2000");
    let cap = (1_000 * ONE).into();
    world.execute("owner", &ExecuteMsg::ListCollateral { asset: gold.clone().into(), cap }).unwrap();
    world.borrow("ada", MATURITY, &gold, ONE, 1_000 * ONE).unwrap();
    world.repay("ada", &gold, 1_000 * ONE).unwrap();
    world.take("ada", &gold, ONE).unwrap();
    assert_eq!(world.balance("ada", &gold), 100 * ONE + ONE);
    world.assert_invariants();
}

/// The guardian can lower a debt ceiling but not raise it. Existing loans are unaffected.
#[test]
fn the_debt_ceiling_only_blocks_new_debt() {
    let mut world = World::state_a();
    let lower = |cap: u128| ExecuteMsg::LowerCap { asset: btc().into(), cap: cap.into() };
    world.execute("guardian", &lower(40_000 * ONE)).unwrap();
    refused(
        world.execute("guardian", &lower(50_000 * ONE)),
        RefusalCode::LimitRaise,
        50_000 * ONE,
        40_000 * ONE,
    );
    let refusal = world.borrow("ada", MATURITY, &btc(), BTC, 100 * ONE).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::DebtCap);
    world.repay("debtor", &btc(), 20_000 * ONE).unwrap();
    world.borrow("ada", MATURITY, &btc(), BTC, 20_000 * ONE).unwrap();
    world.assert_invariants();
}
