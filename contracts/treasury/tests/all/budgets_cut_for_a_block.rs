//! Attack: move the price of a pool for the single block of an epoch close. A budget is cut to its new
//! capacity immediately, while the daily one takes a day to refill. Lowering the XMS price removes most of
//! its depth, and selling USDM into its pool makes more of it look treasury-owned instead of user-owned.

use cosmwasm_std::Uint128;
use mars_testing::Actor::{Attacker, Keeper, Minter, Owner};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{hop, Mars, USDM_USDC, XMS_USDC};
use mars_types::oracle::{ExecuteMsg, PoolRules, SourceUnchecked};
use mars_types::Asset;

use super::positions::with_pools;
use super::{MILLION, ONE, THOUSAND};

/// XMS is priced by its pool, with 2 M USDC.
pub fn priced_by_its_pool() -> Mars {
    let mut mars = with_pools();
    let (swap, pools) = (mars.swap.to_string(), vec![XMS_USDC]);
    let source = SourceUnchecked::Twap { swap, pools, rules: PoolRules::default() };
    let asset = mars.unchecked(Xms);
    mars.silence(Xms);
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset, source }).unwrap();
    for _ in 0..2 {
        mars.next_epoch();
        mars.poke(Keeper).unwrap();
    }
    mars
}

/// The attacker's amounts of both assets of the pool, in µUSD.
pub fn worth(mars: &Mars) -> u128 {
    mars.xms_of(Attacker) / 4 + mars.balance(Attacker, Usdc)
}

/// Buys XMS until its price is $0.25 again.
pub fn bring_back(mars: &mut Mars) {
    let (xms, usdc) = (mars.asset(Xms), mars.asset(Usdc));
    let [x, y] = mars.reserves(XMS_USDC)[..] else { unreachable!() };
    mars.swap(Attacker, &usdc, (x * y / 4).isqrt() - y, &[hop(XMS_USDC, &xms)]).unwrap();
}

#[test]
fn budgets_are_unchanged_once_the_price_is_back() {
    let mut mars = priced_by_its_pool();
    let before = mars.epoch();
    let (xms, usdc) = (mars.asset(Xms), mars.asset(Usdc));
    mars.advance_fresh(175);
    let owned = worth(&mars);
    mars.swap(Attacker, &xms, 72 * MILLION, &[hop(XMS_USDC, &usdc)]).unwrap();
    mars.next_epoch();
    mars.poke(Attacker).unwrap();
    // The cap is limited by the actual depth at that price.
    assert!(mars.epoch().raw.unwrap().u128() < before.raw.unwrap().u128() / 9);
    bring_back(&mut mars);
    // It costs the attacker some $100,000.
    let cost = owned - worth(&mars);
    assert!((90 * THOUSAND..110 * THOUSAND).contains(&cost), "{cost}");
    for _ in 0..2 {
        mars.next_epoch();
        mars.poke(Keeper).unwrap();
    }
    let after = mars.epoch();
    assert_eq!(after.epoch_budget.level, before.epoch_budget.level);
    assert_eq!(after.day_budget.level, before.day_budget.level);
    mars.redeem(Minter, 10 * THOUSAND).unwrap();
}

#[test]
fn selling_usdm_into_the_treasurys_pool_cuts_no_budget() {
    let mut mars = with_pools();
    mars.give_usdm(Minter, Attacker, 400 * THOUSAND);
    // The treasury owns half of what is left.
    let lp = mars.lp_of(Owner, USDM_USDC);
    mars.withdraw(Owner, USDM_USDC, lp * 97 / 100).unwrap();
    for _ in 0..4 {
        mars.next_epoch();
        mars.allocate(Keeper, USDM_USDC, 3_700 * ONE).unwrap();
    }
    for _ in 0..480 {
        mars.next_epoch();
    }
    mars.poke(Keeper).unwrap();
    let before = mars.epoch();
    assert_eq!(before.day_budget.level, before.day_budget.capacity);
    mars.advance_fresh(175);
    let (usdm, usdc) = (Asset::Cw20(mars.usdm.clone()), mars.asset(Usdc));
    let sold = mars.swap(Attacker, &usdm, 26 * THOUSAND, &[hop(USDM_USDC, &usdc)]).unwrap();
    mars.next_epoch();
    let owned = mars.solvency().treasury_owned_now.u128();
    assert!(owned > 25 * THOUSAND, "{owned}");
    mars.poke(Attacker).unwrap();
    mars.swap(Attacker, &usdc, sold.ask.amount.u128(), &[hop(USDM_USDC, &usdm)]).unwrap();
    let after = mars.epoch();
    // Except for the pool's fees and the change of its average.
    assert!(after.day_budget.level + Uint128::new(ONE) >= before.day_budget.level, "{after:?} {before:?}");
}
