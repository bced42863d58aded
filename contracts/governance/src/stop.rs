//! Vetoing and cancelling proposals.

use cosmwasm_std::{Addr, DepsMut, Env, Response, Uint128};
use mars_types::governance::{Status, MAX_REASON};
use mars_types::{events, InvalidInput};

use crate::error::ContractError;
use crate::power;
use crate::state::{self, Proposal, Stage, CONTENTS, PARAMS, PROPOSALS};
use crate::weight::Registry;

/// Vetoes a proposal before it is executed. Only the guardian can veto, until its role expires
/// (R66).
pub fn veto(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    id: u64,
    reason: String,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    if !mars_access::guardian(deps.storage)?.is_some_and(|guardian| guardian.may_act(&sender, now)) {
        return Err(ContractError::NotGuardian { sender: sender.into_string() });
    }
    if reason.len() > MAX_REASON {
        let length = format!("{} bytes", reason.len());
        return Err(InvalidInput::new("reason", length, format!("{MAX_REASON} bytes")).into());
    }
    let (proposal, votes) = state::load(deps.storage, id)?;
    let status = proposal.status(&votes, &env.block);
    let open = [Status::Pending, Status::Active, Status::Succeeded, Status::Queued, Status::Ready];
    if !open.contains(&status) {
        return Err(ContractError::WrongStatus {
            status,
            allowed: "pending, active, succeeded, queued, ready",
        });
    }
    let messages = CONTENTS.load(deps.storage, id)?.messages;
    if Registry::load(deps.storage, env)?.is_beyond_veto(&messages) {
        return Err(ContractError::BeyondVeto { proposal: id });
    }
    PROPOSALS.save(deps.storage, id, &Proposal { stage: Stage::Vetoed { at: now }, ..proposal })?;
    Ok(Response::new().add_attribute("action", "veto").add_event(events::Vetoed {
        proposal: id,
        sender,
        reason,
    }))
}

/// The proposer can cancel before voting starts. Anyone can cancel before voting ends if the
/// proposer falls below the threshold, which defeats spam from redelegating the same votes to many
/// proposers.
pub fn cancel(deps: DepsMut, env: &Env, sender: Addr, id: u64) -> Result<Response, ContractError> {
    let (proposal, votes) = state::load(deps.storage, id)?;
    let now = env.block.time.seconds();
    let status = proposal.status(&votes, &env.block);
    if !matches!(status, Status::Pending | Status::Active) {
        return Err(ContractError::WrongStatus { status, allowed: "pending, active" });
    }
    let proposer_can_cancel = sender == proposal.proposer && status == Status::Pending;
    if !proposer_can_cancel {
        let height = env.block.height.saturating_sub(1);
        let sources = power::sources(deps.storage, &[])?;
        let power = power::at(deps.as_ref(), sources, proposal.proposer.as_str(), height)?;
        let min = power::threshold(&PARAMS.load(deps.storage)?, proposal.supply)?;
        if power >= min {
            return Err(ContractError::CannotCancel {
                sender: sender.into_string(),
                power: Uint128::new(power),
                min: Uint128::new(min),
            });
        }
    }
    PROPOSALS.save(deps.storage, id, &Proposal { stage: Stage::Cancelled { at: now }, ..proposal })?;
    Ok(Response::new()
        .add_attribute("action", "cancel")
        .add_event(events::Cancelled { proposal: id, sender }))
}
