//! Opening, changing and pausing routes.

use mars_testing::hyperlane::{evm_address, terms, Validator, ETHEREUM, MARS};
use mars_testing::refused;
use mars_testing::Actor::{Guardian, Minter, Owner, Stranger};
use mars_types::hyperlane::{ExecuteMsg, QueryMsg, RouteTerms, Switch};
use mars_types::InvariantsResponse;
use mars_types::RefusalCode::{Duplicate, InvalidInput, NotFound, Paused, RouteLimit, TooMany};

use crate::{deliver, opened, revise, used_for, DAY, ONE, SUCCESSORS};

#[test]
fn every_term_is_checked() {
    type Change = fn(&mut RouteTerms);
    let cases: [(&str, Change); 19] = [
        ("domain", |terms| terms.domain = MARS),
        ("name length", |terms| terms.name = "a".repeat(33)),
        ("name", |terms| terms.name = "ethereuM".into()),
        ("name", |terms| terms.name = "1".into()),
        ("address_bytes", |terms| terms.address_bytes = 21),
        ("router", |terms| terms.address_bytes = 32),
        ("router length", |terms| terms.router = [1; 20].into()),
        ("tree", |terms| terms.tree = evm_address(0)),
        ("number of validators", |terms| {
            terms.validators = (1..22).map(|key| Validator(key).address()).collect()
        }),
        ("validator length", |terms| terms.validators[0] = evm_address(1)),
        ("validators", |terms| terms.validators[0] = terms.validators[4].clone()),
        ("validators", |terms| terms.validators[0] = [0; 20].into()),
        ("threshold", |terms| terms.validators.push(Validator(6).address())),
        ("threshold", |terms| terms.threshold = 6),
        ("cap", |terms| terms.cap = u128::MAX.into()),
        ("home", |terms| terms.home = (ONE - 1).into()),
        ("out", |terms| terms.out = (50_000 * ONE + 1).into()),
        ("fee", |terms| terms.fee = u128::MAX.into()),
        ("fee_recipient", |terms| terms.fee_recipient = "relayer".into()),
    ];
    let mut mars = opened();
    for (field, change) in cases {
        assert_eq!(
            revise(&mut mars, ETHEREUM, change).unwrap_err().message,
            format!("invalid value for {field}")
        );
    }
    let itself = mars.hyperlane.to_string();
    let revised = revise(&mut mars, ETHEREUM, |terms| terms.fee_recipient.clone_from(&itself));
    refused(revised, InvalidInput, itself, "another account");
}

#[test]
fn there_are_at_most_eight_routes_with_distinct_names() {
    let mut mars = opened();
    for domain in 2..=8 {
        mars.tell_hyperlane(Owner, &ExecuteMsg::SetRoute(terms(domain))).unwrap();
    }
    refused(mars.tell_hyperlane(Owner, &ExecuteMsg::SetRoute(terms(9))), TooMany, 9, 8);
    refused(revise(&mut mars, 8, |terms| terms.name = "chain-2".into()), Duplicate, "chain-2", "once");
    revise(&mut mars, 8, |terms| terms.name = "base".into()).unwrap();
}

#[test]
fn only_a_transfer_makes_the_router_permanent() {
    let mut mars = opened();
    let refill = ExecuteMsg::Refill { domain: ETHEREUM };
    refused(mars.pay_hyperlane(Minter, 1, &refill), InvalidInput, ETHEREUM, "a route that has been used");
    revise(&mut mars, ETHEREUM, |terms| terms.router = evm_address(2)).unwrap();
    mars.send_to_remote(Minter, ETHEREUM, ONE).unwrap();
    let burn = mars.burn_remotely(ETHEREUM, 0, Stranger, ONE);
    deliver(&mut mars, &burn).unwrap();
    let revised = revise(&mut mars, ETHEREUM, |terms| terms.router = evm_address(3));
    refused(revised, InvalidInput, evm_address(3), evm_address(2));
}

#[test]
fn a_routine_proposal_neither_blocks_nor_undoes_a_change_of_validators() {
    let mut mars = opened();
    let routine = ExecuteMsg::SetRoute(RouteTerms { out: 0u128.into(), ..terms(ETHEREUM) });
    let validators = SUCCESSORS.map(Validator::address).into();
    let repair = ExecuteMsg::SetRoute(RouteTerms { revision: 2, validators, ..terms(ETHEREUM) });
    for msg in [&routine, &repair] {
        mars.tell_hyperlane(Owner, msg).unwrap();
    }
    refused(mars.tell_hyperlane(Owner, &routine), InvalidInput, 1, "at least 3");
    refused(revise(&mut mars, ETHEREUM, |terms| terms.revision = 1), InvalidInput, 1, "at least 2");
    refused(revise(&mut mars, ETHEREUM, |terms| terms.threshold = 2), InvalidInput, 2, "at least 3");
    refused(revise(&mut mars, ETHEREUM, |terms| terms.tree = evm_address(2)), InvalidInput, 2, "at least 3");
}

#[test]
fn a_repair_that_unpauses_succeeds_after_the_pause_has_lapsed() {
    let (mut mars, switch) = (opened(), Switch::Home(ETHEREUM));
    mars.tell_hyperlane(Guardian, &ExecuteMsg::Pause { switch }).unwrap();
    mars.advance(14 * DAY);
    refused(
        mars.tell_hyperlane(Guardian, &ExecuteMsg::Unpause { switch }),
        NotFound,
        switch,
        "an active pause",
    );
    mars.tell_hyperlane(Owner, &ExecuteMsg::Unpause { switch }).unwrap();
    let mistyped = ExecuteMsg::Unpause { switch: Switch::Home(9) };
    refused(mars.tell_hyperlane(Owner, &mistyped), NotFound, 9, "an existing entry");
}

#[test]
fn a_retired_route_still_pays_returns_and_reopens_with_an_empty_limit() {
    let mut mars = used_for(1);
    revise(&mut mars, ETHEREUM, |terms| terms.out = 0u128.into()).unwrap();
    let burn = mars.burn_remotely(ETHEREUM, 0, Stranger, ONE);
    assert_eq!(deliver(&mut mars, &burn), Ok(ONE));
    mars.advance(DAY);
    revise(&mut mars, ETHEREUM, |terms| terms.out = ONE.into()).unwrap();
    refused(mars.send_to_remote(Minter, ETHEREUM, 1), RouteLimit, 1, 0);
}

#[test]
fn the_guardian_renews_a_pause_until_new_validators_are_in_place() {
    let mut mars = used_for(1);
    let pause = |switch| ExecuteMsg::Pause { switch };
    refused(mars.tell_hyperlane(Guardian, &pause(Switch::Home(9))), NotFound, 9, "an existing entry");
    for _ in 0..2 {
        mars.tell_hyperlane(Guardian, &pause(Switch::Home(ETHEREUM))).unwrap();
        mars.advance(13 * DAY);
    }
    let (burn, end) = (mars.burn_remotely(ETHEREUM, 0, Stranger, ONE), mars.now() + DAY);
    refused(deliver(&mut mars, &burn), Paused, "home:1", end);
    mars.advance(DAY);
    assert_eq!(deliver(&mut mars, &burn), Ok(ONE));
}

#[test]
fn the_invariant_notices_missing_coins() {
    let mut mars = used_for(1);
    mars.assert_hyperlane();
    mars.destroy_coins(mars.hyperlane.clone(), 1, "uusdm");
    assert!(!mars.ask_hyperlane::<InvariantsResponse>(&QueryMsg::Invariants {}).hold);
}
