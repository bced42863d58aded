//! The guardian and the pauser can keep redemption and its prices paused until the DAO has acted.

use cosmwasm_std::{to_json_vec, CosmosMsg};
use mars_testing::Actor::{Guardian, Keeper, Minter, Owner};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{attribute, event, refused, Actor, Mars, XMS_USDC};
use mars_types::oracle::{self, PoolRules, SourceUnchecked};
use mars_types::pause::PausesResponse;
use mars_types::treasury::{self, SwitchUnchecked};
use mars_types::{swap, Pause, PauseSwitch, Refusal, RefusalCode};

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
fn every_pause_can_be_renewed_without_a_gap_and_repeated_after_its_end() {
    let mut mars = protocol();
    for wait in [0, 14 * DAY - 1, 14 * DAY] {
        mars.advance(wait);
        for stop in stops(&mars) {
            assert_eq!(pause(&mut mars, stop), Ok(mars.now() + 14 * DAY));
        }
    }
    mars.advance_fresh(14 * DAY);
    mars.advance_fresh(5);
    mars.redeem(Minter, ONE).unwrap();
}

#[test]
fn a_price_from_a_paused_pool_is_refused_with_the_end_of_the_pause() {
    let mut mars = protocol();
    let [.., pool] = stops(&mars);
    mars.advance_fresh(5);
    let until = pause(&mut mars, pool).unwrap();
    refused(mars.price(Xms), RefusalCode::Paused, "swap:1", until);
}

#[test]
fn cooldowns_stored_by_earlier_releases_are_neither_reported_nor_applied() {
    let mut mars = protocol();
    let now = mars.now();
    let running = Some(Pause { since: now, until: Some(now + 3 * DAY) });
    let stored = to_json_vec(&PauseSwitch { pause: running, guardian_rests_until: now + 10 * DAY }).unwrap();
    let xms = mars.asset(Xms).key();
    for (contract, name) in [(&mars.treasury, "redeem"), (&mars.oracle, &xms), (&mars.swap, "swap:1")] {
        mars.app.contract_storage_mut(contract).set(format!("\0\x08switches{name}").as_bytes(), &stored);
    }
    let prices: oracle::SourcesResponse =
        mars.ask_oracle(&oracle::QueryMsg::Sources { start_after: None, limit: Some(40) });
    let pools: PausesResponse<swap::Switch> =
        mars.ask_swap(&swap::QueryMsg::Pauses { start_after: None, limit: None });
    let mut states: Vec<_> = mars.pauses().pauses.iter().map(|entry| entry.state).collect();
    states.extend(prices.sources.iter().map(|entry| entry.switch));
    states.extend(pools.pauses.iter().map(|entry| entry.state));
    states.retain(|state| *state != PauseSwitch::default());
    assert_eq!(states, [PauseSwitch { pause: running, guardian_rests_until: 0 }; 3]);
    let upgraded = mars.snapshot();
    for wait in [DAY, 4 * DAY] {
        mars.restore(&upgraded);
        mars.advance(wait);
        for stop in stops(&mars) {
            assert_eq!(pause(&mut mars, stop), Ok(now + wait + 14 * DAY));
        }
    }
}
