use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_types::events;
use mars_types::governance::{Choice, Status};

use crate::error::ContractError;
use crate::power;
use crate::state::{self, Cast, CASTS, TALLIES};

/// Casts a vote using the voter's power at the proposal's snapshot height.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    voter: Addr,
    id: u64,
    choice: Choice,
    without: &[String],
) -> Result<Response, ContractError> {
    let (proposal, mut votes) = state::load(deps.storage, id)?;
    let status = proposal.status(&votes, &env.block);
    if status != Status::Active {
        return Err(ContractError::WrongStatus { status, allowed: "active" });
    }
    if CASTS.has(deps.storage, (id, &voter)) {
        return Err(ContractError::Voted { voter: voter.into_string(), proposal: id });
    }
    let sources = power::sources(deps.storage, without)?;
    let tracks_circulating = votes.circulating.is_some();
    let (circulating, others) = sources
        .into_iter()
        .partition(|source| tracks_circulating && power::is_staking_source(deps.as_ref(), source));
    let power_in = |sources| power::at(deps.as_ref(), sources, voter.as_str(), proposal.snapshot);
    let circulating = power_in(circulating)?;
    let power = mars_math::plus(circulating, power_in(others)?)?;
    if power == 0 {
        return Err(ContractError::NoPower { voter: voter.into_string(), height: proposal.snapshot });
    }
    votes.all.add(choice, power)?;
    if let Some(votes) = &mut votes.circulating {
        votes.add(choice, circulating)?;
    }
    TALLIES.save(deps.storage, id, &votes)?;
    CASTS.save(deps.storage, (id, &voter), &Cast { choice, power })?;
    Ok(Response::new().add_attribute("action", "vote").add_event(events::Voted {
        proposal: id,
        voter,
        choice,
        power: power.into(),
    }))
}
