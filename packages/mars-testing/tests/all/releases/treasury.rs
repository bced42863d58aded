//! What an upgrade means for exits, queued claims and positions.

use mars_testing::Actor::{Keeper, Minter, Owner};
use mars_testing::{Contract, Mars, Token, USDM_USDC, XMS_USDC};
use mars_types::treasury::{ClaimsResponse, ExecuteMsg, QueryMsg};
use mars_types::{Bps, RefusalCode};

use super::state_of;
use crate::{ONE, THOUSAND};

fn upgraded(release: &str) -> Mars {
    let mut mars = Mars::import_state(&state_of(release));
    for contract in Contract::ALL {
        if ![Contract::Lp, Contract::Outbox].contains(&contract) && mars.has(contract) {
            mars.migrate(contract).unwrap();
        }
    }
    mars.next_epoch();
    mars
}

#[test]
fn queued_claims_are_paid_and_exits_cost_the_new_fee() {
    for release in ["0.1.0", "0.15.0"] {
        let mut mars = upgraded(release);
        let all = QueryMsg::Claims { owner: None, start_after: None, limit: None };
        let claims = mars.ask_treasury::<ClaimsResponse>(&all).claims;
        let waiting: Vec<_> = claims.iter().map(|claim| (claim.id, claim.usdm.u128())).collect();
        assert_eq!(waiting, [(0, 30 * ONE), (2, 50_123_456)], "{release}");
        assert_eq!(mars.exit_window().fee, Bps(5));
        mars.claim_basket_with(Minter, Some(2), None, mars.any_basket()).unwrap();
        assert_eq!(mars.settle(Keeper, 30).unwrap().claims[0].burned.u128(), 30 * ONE);
        mars.claim_basket(Minter, THOUSAND).unwrap();
        mars.assert_invariants();
    }
}

#[test]
fn backing_that_was_paired_with_xms_counts_until_the_owner_withdraws_it() {
    for release in ["0.1.0", "0.15.0"] {
        let mut mars = upgraded(release);
        let position = mars.position(XMS_USDC).position;
        assert!(position.exit_only && !mars.position(USDM_USDC).position.exit_only, "{release}");
        assert_eq!(mars.allocate(Keeper, XMS_USDC, ONE).unwrap_err().code, RefusalCode::ExitOnly);
        let before = mars.solvency().external_low;
        let remove = ExecuteMsg::Remove { pool: XMS_USDC, lp: position.lp, deadline: mars.now() };
        mars.tell_treasury(Owner, &remove).unwrap();
        // Of 1,234 USDC.
        assert!(mars.solvency().external_low.abs_diff(before).u128() < 5 * ONE, "{release}");
        mars.assert_invariants();
    }
}

#[test]
fn exits_use_the_stored_anchor_from_the_first_block() {
    for release in ["0.1.0", "0.15.0", "0.16.0", "0.17.0"] {
        let mut mars = upgraded(release);
        let quote =
            |mars: &Mars| mars.simulate_basket(None, Some(THOUSAND), mars.any_basket()).result().unwrap();
        mars.advance(1);
        let honest = quote(&mars);
        mars.set_price(Token::Usdc, "0.5");
        assert_eq!(quote(&mars).paid, honest.paid, "{release}");
    }
}
