//! The only provider of a registered pool withdraws, and then makes the dust that is left look deep.

use mars_testing::Actor::{Attacker, Owner};
use mars_testing::Token::{Busd, Xms};
use mars_testing::{hop, Mars, Token, XMS_USDC};
use mars_types::oracle::{ExecuteMsg, MarketResponse, PoolRules, QueryMsg, SourceUnchecked};

const ONE: u128 = 1_000_000;
/// Depth of the honest pool, and of the attacker's before the withdrawal, in µUSD.
const HONEST: u128 = 2_000_000 * ONE;
const WITHDRAWN: u128 = 100_000 * ONE;

/// Returns the attacker's pool, emptied in this block.
fn emptied() -> (Mars, u32) {
    let mut mars = Mars::deploy();
    mars.open_pools();
    let pool = mars.create_pool(&[Xms, Busd].map(|token| mars.asset(token)));
    mars.provide(Attacker, pool, &[4 * WITHDRAWN, WITHDRAWN]).unwrap();
    let source = SourceUnchecked::Twap {
        swap: mars.swap.to_string(),
        pools: vec![XMS_USDC, pool],
        rules: PoolRules::default(),
    };
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset: mars.unchecked(Xms), source }).unwrap();
    mars.silence(Xms);
    mars.advance_fresh(3_600);
    mars.advance_fresh(1);
    assert_eq!(depth(&mars), HONEST + WITHDRAWN);
    mars.withdraw(Attacker, pool, mars.lp_of(Attacker, pool)).unwrap();
    (mars, pool)
}

fn depth(mars: &Mars) -> u128 {
    let response: MarketResponse = mars.ask_oracle(&QueryMsg::Market { asset: mars.unchecked(Xms) });
    response.market.unwrap().depth.unwrap().u128()
}

fn trade(mars: &mut Mars, pool: u32, offer: Token, ask: Token, amount: u128) {
    let (offer, ask) = (mars.asset(offer), mars.asset(ask));
    mars.swap(Attacker, &offer, amount, &[hop(pool, &ask)]).unwrap();
}

/// The fees of two trades far larger than the pool multiply the value of its locked LP base units.
fn inflate_lp_units(mars: &mut Mars, pool: u32) {
    trade(mars, pool, Busd, Xms, 1_000 * ONE);
    let balancing = (4 * mars.reserves(pool).iter().product::<u128>()).isqrt();
    trade(mars, pool, Xms, Busd, balancing);
}

#[test]
fn fees_in_a_drained_pool_add_no_depth() {
    let (mut mars, pool) = emptied();
    inflate_lp_units(&mut mars, pool);
    mars.advance_fresh(1);
    assert!((HONEST..=HONEST + WITHDRAWN).contains(&depth(&mars)), "{}", depth(&mars));
    mars.advance_fresh(1_799);
    assert!(depth(&mars) < HONEST + 10 * ONE, "{}", depth(&mars));
}

#[test]
fn refilling_the_pool_does_not_bring_the_false_depth_back() {
    let (mut mars, pool) = emptied();
    inflate_lp_units(&mut mars, pool);
    mars.provide(Attacker, pool, &[2 * WITHDRAWN, WITHDRAWN / 2]).unwrap();
    mars.advance_fresh(1);
    assert!(depth(&mars) <= HONEST + WITHDRAWN, "{}", depth(&mars));
}

/// The average √k is still that of the full pool, and would be worth more at a higher price.
#[test]
fn pumping_a_drained_pool_adds_no_depth() {
    let (mut mars, pool) = emptied();
    trade(&mut mars, pool, Busd, Xms, ONE);
    for block in 0..150 {
        mars.advance_fresh(5);
        // Each change lets the recorded price rise by another tenth.
        let reserves = mars.reserves(pool);
        mars.provide(Attacker, pool, &[1, reserves[1] / reserves[0] + 1]).unwrap();
        assert!(depth(&mars) <= HONEST + WITHDRAWN, "block {block}: {}", depth(&mars));
    }
}
