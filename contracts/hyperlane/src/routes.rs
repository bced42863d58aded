//! Opening, changing, pausing and refilling routes.

use cosmwasm_std::{Addr, DepsMut, Env, MessageInfo, Response, Storage, Uint128};
use mars_access::{assert_owner, AccessError};
use mars_types::hyperlane::{RouteTerms, Switch, MAX_ROUTES};
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::{checked_address, events, InvalidInput, ListError, TokenBucket};

use crate::error::Result;
use crate::outbound::attached;
use crate::state::{self, Ledger, CONFIG, LEDGERS, TERMS};

pub fn set_route(deps: DepsMut, env: &Env, sender: Addr, terms: &RouteTerms) -> Result<Response> {
    assert_owner(deps.storage, &sender)?;
    terms.check()?;
    if checked_address(deps.api, "fee_recipient", &terms.fee_recipient)? == env.contract.address {
        return Err(InvalidInput::new("fee_recipient", &terms.fee_recipient, "another account").into());
    }
    assert_fits(deps.storage, terms)?;

    let now = env.block.time.seconds();
    let ledger = match TERMS.may_load(deps.storage, terms.domain)? {
        Some(old) => {
            let ledger = state::ledger(deps.storage, now, terms.domain)?;
            assert_replaces(terms, &old, &ledger)?;
            Ledger { out: ledger.out.resized(terms.out), home: ledger.home.resized(terms.home), ..ledger }
        }
        None => Ledger {
            sent: Uint128::zero(),
            returned: Uint128::zero(),
            out: TokenBucket::full(terms.out, now),
            home: TokenBucket::full(terms.home, now),
        },
    };
    TERMS.save(deps.storage, terms.domain, terms)?;
    LEDGERS.save(deps.storage, terms.domain, &ledger)?;
    Ok(Response::new()
        .add_attribute("action", "set_route")
        .add_event(events::LimitsSet { sender, what: "set_route".into() }))
}

/// Checks the terms against this network's domain and the other routes.
fn assert_fits(storage: &dyn Storage, terms: &RouteTerms) -> Result<()> {
    if terms.domain == CONFIG.load(storage)?.domain {
        return Err(InvalidInput::new("domain", terms.domain, "another chain's domain").into());
    }
    let mut others = state::domains(storage)?;
    others.retain(|domain| *domain != terms.domain);
    ListError::unless_at_most("routes", others.len().saturating_add(1), MAX_ROUTES)?;
    for domain in others {
        if state::terms(storage, domain)?.name == terms.name {
            return Err(ListError::duplicate("a route of this name", &terms.name).into());
        }
    }
    Ok(())
}

fn assert_replaces(new: &RouteTerms, old: &RouteTerms, ledger: &Ledger) -> Result<()> {
    let min = new.min_revision(old);
    if u64::from(new.revision) < min {
        return Err(InvalidInput::new("revision", new.revision, format!("at least {min}")).into());
    }
    // Another router would strand the tokens of the old one. The router's length fixes `address_bytes` too.
    if !ledger.sent.is_zero() && new.router != old.router {
        return Err(InvalidInput::new("router of a used route", &new.router, &old.router).into());
    }
    Ok(())
}

pub fn pause(deps: DepsMut, env: &Env, sender: &Addr, switch: Switch) -> Result<Response> {
    state::terms(deps.storage, switch.domain())?;
    Ok(mars_access::pause_switch(deps, env, sender, &switch.to_string(), GUARDIAN_PAUSE)?)
}

pub fn unpause(storage: &mut dyn Storage, env: &Env, sender: &Addr, switch: Switch) -> Result<Response> {
    state::terms(storage, switch.domain())?;
    match mars_access::unpause(storage, env, sender, &switch.to_string()) {
        // A proposal that replaces the validators and unpauses must not fail because the pause has lapsed.
        Err(AccessError::NotPaused { .. }) if assert_owner(storage, sender).is_ok() => {
            let event = events::Unpaused { sender: sender.clone(), switch: switch.to_string() };
            Ok(Response::new().add_attribute("action", "unpause").add_event(event))
        }
        result => Ok(result?),
    }
}

pub fn refill(storage: &mut dyn Storage, env: &Env, info: MessageInfo, domain: u32) -> Result<Response> {
    let mut ledger = state::ledger(storage, env.block.time.seconds(), domain)?;
    let amount = attached(&info.funds, &CONFIG.load(storage)?.denom)?;
    // Otherwise, a third party's gift would make a mistaken router permanent while its route is still closed.
    if ledger.sent.is_zero() {
        return Err(InvalidInput::new("domain", domain, "a route that has been used").into());
    }
    ledger.sent = ledger.sent.checked_add(amount)?;
    LEDGERS.save(storage, domain, &ledger)?;
    Ok(Response::new().add_attribute("action", "refill").add_event(events::RouteRefilled {
        sender: info.sender,
        domain,
        amount,
    }))
}
