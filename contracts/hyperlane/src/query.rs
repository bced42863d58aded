use cosmwasm_std::{Deps, Env, Storage, Uint128};
use mars_access::load_switch;
use mars_types::hyperlane::{ConfigResponse, RouteResponse, RoutesResponse, Switch};
use mars_types::pause::PausesResponse;
use mars_types::{Invariant, InvariantsResponse};

use crate::error::Result;
use crate::state::{self, Config, CONFIG};

pub fn config(storage: &dyn Storage) -> Result<ConfigResponse> {
    let Config { domain, denom, .. } = CONFIG.load(storage)?;
    Ok(ConfigResponse { domain, denom, guardian: mars_access::guardian(storage)? })
}

pub fn routes(storage: &dyn Storage, env: &Env) -> Result<RoutesResponse> {
    let time = env.block.time.seconds();
    let paused = |switch: Switch| load_switch(storage, &switch.to_string()).map(|state| state.paused(time));
    let route = |domain| {
        let ledger = state::ledger(storage, time, domain)?;
        Ok(RouteResponse {
            terms: state::terms(storage, domain)?,
            sent: ledger.sent,
            returned: ledger.returned,
            escrow: ledger.escrow()?,
            out: ledger.out,
            home: ledger.home,
            out_paused: paused(Switch::Out(domain))?,
            home_paused: paused(Switch::Home(domain))?,
        })
    };
    Ok(RoutesResponse {
        time,
        routes: state::domains(storage)?.into_iter().map(route).collect::<Result<_>>()?,
    })
}

pub fn pauses(storage: &dyn Storage, env: &Env) -> Result<PausesResponse<Switch>> {
    let switches =
        state::domains(storage)?.into_iter().flat_map(|domain| [Switch::Out(domain), Switch::Home(domain)]);
    Ok(mars_access::query_pauses(storage, env, switches)?)
}

pub fn invariants(deps: Deps, env: &Env) -> Result<InvariantsResponse> {
    let mut escrows = Uint128::zero();
    for domain in state::domains(deps.storage)? {
        escrows =
            escrows.checked_add(state::ledger(deps.storage, env.block.time.seconds(), domain)?.escrow()?)?;
    }
    let coins = deps.querier.query_balance(&env.contract.address, CONFIG.load(deps.storage)?.denom)?;
    Ok(vec![Invariant::at_most("escrows_covered", escrows, coins.amount)].into())
}
