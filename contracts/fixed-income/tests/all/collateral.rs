//! Which assets are accepted.

use mars_sandbox::refused;
use mars_types::fixed_income::{CollateralResponse, ExecuteMsg, QueryMsg};
use mars_types::treasury::Level;
use mars_types::{Asset, RefusalCode};

use super::world::{btc, World, BTC, DATE, ONE};

fn list(asset: &Asset) -> ExecuteMsg {
    ExecuteMsg::ListCollateral { asset: asset.clone().into(), cap: ONE.into() }
}

#[test]
fn level_and_decimals_come_from_the_treasury() {
    let mut world = World::new();
    let coin = |number: u32| Asset::Native(format!("coin{number}"));
    assert_eq!(world.tell("owner", &list(&coin(0))).unwrap_err().code, RefusalCode::NotFound);
    world.register(&coin(0), Level::DeFi, 6);
    world.set_price(&coin(0), "5");
    refused(world.tell("owner", &list(&coin(0))), RefusalCode::InvalidInput, 4, "1 to 3");
    refused(world.tell("owner", &list(&btc())), RefusalCode::AlreadyListed, btc(), "once");
    for number in 1..=8 {
        world.register(&coin(number), Level::LayerOne, 6);
        world.set_price(&coin(number), "5");
        let listed = world.tell("owner", &list(&coin(number)));
        match number {
            8 => refused(listed, RefusalCode::TooMany, 11, 10),
            _ => assert!(listed.is_ok()),
        }
    }
    let told: CollateralResponse = world.ask(&QueryMsg::Collateral {});
    let entry = told.collateral.iter().find(|entry| entry.asset == btc()).unwrap();
    assert_eq!((entry.level, entry.decimals, told.collateral.len()), (Level::Gold, 8, 10));

    // Closing an asset without debt makes room for another.
    let update = |open| ExecuteMsg::UpdateCollateral { asset: btc().into(), cap: ONE.into(), open };
    world.tell("owner", &update(false)).unwrap();
    world.tell("owner", &list(&coin(8))).unwrap();
    refused(world.tell("owner", &update(true)), RefusalCode::TooMany, 11, 10);
}

#[test]
fn a_token_is_collateral_too() {
    let mut world = World::state_a();
    let owner = world.account("owner");
    let token = world.chain.token(&owner, "GOLD");
    let gold = Asset::Cw20(token);
    let refusal = world.borrow("ada", DATE, &gold, 100 * ONE, 1_000 * ONE).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::NotListed);
    world.register(&gold, Level::Gold, 6);
    world.set_price(&gold, "2000");
    let cap = (1_000 * ONE).into();
    world.tell("owner", &ExecuteMsg::ListCollateral { asset: gold.clone().into(), cap }).unwrap();
    world.borrow("ada", DATE, &gold, ONE, 1_000 * ONE).unwrap();
    world.repay("ada", &gold, 1_000 * ONE).unwrap();
    world.take("ada", &gold, ONE).unwrap();
    assert_eq!(world.balance("ada", &gold), 100 * ONE + ONE);
    world.assert_invariants();
}

/// The guardian lowers caps; only the owner raises them. Old debt stays.
#[test]
fn a_cap_stops_new_debt_alone() {
    let mut world = World::state_a();
    let lower = |cap: u128| ExecuteMsg::LowerCap { asset: btc().into(), cap: cap.into() };
    world.tell("guardian", &lower(40_000 * ONE)).unwrap();
    refused(
        world.tell("guardian", &lower(50_000 * ONE)),
        RefusalCode::LimitRaise,
        50_000 * ONE,
        40_000 * ONE,
    );
    let refusal = world.borrow("ada", DATE, &btc(), BTC, 100 * ONE).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::DebtCap);
    world.repay("debtor", &btc(), 20_000 * ONE).unwrap();
    world.borrow("ada", DATE, &btc(), BTC, 20_000 * ONE).unwrap();
    world.assert_invariants();
}
