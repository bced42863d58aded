//! Epoch closes and the limits that they set.

use cosmwasm_std::testing::{mock_dependencies, mock_env};
use cosmwasm_std::{Deps, Env, Uint128};
use cw20::Cw20ExecuteMsg;
use mars_testing::Actor::{Attacker, Keeper, Minter, Owner};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{attribute, decimal, event, message, refused, Mars};
use mars_treasury::limits::epoch::CurrentEpoch;
use mars_treasury::state::State;
use mars_treasury::valuation::prices::Prices;
use mars_types::treasury::{CapTerm, ExecuteMsg};
use mars_types::{Bps, RefusalCode};

use super::grown::ceiling_of_100_million;
use super::{MILLION, ONE, THOUSAND};

#[test]
fn the_first_call_in_an_epoch_closes_the_previous_one() {
    let mut mars = Mars::deploy();
    let response = mars.poke(Keeper).unwrap();
    let closed = event(&response, "mars_epoch");
    assert_eq!(attribute(closed, "epoch"), mars.epoch_now().to_string());
    assert_eq!(attribute(closed, "circulating"), (900 * MILLION).to_string());
    assert_eq!(attribute(closed, "raw"), (90 * MILLION).to_string());
    assert_eq!(attribute(closed, "ceiling"), (1_020 * THOUSAND).to_string());
    assert_eq!(attribute(closed, "cap_user"), (1_020 * THOUSAND).to_string());
    assert_eq!(attribute(closed, "user_owned"), "0");

    // The second call in the same epoch changes nothing.
    mars.advance(179);
    let before = mars.epoch();
    let response = mars.poke(Keeper).unwrap();
    assert!(response.events.iter().all(|event| event.ty != "wasm-mars_epoch"));
    assert_eq!(mars.epoch(), before);
    assert_eq!(mars.now() - before.closed_at, 179);
}

#[test]
fn an_epoch_is_180_seconds_of_block_time() {
    let mut mars = Mars::deploy();
    mars.poke(Keeper).unwrap();
    mars.advance_fresh(179);
    assert_eq!(mars.epoch().ceiling.u128(), 1_020 * THOUSAND);
    mars.advance_fresh(1);
    assert_eq!(mars.epoch().ceiling.u128(), 1_040_400 * ONE);
    assert_eq!(mars.epoch().closed_at, mars.now());
}

#[test]
fn mints_and_redemptions_close_the_epoch_too() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 100 * THOUSAND).unwrap();
    mars.next_epoch();
    mars.redeem(Minter, 10 * ONE).unwrap();
    let closed_at = mars.now();
    mars.advance_fresh(60);
    assert_eq!(mars.epoch().closed_at, closed_at);
    // Funding the reserve does not.
    mars.next_epoch();
    mars.fund_reserve(Owner, ONE).unwrap();
    mars.advance_fresh(60);
    assert_eq!(mars.epoch().closed_at, mars.now());
}

#[test]
fn the_price_term() {
    let mut mars = Mars::builder().reserve(0).xms_price("0.25").build();
    let epoch = mars.epoch();
    assert_eq!(epoch.circulating.u128(), 1_000 * MILLION);
    assert_eq!(epoch.xms_price, Some(decimal("0.25")));
    assert_eq!(epoch.price_term.unwrap().u128(), 100 * MILLION);
    assert_eq!(epoch.raw.unwrap().u128(), 100 * MILLION);
    assert_eq!(epoch.depth, None);
    mars.move_price(Xms, "0.275");
    assert_eq!(mars.epoch().raw.unwrap().u128(), 110 * MILLION);
}

#[test]
fn room_is_what_user_owned_usdm_leaves() {
    let mut mars = ceiling_of_100_million();
    mars.mint(Minter, Usdc, 45 * MILLION).unwrap();
    let epoch = mars.epoch();
    assert_eq!(epoch.cap_user.u128(), 100 * MILLION);
    assert_eq!(epoch.room.u128(), 55 * MILLION);
    assert_eq!(epoch.binding, CapTerm::Price);
    mars.assert_invariants();
}

#[test]
fn the_price_term_with_less_xms_in_circulation() {
    let mut mars = Mars::builder().reserve(0).xms_price("0.5").build();
    let holder = mars.deploy_holder(700 * MILLION);
    let add = vec![holder.into_string()];
    mars.tell_treasury(Owner, &ExecuteMsg::UpdateNonCirculating { add, remove: vec![] }).unwrap();
    let epoch = mars.epoch();
    assert_eq!(epoch.circulating.u128(), 300 * MILLION);
    assert_eq!(epoch.price_term.unwrap().u128(), 60 * MILLION);
    // Without a pool, depth is not a limit (R80).
    assert_eq!(epoch.raw.unwrap().u128(), 60 * MILLION);
}

#[test]
fn the_ceiling_rises_two_percent_per_epoch() {
    let mut mars = Mars::builder().reserve(0).xms_price("0.15").build();
    assert_eq!(mars.epoch().raw.unwrap().u128(), 60 * MILLION);
    for ceiling in [1_020_000, 1_040_400, 1_061_208] {
        mars.poke(Keeper).unwrap();
        let epoch = mars.epoch();
        assert_eq!(epoch.ceiling.u128(), ceiling * ONE);
        assert_eq!(epoch.cap_user.u128(), ceiling * ONE);
        assert_eq!(epoch.binding, CapTerm::Ceiling);
        mars.next_epoch();
    }
}

#[test]
fn a_dip_costs_one_epoch() {
    let mut mars = ceiling_of_100_million();
    for (price, ceiling, cap) in [
        ("0.125", 98 * MILLION, 50 * MILLION),
        ("0.25", 99_960 * THOUSAND, 99_960 * THOUSAND),
        ("0.25", 100 * MILLION, 100 * MILLION),
    ] {
        mars.fix_price(Xms, price);
        mars.next_epoch();
        mars.poke(Keeper).unwrap();
        let epoch = mars.epoch();
        assert_eq!((epoch.ceiling.u128(), epoch.cap_user.u128()), (ceiling, cap));
    }
}

#[test]
fn growth_counts_skipped_epochs_up_to_the_daily_limit() {
    let mut mars = ceiling_of_100_million();
    mars.fix_price(Xms, "0.5");
    assert_eq!(mars.now() % 86_400, 86_400 - 180);
    let evening = mars.snapshot();
    for (epochs, millions) in [(1, 102), (5, 110), (12, 124), (400, 124)] {
        mars.restore(&evening);
        mars.advance_fresh(epochs * 180);
        mars.poke(Keeper).unwrap();
        let epoch = mars.epoch();
        assert_eq!(epoch.raw.unwrap().u128(), 200 * MILLION);
        assert_eq!(epoch.ceiling.u128(), millions * MILLION, "{epochs} epochs");
    }
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    assert_eq!(mars.epoch().ceiling.u128(), 125 * MILLION);
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    assert_eq!(mars.epoch().ceiling.u128(), 125 * MILLION);
    // A new day has a new base.
    mars.next_day();
    mars.poke(Keeper).unwrap();
    assert_eq!(mars.epoch().ceiling.u128(), 155 * MILLION);
}

#[test]
fn without_circulating_xms_the_cap_is_zero() {
    let mut mars = Mars::builder().reserve(0).build();
    let holder = mars.deploy_holder(1_000 * MILLION);
    let add = vec![holder.to_string()];
    mars.tell_treasury(Owner, &ExecuteMsg::UpdateNonCirculating { add, remove: vec![] }).unwrap();
    mars.poke(Keeper).unwrap();
    let epoch = mars.epoch();
    assert_eq!((epoch.cap_user.u128(), epoch.ceiling.u128()), (0, MILLION));
    refused(mars.mint(Minter, Usdc, ONE), RefusalCode::SupplyCap, ONE, 0);
    // 20 M XMS at $0.25 support 2 M.
    mars.set_holder(&holder, Some(980 * MILLION));
    let record = ExecuteMsg::RecordNonCirculating { contract: holder.to_string() };
    mars.tell_treasury(Keeper, &record).unwrap();
    mars.next_epoch();
    let epoch = mars.epoch();
    assert_eq!(epoch.raw.unwrap().u128(), 2 * MILLION);
    assert_eq!((epoch.cap_user.u128(), epoch.ceiling.u128()), (1_020 * THOUSAND, 1_020 * THOUSAND));
}

#[test]
fn the_budgets_of_forty_million() {
    let mut mars = ceiling_of_100_million();
    mars.mint(Minter, Usdc, 40 * MILLION).unwrap();
    let epoch = mars.epoch();
    assert_eq!(epoch.epoch_budget.capacity.u128(), 400 * THOUSAND);
    assert_eq!(epoch.epoch_budget.level.u128(), 400 * THOUSAND);
    assert_eq!(epoch.day_budget.capacity.u128(), 4 * MILLION);
    assert_eq!(epoch.day_budget.level.u128(), 4 * MILLION);
}

#[test]
fn the_daily_budget_refills_every_second() {
    let mut mars = Mars::builder()
        .params(|params| {
            params.ceiling.floor = Uint128::new(10 * MILLION);
            params.mint_limit =
                mars_types::treasury::MintLimit { rate: Bps(0), floor: Uint128::new(10 * MILLION) };
            params.epoch_budget.of_user_owned = Bps(1_000);
        })
        .build();
    mars.mint(Minter, Usdc, 10 * MILLION).unwrap();
    mars.next_epoch();
    mars.redeem(Minter, MILLION).unwrap();
    assert_eq!(mars.epoch().day_budget.level.u128(), 0);
    // There are 9 M of user-owned USDM now; what was used still counts towards the capacity.
    assert_eq!(mars.epoch().day_budget.capacity.u128(), MILLION);
    let emptied = mars.snapshot();
    // 2,083.33 and 41,666.67 are freed, of which a tenth goes with the smaller capacity.
    for (seconds, level) in [(180, 1_874_999_999), (3_600, 37_499_999_999)] {
        mars.restore(&emptied);
        mars.advance_fresh(seconds);
        assert_eq!(mars.epoch().day_budget.level.u128(), level);
        mars.poke(Keeper).unwrap();
        assert_eq!(mars.epoch().day_budget.level.u128(), level);
    }
    mars.advance_fresh(86_400);
    let budget = mars.epoch().day_budget;
    assert_eq!([budget.capacity.u128(), budget.level.u128()], [900 * THOUSAND; 2]);
}

#[test]
fn without_a_price_the_cap_cannot_rise_and_minting_stops() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 100 * THOUSAND).unwrap();
    let before = mars.epoch();
    mars.silence(Xms);
    // The limits of this epoch are set, so a price that becomes stale within it stops nothing.
    mars.advance_fresh(170);
    mars.mint(Minter, Usdc, ONE).unwrap();
    mars.next_epoch();
    let refusal = mars.mint(Minter, Usdc, ONE).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::NoPrice);
    assert!(refusal.message.contains(mars.xms.as_str()), "{refusal}");
    mars.poke(Keeper).unwrap();
    let epoch = mars.epoch();
    assert_eq!(epoch.binding, CapTerm::NoPrice);
    assert_eq!((epoch.xms_price, epoch.price_term, epoch.raw), (None, None, None));
    assert_eq!((epoch.ceiling, epoch.cap_user), (before.ceiling, before.cap_user));
    assert_eq!(mars.mint(Minter, Usdc, ONE).unwrap_err().code, RefusalCode::NoPrice);
    // A price that returns within the epoch counts from the next epoch close.
    mars.restore_feeders(Xms, "0.25");
    assert_eq!(mars.mint(Minter, Usdc, ONE).unwrap_err().code, RefusalCode::NoPrice);
    mars.next_epoch();
    mars.mint(Minter, Usdc, ONE).unwrap();
}

#[test]
fn after_a_first_epoch_close_without_a_price_the_cap_is_zero() {
    let mut mars = Mars::deploy();
    mars.remove_price(Xms);
    mars.poke(Keeper).unwrap();
    let epoch = mars.epoch();
    assert_eq!((epoch.cap_user.u128(), epoch.ceiling.u128()), (0, MILLION));
    assert_eq!(mars.mint(Minter, Usdc, ONE).unwrap_err().code, RefusalCode::NoPrice);
}

#[test]
fn skipped_epochs_need_only_one_epoch_close() {
    let mut mars = Mars::deploy();
    mars.poke(Keeper).unwrap();
    mars.advance_fresh(3 * 180);
    mars.poke(Keeper).unwrap();
    // 3 × 2% of 1,020,000 at once, not compounded.
    assert_eq!(mars.epoch().ceiling.u128(), 1_081_200 * ONE);
}

#[test]
fn the_ceiling_respects_the_daily_limit() {
    let mut mars = Mars::deploy();
    for _ in 0..40 {
        mars.poke(Keeper).unwrap();
        mars.next_epoch();
    }
    assert_eq!(mars.epoch().ceiling.u128(), 1_250 * THOUSAND);
    mars.next_day();
    mars.poke(Keeper).unwrap();
    assert_eq!(mars.epoch().ceiling.u128(), 1_550 * THOUSAND);
}

#[test]
fn a_fall_of_xms_lowers_the_cap_immediately_and_forces_nobody() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 900 * THOUSAND).unwrap();
    // 900 M XMS at $0.001 support 360,000.
    mars.fix_price(Xms, "0.001");
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    let epoch = mars.epoch();
    assert_eq!(epoch.cap_user.u128(), 360 * THOUSAND);
    assert_eq!(epoch.user_owned.u128(), 900 * THOUSAND);
    assert_eq!((epoch.room.u128(), epoch.binding), (0, CapTerm::Price));
    refused(mars.mint(Minter, Usdc, 1), RefusalCode::SupplyCap, 900 * THOUSAND + 1, 360 * THOUSAND);
    assert_eq!(mars.usdm_of(Minter), 900 * THOUSAND);
    mars.assert_invariants();
}

#[test]
fn burning_usdm_makes_room_immediately_and_burning_xms_at_the_next_epoch_close() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 500 * THOUSAND).unwrap();
    let room = mars.epoch().room.u128();
    let burn = |amount: u128| Cw20ExecuteMsg::Burn { amount: Uint128::new(amount) };
    let usdm = mars.usdm.clone();
    mars.transact(Minter, vec![message(&usdm, &burn(200 * THOUSAND), vec![])]).unwrap();
    assert_eq!(mars.epoch().room.u128(), room + 200 * THOUSAND);
    let xms = mars.xms.clone();
    mars.transact(Attacker, vec![message(&xms, &burn(50 * MILLION), vec![])]).unwrap();
    assert_eq!(mars.epoch().circulating.u128(), 900 * MILLION);
    mars.next_epoch();
    assert_eq!(mars.epoch().circulating.u128(), 850 * MILLION);
    mars.assert_invariants();
}

#[test]
fn the_mint_limit_follows_the_cap() {
    let mut mars = ceiling_of_100_million();
    mars.update_params(|params| params.mint_limit.rate = Bps(500)).unwrap();
    // 5% of 100 M. The lower capacity cuts the level immediately.
    let limit = mars.epoch().mint_limit;
    assert_eq!((limit.capacity.u128(), limit.level.u128()), (5 * MILLION, 5 * MILLION));
    refused(mars.mint(Minter, Usdc, 5 * MILLION + 1), RefusalCode::MintLimit, 5 * MILLION + 1, 5 * MILLION);
    mars.mint(Minter, Usdc, 5 * MILLION).unwrap();
}

#[test]
fn within_an_epoch_the_limits_depend_on_no_other_contract() {
    let mut mars = Mars::deploy();
    mars.poke(Keeper).unwrap();
    let storage = mars.app.contract_storage(&mars.treasury);
    let state = State::load(&*storage).unwrap();
    let mut mock = mock_dependencies();
    let no_prices = Prices::query(mock.as_ref(), &mars.oracle, vec![], None);
    mock.querier.update_wasm(|query| panic!("unexpected {query:?}"));
    let deps = Deps { storage: &*storage, ..mock.as_ref() };
    let env = Env { block: mars.app.block_info(), ..mock_env() };
    let epoch = CurrentEpoch::now(deps, &env).unwrap().closed(deps, &env, &state, &no_prices).unwrap();
    assert_eq!(epoch.state.cap_user, mars.epoch().cap_user);
}
