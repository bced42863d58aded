//! The treasury's liquidity in pools: registration, valuation and withdrawal.

use cosmwasm_std::{Event, Uint128};
use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{Btc, Busd, Usdc, Xms};
use mars_testing::{decimal, hop, refused, Mars, Mint, USDM_USDC, XMS_USDC};
use mars_treasury::state::TOTALS;
use mars_treasury::valuation::positions;
use mars_types::oracle::{self, PoolRules, SourceUnchecked};
use mars_types::treasury::{ExecuteMsg, Level, PositionKind, QueryMsg};
use mars_types::{Asset, AssetUnchecked, Bps, Invariant, InvariantsResponse, Refusal, RefusalCode};

use super::{MILLION, ONE, THOUSAND};

/// Pools that are half an hour old, 1.5 M user-owned USDM, and both positions registered. At most 3,750 can
/// be allocated per epoch.
pub fn with_pools() -> Mars {
    let mut mars = Mars::builder()
        .params(|params| {
            params.ceiling.floor = (10 * MILLION).into();
            params.mint_limit.floor = (10 * MILLION).into();
        })
        .build();
    mars.open_pools();
    mars.mint(Minter, Usdc, MILLION).unwrap();
    mars.advance_fresh(1_800);
    mars.register_position(USDM_USDC, PositionKind::Usdm).unwrap();
    mars.register_position(XMS_USDC, PositionKind::Xms).unwrap();
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    mars
}

/// Like [`with_pools`], with a surplus of 100,000 USDC that can be paired with XMS.
pub fn with_surplus() -> Mars {
    let mut mars = with_pools();
    mars.fund_surplus(Owner, Usdc, 100 * THOUSAND).unwrap();
    mars
}

/// Closes a position, or opens it again.
pub fn set_exit_only(mars: &mut Mars, pool: u32, exit_only: bool) -> Result<(), Refusal> {
    mars.tell_treasury(Owner, &ExecuteMsg::UpdatePosition { pool, cap: None, exit_only: Some(exit_only) })
        .map(drop)
}

pub fn remove(mars: &mut Mars, pool: u32, lp: u128) -> Result<(), Refusal> {
    let msg = ExecuteMsg::Remove { pool, lp: Uint128::new(lp), deadline: mars.now() };
    mars.tell_treasury(Owner, &msg).map(drop)
}

pub fn usdm(mars: &Mars) -> Asset {
    Asset::Cw20(mars.usdm.clone())
}

#[test]
fn trades_do_not_change_fair_values() {
    let mut mars = with_surplus();
    mars.allocate(Keeper, XMS_USDC, 3_750 * ONE).unwrap();
    mars.advance_fresh(1);
    let before = (mars.position(XMS_USDC).fair, mars.solvency().external_low);
    let (usdc, xms) = (mars.asset(Usdc), mars.asset(Xms));
    mars.swap(Attacker, &usdc, 500 * THOUSAND, &[hop(XMS_USDC, &xms)]).unwrap();
    assert_eq!((mars.position(XMS_USDC).fair, mars.solvency().external_low), before);
    mars.advance_fresh(1);
    // One second later the average includes one second at the higher price, and the fee stays in the pool.
    let after = mars.position(XMS_USDC).fair;
    assert!(after[1] >= before.0[1] && after[1].u128() < before.0[1].u128() * 1_003 / 1_000);
}

#[test]
fn removing_liquidity_burns_all_usdm_and_reduces_the_minted_amount_pro_rata() {
    let mut mars = with_pools();
    let minted = mars.allocate(Keeper, USDM_USDC, 3_000 * ONE).unwrap();
    let (held, supply) = (mars.held(Usdc), mars.usdm_supply());
    let lp = minted.lp.u128();
    remove(&mut mars, USDM_USDC, lp / 3).unwrap();
    let position = mars.position(USDM_USDC).position;
    assert_eq!(position.lp.u128(), lp - lp / 3);
    // The minted amount decreases in proportion, rounded up.
    let off = (3_000 * ONE * (lp / 3)).div_ceil(lp);
    assert_eq!(position.minted.u128(), 3_000 * ONE - off);
    assert!(mars.usdm_supply() <= supply - 999 * ONE && mars.held(Usdc) >= held + 999 * ONE);
    mars.assert_invariants();
    remove(&mut mars, USDM_USDC, lp - lp / 3).unwrap();
    assert_eq!(mars.position(USDM_USDC).position.minted.u128(), 0);
    assert_eq!(remove(&mut mars, USDM_USDC, 1).unwrap_err().code, RefusalCode::Balance);
    mars.assert_invariants();
}

#[test]
fn all_usdm_that_a_withdrawal_burns_stops_counting_as_the_treasurys() {
    let mut mars = with_pools();
    let lp = mars.allocate(Keeper, USDM_USDC, 3 * THOUSAND).unwrap().lp.u128();
    mars.swap(Minter, &usdm(&mars), 100 * THOUSAND, &[hop(USDM_USDC, &mars.asset(Usdc))]).unwrap();
    remove(&mut mars, USDM_USDC, lp / 3).unwrap();
    let burned = 1_503 * THOUSAND - mars.usdm_supply();
    assert!(burned > 1_100 * ONE, "more than a third of what was minted");
    assert_eq!(mars.solvency().treasury_owned_cap.u128(), 3 * THOUSAND - burned);
    assert_eq!(TOTALS.query(&mars.app.wrap(), mars.treasury.clone()).unwrap().returned.u128(), burned);
}

#[test]
fn the_supply_invariants_count_usdm_burned_by_withdrawals_and_claims() {
    let mut mars = with_pools();
    let lp = mars.allocate(Keeper, USDM_USDC, 3 * THOUSAND).unwrap().lp.u128();
    remove(&mut mars, USDM_USDC, lp).unwrap();
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    mars.claim_basket(Minter, 7 * ONE).unwrap();
    let (minted, supply) = (1_503 * THOUSAND, mars.usdm_supply());
    let response: InvariantsResponse = mars.ask_treasury(&QueryMsg::Invariants {});
    for expected in [
        Invariant::at_most("burned_was_minted", minted - supply, minted),
        Invariant::at_most("supply_was_minted_here", supply, supply),
    ] {
        assert!(response.invariants.contains(&expected), "{expected:?} is not in {response:?}");
    }
}

#[test]
fn minted_usdm_is_exempt_from_the_cap_only_up_to_its_fair_amount() {
    let mut mars = with_pools();
    let (usdm, usdc) = (usdm(&mars), mars.asset(Usdc));
    let pool = mars.create_pool(&[usdm.clone(), usdc.clone()]);
    mars.provide(Minter, pool, &[97 * THOUSAND; 2]).unwrap();
    mars.register_position(pool, PositionKind::Usdm).unwrap();
    mars.advance_fresh(1);
    mars.allocate(Keeper, pool, 3 * THOUSAND).unwrap();
    // A trader buys half of the pool's USDM.
    mars.swap(Trader, &usdc, 100 * THOUSAND, &[hop(pool, &usdm)]).unwrap();
    mars.next_epoch();
    let exempt = mars.solvency().treasury_owned_cap;
    assert_eq!(exempt, mars.position(pool).fair[0]);
    assert!(exempt.u128().abs_diff(1_500 * ONE) < 5 * ONE, "{exempt}");
}

#[test]
fn liquidity_is_not_withdrawn_at_a_loss_from_a_manipulated_pool() {
    let mut mars = with_surplus();
    mars.allocate(Keeper, XMS_USDC, 3_000 * ONE).unwrap();
    mars.advance_fresh(1);
    let lp = mars.position(XMS_USDC).position.lp.u128();
    let calm = mars.snapshot();
    let (usdc, xms) = (mars.asset(Usdc), mars.asset(Xms));
    // After the price was moved up by a third, both sides together are worth more at the average price, which
    // the attacker paid for. The same applies after a move down.
    mars.swap(Attacker, &usdc, 300 * THOUSAND, &[hop(XMS_USDC, &xms)]).unwrap();
    remove(&mut mars, XMS_USDC, lp).unwrap();
    mars.restore(&calm);
    // But if the average is outdated, the assets received are worth less than the fair value.
    mars.fix_price(Xms, "0.01");
    mars.swap(Attacker, &xms, 20 * MILLION, &[hop(XMS_USDC, &usdc)]).unwrap();
    assert_eq!(remove(&mut mars, XMS_USDC, lp).unwrap_err().code, RefusalCode::MinOut);
}

#[test]
fn positions_are_withdrawn_in_recovery_before_assets_can_be_claimed() {
    let mut mars = with_surplus();
    mars.allocate(Keeper, USDM_USDC, 3_000 * ONE).unwrap();
    mars.allocate(Keeper, XMS_USDC, 3_000 * ONE).unwrap();
    set_exit_only(&mut mars, XMS_USDC, true).unwrap();
    mars.advance_fresh(1);
    let unwind = |pool| ExecuteMsg::Unwind { pool };
    refused(mars.tell_treasury(Keeper, &unwind(USDM_USDC)), RefusalCode::NoRecovery, "none", "a recovery");
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    // Until then the exit window applies.
    assert!(!mars.recovery().claims_open);
    assert!(mars.claim_basket(Minter, ONE).unwrap().paid[0].amount.u128() <= 999_500);
    // Anyone can call it. After half a day, not even an XMS position needs a price.
    mars.remove_price(Xms);
    let reserve = mars.solvency().reserve;
    let response = mars.tell_treasury(Stranger, &unwind(USDM_USDC)).unwrap();
    response.assert_event(&Event::new("wasm").add_attribute("action", "unwind"));
    mars.advance_fresh(12 * 3_600);
    mars.tell_treasury(Stranger, &unwind(XMS_USDC)).unwrap();
    assert!(mars.solvency().reserve > reserve);
    assert_eq!(mars.solvency().treasury_owned_now.u128(), 0);
    refused(mars.tell_treasury(Stranger, &unwind(USDM_USDC)), RefusalCode::TooSmall, 0, "more");
    assert!(mars.recovery().claims_open);
    mars.claim_basket(Minter, ONE).unwrap();
    mars.assert_invariants();
}

#[test]
fn assets_can_be_claimed_after_a_day_even_with_open_positions() {
    let mut mars = with_pools();
    mars.allocate(Keeper, USDM_USDC, 3_000 * ONE).unwrap();
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    mars.advance_fresh(86_399);
    assert!(!mars.recovery().claims_open);
    mars.advance_fresh(1);
    assert!(mars.recovery().claims_open);
    let before = mars.claim_basket(Minter, ONE).unwrap();
    // Withdrawn assets count immediately.
    mars.tell_treasury(Keeper, &ExecuteMsg::Unwind { pool: USDM_USDC }).unwrap();
    let after = mars.claim_basket(Minter, ONE).unwrap();
    assert!(after.external_high > before.external_high);
    mars.assert_invariants();
}

#[test]
fn recovery_can_end_without_a_pool_that_prices_usdm() {
    let mut mars = with_pools();
    let source = SourceUnchecked::Twap {
        swap: mars.swap.to_string(),
        pools: vec![USDM_USDC],
        rules: PoolRules::default(),
    };
    let asset = AssetUnchecked::cw20(mars.usdm.to_string());
    mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset, source }).unwrap();
    mars.allocate(Keeper, USDM_USDC, 3_000 * ONE).unwrap();
    let lp = mars.lp_of(Owner, USDM_USDC);
    mars.withdraw(Owner, USDM_USDC, lp * 19 / 20).unwrap();
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    mars.tell_treasury(Keeper, &ExecuteMsg::Unwind { pool: USDM_USDC }).unwrap();
    for _ in 0..98 {
        mars.advance_fresh(900);
        mars.poke(Keeper).unwrap();
    }
    assert_eq!(mars.recovery().running, None);
    mars.mint(Minter, Usdc, ONE).unwrap();
}

#[test]
fn positions_worth_less_than_a_unit_of_each_asset_are_written_off() {
    let mut mars = with_pools();
    let calm = mars.snapshot();
    mars.allocate(Attacker, USDM_USDC, 1).unwrap();
    let position = mars.position(USDM_USDC).position;
    assert!(!position.lp.is_zero());
    let written_off = |mars: &Mars| {
        let left = mars.position(USDM_USDC).position;
        assert_eq!((left.lp.u128(), left.minted.u128(), left.cost), (0, 0, vec![Uint128::zero(); 2]));
        mars.assert_invariants();
    };
    let before = mars.snapshot();
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    assert!(!mars.recovery().claims_open);
    mars.tell_treasury(Stranger, &ExecuteMsg::Unwind { pool: USDM_USDC }).unwrap();
    written_off(&mars);
    assert!(mars.recovery().claims_open);
    // The owner can do this at any time.
    mars.restore(&before);
    remove(&mut mars, USDM_USDC, position.lp.u128()).unwrap();
    written_off(&mars);
    // But not with part of a position that still has value.
    mars.restore(&calm);
    mars.allocate(Keeper, USDM_USDC, 3_000 * ONE).unwrap();
    assert_eq!(remove(&mut mars, USDM_USDC, 1).unwrap_err().code, RefusalCode::TooSmall);
}

#[test]
fn a_position_is_not_written_off_if_the_pool_refuses_for_another_reason() {
    let mut mars = with_pools();
    let supply = mars.swap_pool(USDM_USDC).lp_supply.u128();
    let mut position = mars.position(USDM_USDC).position;
    position.lp = (supply + 1).into();
    positions::save(&mut *mars.app.contract_storage_mut(&mars.treasury), &position).unwrap();
    assert_eq!(remove(&mut mars, USDM_USDC, supply + 1).unwrap_err().code, RefusalCode::LiquidityShort);
}

#[test]
fn a_shortfall_only_prevents_reopening_an_xms_position_with_liquidity() {
    let mut mars = with_surplus();
    let start = mars.snapshot();
    for (pool, funded, refusal) in
        [(XMS_USDC, true, Some(RefusalCode::CoverageShort)), (XMS_USDC, false, None), (USDM_USDC, true, None)]
    {
        mars.restore(&start);
        if funded {
            mars.allocate(Keeper, pool, THOUSAND).unwrap();
        }
        // 1.6 M USDC now cover only 1.44 M of the 1.5 M USDM.
        mars.fix_price(Usdc, "0.9");
        for exit_only in [false, true, true] {
            set_exit_only(&mut mars, pool, exit_only).unwrap();
        }
        assert_eq!(set_exit_only(&mut mars, pool, false).err().map(|refusal| refusal.code), refusal);
    }
}

#[test]
fn an_empty_position_can_be_removed_to_make_room() {
    let mut mars = with_pools();
    let third = list_dollar(&mut mars);
    let [usdm, usdc, busd] = [usdm(&mars), mars.asset(Usdc), mars.asset(Busd)];
    for pair in [[&usdm, &usdc], [&usdm, &busd]] {
        let pool = mars.create_pool(&pair.map(Asset::clone));
        mars.register_position(pool, PositionKind::Usdm).unwrap();
    }
    let stables = [vec![&usdc, &busd], vec![&usdc, &third], vec![&busd, &third], vec![&usdc, &busd, &third]];
    let pools = stables.map(|assets| {
        let assets: Vec<Asset> = assets.into_iter().cloned().collect();
        mars.create_stable(100, &assets)
    });
    for pool in pools {
        mars.register_position(pool, PositionKind::Yield).unwrap();
    }
    let ninth = mars.create_stable(100, &[usdm, busd]);
    refused(mars.register_position(ninth, PositionKind::Usdm), RefusalCode::TooMany, 9, 8);
    let unregister = |mars: &mut Mars, who, pool| {
        mars.tell_treasury(who, &ExecuteMsg::UnregisterPosition { pool }).map(drop)
    };
    assert_eq!(unregister(&mut mars, Attacker, pools[0]).unwrap_err().code, RefusalCode::Unauthorized);
    mars.allocate(Keeper, USDM_USDC, 3_000 * ONE).unwrap();
    let lp = mars.position(USDM_USDC).position.lp;
    refused(unregister(&mut mars, Owner, USDM_USDC), RefusalCode::InvalidInput, lp, 0);
    unregister(&mut mars, Owner, pools[0]).unwrap();
    assert_eq!(unregister(&mut mars, Owner, pools[0]).unwrap_err().code, RefusalCode::NotFound);
    mars.register_position(ninth, PositionKind::Usdm).unwrap();
    mars.assert_invariants();
}

/// Registers another stablecoin, of which the owner has two million.
pub fn list_dollar(mars: &mut Mars) -> Asset {
    list_stablecoin(mars, 6, "1")
}

/// Like [`list_dollar`], with any decimals and fixed price.
pub fn list_stablecoin(mars: &mut Mars, decimals: u8, price: &str) -> Asset {
    let million = 1_000_000 * 10u128.pow(decimals.into());
    let token = mars.deploy_cw20(Owner, "EUSD", decimals, 2 * million);
    let asset = AssetUnchecked::cw20(token.to_string());
    let source = SourceUnchecked::Fixed { price: decimal(price) };
    mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset: asset.clone(), source }).unwrap();
    let cap = Uint128::new(million);
    let listed = ExecuteMsg::RegisterAsset { asset, level: Level::Stable, decimals, cap };
    mars.tell_treasury(Owner, &listed).unwrap();
    Asset::Cw20(token)
}

#[test]
fn only_suitable_pools_can_be_positions() {
    let mut mars = with_pools();
    let (usdm, usdc, busd, btc, xms) =
        (usdm(&mars), mars.asset(Usdc), mars.asset(Busd), mars.asset(Btc), mars.asset(Xms));
    let code = |result: Result<_, Refusal>| result.map(drop).unwrap_err().code;
    let stable_xms = mars.create_stable(100, &[xms.clone(), usdc.clone()]);
    let with_xms = mars.create_pool(&[usdm.clone(), xms]);
    let with_btc = mars.create_pool(&[usdm.clone(), btc]);
    let stables = mars.create_stable(100, &[usdc.clone(), busd.clone()]);
    let plain = mars.create_pool(&[usdc, busd]);
    use PositionKind::{Usdm, Xms as BesideXms, Yield};
    for (pool, kind) in [
        (with_xms, Usdm),
        (with_xms, BesideXms),
        (stable_xms, BesideXms),
        (with_btc, Usdm),
        (stables, Usdm),
        (plain, Yield),
        (plain, BesideXms),
    ] {
        assert_eq!(code(mars.register_position(pool, kind)), RefusalCode::InvalidInput, "{pool} {kind:?}");
    }
    // All positions are in the same swap contract.
    let elsewhere = ExecuteMsg::RegisterPosition {
        swap: mars.oracle.to_string(),
        pool: stables,
        kind: Yield,
        cap: ONE.into(),
    };
    refused(mars.tell_treasury(Owner, &elsewhere), RefusalCode::InvalidInput, &mars.oracle, &mars.swap);
    mars.register_position(stables, Yield).unwrap();
    assert_eq!(code(mars.register_position(stables, Yield)), RefusalCode::Duplicate);
}

/// A yield position in a stable pool with two million, none of which belongs to the treasury yet. A quarter of the
/// assets can be deposited per day.
pub fn with_yield() -> (Mars, u32) {
    let mut mars = with_pools();
    mars.mint(Minter, Busd, 200 * THOUSAND).unwrap();
    let assets = [mars.asset(Usdc), mars.asset(Busd)];
    let pool = mars.create_stable(100, &assets);
    mars.provide(Trader, pool, &[MILLION, MILLION]).unwrap();
    mars.register_position(pool, PositionKind::Yield).unwrap();
    mars.update_params(|params| params.spend_limit = Bps(2_500)).unwrap();
    mars.advance_fresh(86_400);
    (mars, pool)
}

pub fn deposit(mars: &mut Mars, pool: u32, each: u128) -> Result<(), Refusal> {
    let msg = ExecuteMsg::Deposit {
        pool,
        amounts: vec![each.into(); 2],
        min_lp: Uint128::zero(),
        deadline: mars.now(),
    };
    mars.tell_treasury(Owner, &msg).map(drop)
}

#[test]
fn yield_positions_count_losses_immediately_and_profits_when_withdrawn() {
    let (mut mars, pool) = with_yield();
    let external = mars.solvency().external_low.u128();
    deposit(&mut mars, pool, 100 * THOUSAND).unwrap();
    mars.advance_fresh(1);
    let near = |one: u128, other: u128| one.abs_diff(other) <= 10;
    assert!(near(mars.solvency().external_low.u128(), external));
    // Trades leave fees in the pool, which do not count as profit yet.
    let (usdc, busd) = (mars.asset(Usdc), mars.asset(Busd));
    for _ in 0..4 {
        mars.swap(Trader, &usdc, 500 * THOUSAND, &[hop(pool, &busd)]).unwrap();
        mars.swap(Trader, &busd, 500 * THOUSAND, &[hop(pool, &usdc)]).unwrap();
    }
    mars.advance_fresh(1);
    assert!(mars.solvency().external_low.u128() <= external);
    let lp = mars.position(pool).position.lp.u128();
    let kept = mars.snapshot();
    remove(&mut mars, pool, lp).unwrap();
    let profit = mars.solvency().external_low.u128() - external;
    assert!(profit > ONE, "{profit}");
    mars.assert_invariants();
    // BUSD falls, and the loss counts before anything is withdrawn.
    mars.restore(&kept);
    let fallen = mars.snapshot();
    mars.move_price(Busd, "0.9");
    let even = mars.solvency().external_low.u128();
    assert!(even < external - 9 * THOUSAND);
    // It counts even more once the pool is full of BUSD.
    mars.restore(&fallen);
    mars.swap(Trader, &busd, 700 * THOUSAND, &[hop(pool, &usdc)]).unwrap();
    mars.advance_fresh(1);
    mars.move_price(Busd, "0.9");
    assert!(mars.solvency().external_low.u128() < even - 5 * THOUSAND);
}

#[test]
fn a_yield_position_counts_at_most_its_share_of_the_invariant() {
    let (mut mars, pool) = with_yield();
    let amounts = vec![(400 * THOUSAND).into(), Uint128::zero()];
    let one_sided = ExecuteMsg::Deposit { pool, amounts, min_lp: Uint128::zero(), deadline: mars.now() };
    mars.tell_treasury(Owner, &one_sided).unwrap();
    mars.advance_fresh(1);
    let (entry, state) = (mars.position(pool), mars.swap_pool(pool));
    // D has 18 decimals. Each of the two assets is rounded down twice.
    let share = entry.position.lp.multiply_ratio(mars.pool_value(&state) / 10u128.pow(12), state.lp_supply);
    let counted = entry.fair[0] + entry.fair[1];
    assert!((share.u128() - 4..=share.u128()).contains(&counted.u128()), "{counted} of {share}");
}

#[test]
fn a_yield_position_compares_cost_and_value_in_whole_coins() {
    let mut mars = with_pools();
    let (coin, scale) = (list_stablecoin(&mut mars, 8, "1"), 100);
    let pool = mars.create_stable(100, &[mars.asset(Usdc), coin]);
    mars.provide(Trader, pool, &[MILLION, MILLION * scale]).unwrap();
    mars.register_position(pool, PositionKind::Yield).unwrap();
    mars.next_epoch();
    let amounts = vec![THOUSAND.into(), Uint128::zero()];
    let one_sided = ExecuteMsg::Deposit { pool, amounts, min_lp: Uint128::zero(), deadline: mars.now() };
    mars.tell_treasury(Owner, &one_sided).unwrap();
    mars.advance_fresh(1);
    // The position holds about 500 of each coin, and the deposit cost less than 0.1% in fees.
    let fair = mars.position(pool).fair;
    let counted = fair[0].u128() + fair[1].u128() / scale;
    assert!((999 * ONE..THOUSAND).contains(&counted), "{counted}");
}

#[test]
fn a_yield_position_counts_at_most_what_can_be_withdrawn() {
    let (mut mars, pool) = with_yield();
    deposit(&mut mars, pool, ONE).unwrap();
    let lp = mars.position(pool).position.lp.u128();
    remove(&mut mars, pool, lp - 2).unwrap();
    mars.swap(Trader, &mars.asset(Usdc), 500 * THOUSAND, &[hop(pool, &mars.asset(Busd))]).unwrap();
    mars.advance_fresh(1);
    // The rest cost one unit of each asset, and now holds 1.5 and 0.5.
    assert_eq!(mars.position(pool).fair, [1, 0].map(Uint128::new));
}

#[test]
fn refusals_of_a_deposit() {
    let (mut mars, pool) = with_yield();
    let code = |result: Result<_, Refusal>| result.unwrap_err().code;
    refused(
        deposit(&mut mars, pool, 200 * THOUSAND + 1),
        RefusalCode::Balance,
        200 * THOUSAND + 1,
        200 * THOUSAND,
    );
    let cap = ExecuteMsg::UpdatePosition { pool, cap: Some((20 * ONE).into()), exit_only: None };
    mars.tell_treasury(Owner, &cap).unwrap();
    deposit(&mut mars, pool, 10 * ONE).unwrap();
    refused(deposit(&mut mars, pool, ONE), RefusalCode::PositionCap, 22 * ONE, 20 * ONE);
    assert_eq!(code(deposit(&mut mars, USDM_USDC, ONE)), RefusalCode::InvalidInput);
    let one_amount = ExecuteMsg::Deposit {
        pool,
        amounts: vec![ONE.into()],
        min_lp: Uint128::zero(),
        deadline: mars.now(),
    };
    refused(
        mars.tell_treasury(Owner, &one_amount),
        RefusalCode::InvalidInput,
        1,
        "2 amounts of a yield position",
    );
    assert_eq!(mars.allocate(Keeper, pool, ONE).unwrap_err().code, RefusalCode::Unauthorized);
    let close = ExecuteMsg::UpdatePosition { pool, cap: None, exit_only: Some(true) };
    mars.tell_treasury(Owner, &close).unwrap();
    assert_eq!(code(deposit(&mut mars, pool, 1)), RefusalCode::ExitOnly);
    // It can still be withdrawn.
    let lp = mars.position(pool).position.lp.u128();
    remove(&mut mars, pool, lp).unwrap();
}

/// Some tokens reject an allowance of zero.
#[test]
fn a_deposit_of_one_asset_does_not_call_the_other_token() {
    let mut mars = with_pools();
    let dollar = list_dollar(&mut mars);
    mars.mint_with(Minter, Mint::of(dollar.clone(), 200 * THOUSAND)).unwrap();
    let assets = [mars.asset(Usdc), dollar];
    let pool = mars.create_stable(100, &assets);
    mars.provide(Trader, pool, &[MILLION, MILLION]).unwrap();
    mars.register_position(pool, PositionKind::Yield).unwrap();
    mars.next_epoch();
    let allowances = |amounts: [u128; 2], mars: &mut Mars| -> usize {
        let amounts = amounts.map(Uint128::new).to_vec();
        let deposit = ExecuteMsg::Deposit { pool, amounts, min_lp: Uint128::zero(), deadline: mars.now() };
        let response = mars.tell_treasury(Owner, &deposit).unwrap();
        let told = response.events.iter().flat_map(|event| &event.attributes);
        told.filter(|told| told.value == "increase_allowance").count()
    };
    assert_eq!(allowances([10 * THOUSAND, 0], &mut mars), 0);
    assert_eq!(allowances([0, 20 * THOUSAND], &mut mars), 1);
    let cost = mars.position(pool).position.cost;
    assert_eq!(cost, [10 * THOUSAND, 20 * THOUSAND].map(Uint128::new));
}

#[test]
fn asset_caps_include_liquidity_in_pools() {
    let (mut mars, pool) = with_yield();
    deposit(&mut mars, pool, 100 * THOUSAND).unwrap();
    let cap = ExecuteMsg::UpdateAsset {
        asset: mars.unchecked(Busd),
        cap: Some((200 * THOUSAND).into()),
        listed: None,
    };
    mars.tell_treasury(Owner, &cap).unwrap();
    refused(mars.mint(Minter, Busd, 1), RefusalCode::AssetCap, 200 * THOUSAND + 1, 200 * THOUSAND);
    refused(mars.fund_surplus(Owner, Busd, 1), RefusalCode::AssetCap, 200 * THOUSAND + 1, 200 * THOUSAND);
}

#[test]
fn nothing_can_be_spent_below_a_control_ratio_of_two() {
    let mut mars = with_pools();
    let spend = |amount: u128, to: &str| ExecuteMsg::Spend {
        asset: mars_types::AssetUnchecked::native("uusdc"),
        amount: amount.into(),
        recipient: to.into(),
    };
    let to = Stranger.addr().into_string();
    mars.tell_treasury(Owner, &spend(ONE, &to)).unwrap();
    assert_eq!(mars.balance(Stranger, Usdc), ONE);
    // 900 M XMS at $0.0033 are worth less than twice the 1.5 M of assets.
    mars.fix_price(Xms, "0.0033");
    mars.next_epoch();
    let refusal = mars.tell_treasury(Owner, &spend(ONE, &to)).unwrap_err();
    assert_eq!((refusal.code, refusal.limit.as_str()), (RefusalCode::ControlRatio, "20000"));
    mars.remove_price(Xms);
    mars.next_epoch();
    refused(mars.tell_treasury(Owner, &spend(ONE, &to)), RefusalCode::ControlRatio, "unknown", 20_000);
    mars.fix_price(Xms, "0.25");
    mars.next_epoch();
    assert_eq!(
        mars.tell_treasury(Owner, &spend(2_000 * MILLION, &to)).unwrap_err().code,
        RefusalCode::Balance
    );
    let treasury = mars.treasury.to_string();
    assert_eq!(
        mars.tell_treasury(Owner, &spend(ONE, &treasury)).unwrap_err().code,
        RefusalCode::InvalidInput
    );
}

#[test]
fn buying_or_selling_usdm_in_the_treasurys_pool_moves_coverage_only_by_the_swap_fee() {
    let mut mars = with_pools();
    for _ in 0..8 {
        mars.allocate(Keeper, USDM_USDC, 3_700 * ONE).unwrap();
        mars.next_epoch();
    }
    let (before, calm) = (mars.solvency(), mars.snapshot());
    let (usdc, usdm) = (mars.asset(Usdc), usdm(&mars));
    for (offer, ask) in [(&usdc, &usdm), (&usdm, &usdc)] {
        mars.restore(&calm);
        mars.swap(Minter, offer, 300 * THOUSAND, &[hop(USDM_USDC, ask)]).unwrap();
        mars.advance_fresh(5);
        let after = mars.solvency();
        assert!(after.user_owned.abs_diff(before.user_owned).u128() > 15 * THOUSAND);
        assert_eq!(after.coverage, Some(Uint128::new(10_000)), "{offer}");
    }
}
