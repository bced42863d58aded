//! The figures in contracts/hyperlane/README.md, for a route at its cap.

use mars_testing::hyperlane::ETHEREUM;
use mars_testing::Actor::{Attacker, Minter, Stranger};

use crate::{deliver, used_for, DAY, HOUR, ONE};

#[test]
fn lying_validators_take_one_daily_limit_and_then_its_refill() {
    let mut mars = used_for(10);
    let forged = mars.burn_remotely(ETHEREUM, 0, Attacker, u128::MAX);
    assert_eq!(deliver(&mut mars, &forged), Ok(100_000 * ONE));
    mars.advance(HOUR);
    assert_eq!(deliver(&mut mars, &forged), Ok(4_166_666_666));
}

#[test]
fn without_a_pause_they_also_take_what_people_send_during_the_vote() {
    let mut mars = used_for(10);
    // The minter stands for both the thief and the senders, so that it never runs out of coins.
    let forged = mars.burn_remotely(ETHEREUM, 0, Minter, u128::MAX);
    let mut taken = deliver(&mut mars, &forged).unwrap();
    mars.send_to_remote(Minter, ETHEREUM, 50_000 * ONE).unwrap();
    for _ in 0..13 {
        mars.advance(DAY);
        mars.send_to_remote(Minter, ETHEREUM, 50_000 * ONE).unwrap();
        taken += deliver(&mut mars, &forged).unwrap();
    }
    assert_eq!(taken, 1_200_000 * ONE);
}

#[test]
fn everybody_returns_in_four_days_or_in_nine_against_round_trips() {
    for (round_trips, days) in [(false, 4), (true, 9)] {
        let mut mars = used_for(10);
        let holders = mars.burn_remotely(ETHEREUM, 0, Stranger, 450_000 * ONE);
        let last_holder = mars.burn_remotely(ETHEREUM, 1, Stranger, 50_000 * ONE);
        // This makes room below the cap for the round trips.
        let (start, mut paid) = (mars.now(), deliver(&mut mars, &last_holder).unwrap());
        for nonce in 2.. {
            if round_trips {
                let amount = mars.hyperlane_route(ETHEREUM).out.level.u128();
                mars.send_to_remote(Minter, ETHEREUM, amount).unwrap();
                let back = mars.burn_remotely(ETHEREUM, nonce, Minter, amount);
                assert_eq!(deliver(&mut mars, &back), Ok(amount));
            }
            if !mars.hyperlane_route(ETHEREUM).home.level.is_zero() {
                paid += deliver(&mut mars, &holders).unwrap();
            }
            if paid == 500_000 * ONE {
                break;
            }
            mars.advance(3 * HOUR);
        }
        assert_eq!(mars.now() - start, days * DAY);
    }
}
