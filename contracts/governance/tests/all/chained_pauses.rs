//! A guardian and a pauser try to stop redemption indefinitely by pausing its dependencies one
//! after the other.

use cosmwasm_std::CosmosMsg;
use mars_testing::Actor::{Guardian, Keeper, Minter, Owner};
use mars_testing::Token::{Btc, Usdc, Xms};
use mars_testing::{attribute, event, refused, Actor, Mars, USDM_USDC, XMS_USDC};
use mars_types::oracle::{self, PoolRules, SourceUnchecked};
use mars_types::treasury::{self, SwitchUnchecked};
use mars_types::{swap, Refusal, RefusalCode};

use super::{DAY, ONE};

/// XMS is priced by its pool with USDC, and the keeper is the pauser of the swap contract.
fn protocol() -> Mars {
    let mut mars = Mars::deploy();
    mars.open_pools();
    mars.mint(Minter, Usdc, 1_000 * ONE).unwrap();
    let source = SourceUnchecked::Twap {
        swap: mars.swap.to_string(),
        pools: vec![XMS_USDC],
        rules: PoolRules::default(),
    };
    mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset: mars.unchecked(Xms), source }).unwrap();
    mars.silence(Xms);
    mars.tell_swap(Owner, &swap::ExecuteMsg::SetPauser { pauser: Some(Keeper.addr().into_string()) })
        .unwrap();
    mars.hand_over();
    mars.advance_fresh(DAY);
    mars
}

/// Every way to stop redemption.
fn stops(mars: &Mars) -> [(Actor, CosmosMsg); 6] {
    let of_treasury = |switch| mars.call(&mars.treasury, &treasury::ExecuteMsg::Pause { switch });
    let price = |token| mars.call(&mars.oracle, &oracle::ExecuteMsg::Pause { asset: mars.unchecked(token) });
    let pool = mars.call(&mars.swap, &swap::ExecuteMsg::Pause { switch: swap::Switch::Swap(XMS_USDC) });
    [
        (Guardian, of_treasury(SwitchUnchecked::Redeem)),
        (Guardian, of_treasury(SwitchUnchecked::Settle)),
        (Guardian, price(Xms)),
        (Guardian, price(Usdc)),
        (Guardian, pool.clone()),
        (Keeper, pool),
    ]
}

/// Returns the end of the pause.
fn pause(mars: &mut Mars, (who, message): (Actor, CosmosMsg)) -> Result<u64, Refusal> {
    let response = mars.transact(who, vec![message])?;
    Ok(attribute(event(&response, "mars_pause"), "until").parse().unwrap())
}

#[test]
fn any_pause_starts_a_shared_seven_day_cooldown() {
    let mut mars = protocol();
    for first in stops(&mars) {
        let start = mars.now();
        assert_eq!(pause(&mut mars, first), Ok(start + 3 * DAY));
        for wait in [3 * DAY, 7 * DAY - 1] {
            mars.advance(wait);
            for next in stops(&mars) {
                let now = mars.now();
                refused(pause(&mut mars, next), RefusalCode::PauseResting, now, start + 10 * DAY);
            }
        }
        mars.advance(1);
    }
}

#[test]
fn later_pauses_end_with_the_first_and_redemption_resumes() {
    let mut mars = protocol();
    let end = mars.now() + 3 * DAY;
    for stop in stops(&mars).into_iter().take(5) {
        assert_eq!(pause(&mut mars, stop), Ok(end));
        mars.advance(DAY / 2);
    }
    mars.advance_fresh(end - mars.now());
    mars.advance_fresh(5);
    assert!(mars.redeem(Minter, ONE).is_ok());
}

#[test]
fn other_prices_and_pools_keep_their_own_periods() {
    let mut mars = protocol();
    let [redeem, ..] = stops(&mars);
    pause(&mut mars, redeem).unwrap();
    mars.advance(3 * DAY);
    let of_swap = |switch| mars.call(&mars.swap, &swap::ExecuteMsg::Pause { switch });
    for (message, days) in [
        (mars.call(&mars.oracle, &oracle::ExecuteMsg::Pause { asset: mars.unchecked(Btc) }), 3),
        (of_swap(swap::Switch::Swap(USDM_USDC)), 14),
        (of_swap(swap::Switch::Provide(XMS_USDC)), 14),
    ] {
        assert_eq!(pause(&mut mars, (Guardian, message)), Ok(mars.now() + days * DAY));
    }
}

#[test]
fn the_dao_can_pause_during_the_cooldown() {
    let mut mars = protocol();
    let [redeem, ..] = stops(&mars);
    pause(&mut mars, redeem).unwrap();
    mars.advance(3 * DAY);
    for (_, message) in stops(&mars) {
        let response = mars.transact(mars.governance.clone(), vec![message]).unwrap();
        assert_eq!(attribute(event(&response, "mars_pause"), "until"), "owner");
    }
}
