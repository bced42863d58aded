//! Attack: mint or exit in the first block after the chain was halted. The feeders report at once, but pools
//! still have last week's price, and so do all their averages.

use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Trader};
use mars_testing::Token::{Eth, Usdc};
use mars_testing::{decimal, hop, Mars};
use mars_types::oracle::{ExecuteMsg, PoolRules, SourceUnchecked};
use mars_types::RefusalCode;

use super::{wide_classes, MILLION, THOUSAND};

const DAY: u64 = 86_400;

/// Ether is priced by its pool of 2,000 ether at $3,000, and the treasury holds some.
fn priced_by_its_pool() -> (Mars, u32) {
    let mut mars = wide_classes().build();
    mars.mint(Minter, Usdc, 700 * THOUSAND).unwrap();
    mars.mint(Minter, Eth, Eth.units(10)).unwrap();
    let pool = mars.create_pool(&[Eth, Usdc].map(|token| mars.asset(token)));
    mars.provide(Owner, pool, &[Eth.units(2_000), 6 * MILLION]).unwrap();
    mars.advance_fresh(DAY);
    mars.silence(Eth);
    let (swap, pools) = (mars.swap.to_string(), vec![pool]);
    let source = SourceUnchecked::Twap { swap, pools, rules: PoolRules::default() };
    let asset = mars.unchecked(Eth);
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset, source }).unwrap();
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    mars.mint(Attacker, Eth, Eth.units(1)).unwrap();
    (mars, pool)
}

#[test]
fn nobody_can_mint_at_last_weeks_price() {
    let (mut mars, pool) = priced_by_its_pool();
    let eth = mars.asset(Eth);
    mars.halt(7 * DAY);
    mars.refresh();
    // Elsewhere ether has fallen to $1,800, and the first trader moves the pool there: √(3,000 ÷ 1,800) ×
    // 2,000 = 2,582.
    let usdc = mars.asset(Usdc);
    mars.swap(Trader, &eth, Eth.units(582), &[hop(pool, &usdc)]).unwrap();
    let refusal = mars.mint(Attacker, Eth, Eth.units(1)).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::NoPrice, "{refusal}");
    let receipt = mars.claim_basket(Minter, THOUSAND).unwrap();
    // An exit gets its share of the ether all the same.
    assert!(receipt.paid.iter().any(|paid| paid.asset == eth), "{receipt:?}");

    mars.advance_fresh(5);
    let receipt = mars.mint(Attacker, Eth, Eth.units(1)).unwrap();
    assert!(receipt.price < decimal("1805"), "{receipt:?}");
}

#[test]
fn a_pool_without_trades_for_a_week_still_provides_a_price() {
    let (mut mars, _) = priced_by_its_pool();
    for _ in 0..7 * 24 * 2 {
        mars.advance_fresh(1_800);
    }
    mars.mint(Attacker, Eth, Eth.units(1)).unwrap();
}
