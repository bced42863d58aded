//! Attack: wash trading in the attacker's own pool. LPs recover 25 of the 30 bp fee, and only
//! half of the remainder is rebated.

use mars_testing::Actor::{Attacker, Owner};
use mars_testing::{hop, Token, Trade};
use mars_types::incentives::Purpose;
use mars_types::swap::ExecuteMsg as Swap;

use super::{funded, DAY, ONE};

#[test]
fn an_owner_of_the_whole_pool_pays_more_than_they_earn() {
    let mut mars = funded();
    mars.fund_rewards(Owner, Purpose::Trades, 1_000_000 * ONE).unwrap();
    let [busd, usdc] = [Token::Busd, Token::Usdc].map(|token| mars.asset(token));
    let pool = mars.create_pool(&[busd.clone(), usdc.clone()]);
    mars.provide(Attacker, pool, &[1_000_000 * ONE; 2]).unwrap();
    mars.tell_swap(Owner, &Swap::SetMined { pool, dollar: Some(usdc.clone().into()) }).unwrap();
    mars.next_day();
    let day = (mars.now() / DAY).try_into().unwrap();
    let owned = |mars: &mars_testing::Mars| {
        let pool = mars.swap_pool(pool);
        let inside: u128 = pool.reserves.iter().map(|amount| amount.u128()).sum();
        mars.balance(Attacker, Token::Usdc) + mars.balance(Attacker, Token::Busd) + inside
    };
    let before = owned(&mars);
    for round in 0..40 {
        let (offer, ask) = if round % 2 == 0 { (&busd, &usdc) } else { (&usdc, &busd) };
        let trade = Trade::of(offer.clone(), 200_000 * ONE, vec![hop(pool, ask)]).mined_by(Attacker);
        mars.swap_with(Attacker, &trade).unwrap();
    }
    let lost = before - owned(&mars);
    mars.next_day();
    let earned = mars.claim_trades(Attacker, &[day]).unwrap();
    // XMS at $0.25, and it vests over half a year.
    let worth = earned / 4;
    assert!(lost > 3_000 * ONE && worth <= lost / 2, "{worth} for {lost}");
}

#[test]
fn an_absurd_price_in_an_abandoned_pool_earns_nothing() {
    let mut mars = funded();
    mars.fund_rewards(Owner, Purpose::Trades, 1_000_000 * ONE).unwrap();
    let [xms, busd] = [Token::Xms, Token::Busd].map(|token| mars.asset(token));
    let pool = mars.create_pool(&[xms.clone(), busd.clone()]);
    mars.tell_swap(Owner, &Swap::SetMined { pool, dollar: Some(busd.clone().into()) }).unwrap();
    // 10,000 dollars for an XMS.
    mars.provide(Attacker, pool, &[100 * ONE, 1_000_000 * ONE]).unwrap();
    mars.next_day();
    let day = (mars.now() / DAY).try_into().unwrap();
    let trade = Trade::of(busd, 900_000 * ONE, vec![hop(pool, &xms)]).mined_by(Attacker);
    mars.swap_with(Attacker, &trade).unwrap();
    mars.next_day();
    assert_eq!(mars.claim_trades(Attacker, &[day]).unwrap_err().code, mars_types::RefusalCode::TooSmall);
}
