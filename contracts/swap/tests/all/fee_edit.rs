//! A fee in a different unit than the check of the curve, as with Uranium in 2021. Here fees have the same
//! unit everywhere, and changing one between two trades does not lose anything.

use mars_testing::Actor::{Attacker, Owner};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{hop, Mars, USDM_USDC, XMS_USDC};
use mars_types::swap::{ExecuteMsg, Fee};
use mars_types::{Asset, Bps};

use super::{MILLION, ONE};

const FEES: [(u16, u16); 5] = [(1, 0), (4, 2), (30, 5), (100, 0), (100, 50)];

fn set(mars: &mut Mars, pool: u32, (total, protocol): (u16, u16)) {
    let fee = Fee { total: Bps(total), protocol: Bps(protocol) };
    mars.tell_swap(Owner, &ExecuteMsg::SetFee { pool, fee }).unwrap();
}

/// The test helpers check after every trade that the invariant of the pool did not fall.
#[test]
fn changing_a_fee_between_two_trades_loses_nothing() {
    let mut mars = Mars::deploy();
    mars.open_pools();
    mars.mint(Owner, Usdc, MILLION / 10).unwrap();
    mars.give_usdm(Owner, Attacker, MILLION / 10);
    let ([xms, usdc], usdm) = ([Xms, Usdc].map(|token| mars.asset(token)), Asset::Cw20(mars.usdm.clone()));
    let start = mars.snapshot();
    for (pool, own) in [(XMS_USDC, &xms), (USDM_USDC, &usdm)] {
        for (before, after) in FEES.iter().flat_map(|one| FEES.iter().map(move |other| (*one, *other))) {
            for (offer, ask) in [(own, &usdc), (&usdc, own)] {
                for amount in [7 * ONE + 1, 50_000 * ONE] {
                    mars.restore(&start);
                    set(&mut mars, pool, before);
                    let got =
                        mars.swap(Attacker, offer, amount, &[hop(pool, ask)]).unwrap().ask.amount.u128();
                    set(&mut mars, pool, after);
                    let back = mars.swap(Attacker, ask, got, &[hop(pool, offer)]).unwrap();
                    let lost = amount - back.ask.amount.u128();
                    // Both fees, compounded.
                    let least = amount * u128::from(before.0 + after.0) / 10_000 * 98 / 100;
                    assert!(
                        lost >= least.max(1),
                        "{before:?} {after:?}: {lost} of {amount} is less than {least}"
                    );
                }
            }
            mars.assert_invariants();
        }
    }
}
