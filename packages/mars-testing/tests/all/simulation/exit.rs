//! Guarantees for USDM holders. Each invariant has a short targeted test and is also checked in the
//! random scenarios.

use cosmwasm_std::{Uint128, Uint256};
use mars_math::{PRICE_ONE, value_ceil};
use mars_testing::Actor::{Keeper, Minter, Trader};
use mars_testing::Token::{Btc, Usdc, Xms};
use mars_testing::{XMS_USDC, hop, message};
use mars_types::treasury::{AssetEntry, BasketReceipt, Level, PositionKind};
use mars_types::{Asset, AssetUnchecked};

use super::world::{MILLION, ONE, Outcome, THOUSAND, World};

/// Long enough for a trade to fill the 30-minute averages that value the treasury's liquidity.
const SETTLED: u64 = 3_600;

/// All user-owned USDM can exit at once, except as much as the treasury's positions back.
pub fn assert_all_can_exit(world: &World) {
    let mars = &world.mars;
    let positions = mars.positions().positions;
    let sides = positions.iter().flat_map(|entry| entry.fair.iter().zip(&entry.position.decimals));
    let at_par = |(fair, decimals): (&Uint128, &u8)| value_ceil(fair.u128(), PRICE_ONE, *decimals).unwrap();
    let due = mars.solvency().user_owned.u128().saturating_sub(sides.map(at_par).sum());
    let left = mars.exit_window().left.u128();
    assert!(left >= due, "only {left} of {due} uusdm can exit");
    let exit = mars.simulate_basket(None, Some(left), mars.any_basket());
    assert!(exit.receipt.is_some() || left < ONE, "{exit:?}");
}

/// An exit pays the same fraction of every external asset, rounded down, except those that its sender skips.
/// `before` are the treasury's holdings before the exit.
pub fn assert_nothing_is_forfeited(before: &[AssetEntry], skip: &[AssetUnchecked], receipt: &BasketReceipt) {
    let paid = |entry: &AssetEntry| {
        let payment = receipt.paid.iter().find(|payment| payment.asset == entry.asset);
        payment.map_or(Uint128::zero(), |payment| payment.amount)
    };
    let is_due =
        |entry: &&AssetEntry| entry.level != Level::Xms && !skip.contains(&entry.asset.clone().into());
    for entry in before.iter().filter(is_due) {
        for other in before.iter().filter(is_due) {
            // (paid + 1) ÷ held is above the fraction that was paid of any other asset.
            let rounded_up: Uint256 = (paid(entry) + Uint128::one()).full_mul(other.held);
            let holds = other.held.is_zero() || rounded_up > paid(other).full_mul(entry.held);
            assert!(
                holds,
                "the exit forfeited {}, of which {} is held: {receipt:?}",
                entry.asset, entry.held
            );
        }
    }
}

/// Trades in a pool with XMS and lets an hour pass. Coverage must be no lower than it would be without the
/// trade.
pub fn trade_xms(world: &mut World, pool: u32, offer: &Asset, amount: u128, ask: &Asset) -> Outcome {
    let start = world.mars.snapshot();
    let without = surplus_after_an_hour(world);
    world.mars.restore(&start);
    if let Err(refusal) = world.mars.swap(Trader, offer, amount, &[hop(pool, ask)]) {
        return Outcome::Refused(refusal);
    }
    let with = surplus_after_an_hour(world);
    // The assets of a closed position count until the owner has withdrawn them.
    let is_closed = world.mars.positions().positions.iter().any(|entry| {
        let position = &entry.position;
        position.pool == pool && position.kind == PositionKind::Xms && position.exit_only
    });
    assert!(with >= without || is_closed, "a trade in pool {pool} cost the backing {} µUSD", without - with);
    Outcome::Done
}

/// External assets less user-owned USDM, in µUSD.
fn surplus_after_an_hour(world: &mut World) -> i128 {
    for seconds in [SETTLED, 5] {
        world.mars.advance(seconds);
        world.feed();
    }
    let solvency = world.mars.solvency();
    let [assets, usdm] = [solvency.external_low, solvency.user_owned].map(|sum| i128::try_from(sum.u128()));
    assets.unwrap() - usdm.unwrap()
}

#[test]
fn all_usdm_can_exit_right_after_another_exit() {
    let mut world = World::new();
    world.mars.claim_basket(Trader, ONE).unwrap();
    world.mars.mint(Minter, Usdc, 10 * THOUSAND).unwrap();
    assert_all_can_exit(&world);
}

#[test]
fn no_trade_in_an_xms_pool_lowers_coverage() {
    let mut world = World::new();
    // Burned USDM leaves a surplus, which the treasury can pair with XMS.
    let burn = cw20::Cw20ExecuteMsg::Burn { amount: (5 * THOUSAND).into() };
    world.mars.transact(Trader, vec![message(&world.mars.usdm, &burn, vec![])]).unwrap();
    world.mars.allocate(Keeper, XMS_USDC, 500 * ONE).unwrap();
    let [xms, usdc] = [Xms, Usdc].map(|token| world.mars.asset(token));
    let sold = trade_xms(&mut world, XMS_USDC, &xms, MILLION, &usdc);
    assert!(matches!(sold, Outcome::Done), "{sold:?}");
}

#[test]
fn an_exit_forfeits_no_asset_that_has_lost_its_price() {
    let mut world = World::new();
    world.mars.mint(Minter, Btc, Btc.units(1) / 10).unwrap();
    world.mars.advance(SETTLED);
    assert!(world.mars.price(Btc).is_err());
    let before = world.mars.assets();
    let receipt = world.mars.claim_basket(Trader, THOUSAND).unwrap();
    assert_nothing_is_forfeited(&before, &[], &receipt);
}
