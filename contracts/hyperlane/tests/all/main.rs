//! Tests of the Hyperlane contract with the whole protocol deployed.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod access;
mod agents;
mod inbound;
mod lifecycle;
mod losses;
mod model;
mod outbound;
mod routes;

use cw_multi_test::AppResponse;
use mars_testing::hyperlane::{Burn, Validator, ETHEREUM, VALIDATORS};
use mars_testing::Actor::{Minter, Owner, Stranger};
use mars_testing::{attribute, event, Mars, Token};
use mars_types::hyperlane::{ExecuteMsg, RouteTerms};
use mars_types::Refusal;

const ONE: u128 = 1_000_000;
const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;
const AVALANCHE: u32 = 43_114;
const SUCCESSORS: [Validator; 3] = [Validator(6), Validator(7), Validator(8)];

/// One unused route, and a minter with 600,000 USDM in coins.
fn opened() -> Mars {
    let mut mars = Mars::deploy();
    mars.open_coins();
    mars.open_hyperlane();
    for _ in 0..3 {
        mars.mint(Minter, Token::Usdc, 200_000 * ONE).unwrap();
        mars.advance_fresh(DAY);
    }
    mars.pay_coins(Minter, Minter, &mars.usdm.clone(), 600_000 * ONE).unwrap();
    mars
}

/// The route has carried its limit of 50,000 USDM for some days, and both limits are full again.
fn used_for(days: u64) -> Mars {
    let mut mars = opened();
    for _ in 0..days {
        mars.send_to_remote(Minter, ETHEREUM, 50_000 * ONE).unwrap();
        mars.advance(DAY);
    }
    mars
}

fn revise(
    mars: &mut Mars,
    domain: u32,
    change: impl FnOnce(&mut RouteTerms),
) -> Result<AppResponse, Refusal> {
    let mut terms = mars.hyperlane_route(domain).terms;
    change(&mut terms);
    mars.tell_hyperlane(Owner, &ExecuteMsg::SetRoute(terms))
}

fn appoint(mars: &mut Mars, domain: u32, validators: &[Validator]) {
    revise(mars, domain, |terms| {
        terms.revision += 1;
        terms.validators = validators.iter().map(|each| each.address()).collect();
    })
    .unwrap();
}

/// Returns the installment that was paid.
fn deliver_by(mars: &mut Mars, burn: &Burn, signers: &[Validator]) -> Result<u128, Refusal> {
    let response = mars.tell_hyperlane(Stranger, &burn.signed_by(signers))?;
    Ok(attribute(event(&response, "mars_route_returned"), "amount").parse().unwrap())
}

fn deliver(mars: &mut Mars, burn: &Burn) -> Result<u128, Refusal> {
    deliver_by(mars, burn, &VALIDATORS[..3])
}
