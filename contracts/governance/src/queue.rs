use cosmwasm_std::{DepsMut, Env, Response};
use mars_types::events;
use mars_types::governance::{Pace, Status, TimelockReason, TimelockResponse, TIMELOCK_BLOCKS};

use crate::error::ContractError;
use crate::state::{self, Proposal, Stage, Timelock, CONTENTS, PACE, PARAMS, PROPOSALS};
use crate::weight::Registry;
use crate::{control_ratio, timelock};

/// Starts the timelock of a passed proposal.
pub fn execute(deps: DepsMut, env: &Env, id: u64) -> Result<Response, ContractError> {
    let (proposal, votes) = state::load(deps.storage, id)?;
    let status = proposal.status(&votes, &env.block);
    if status != Status::Succeeded || !proposal.has_messages {
        return Err(ContractError::WrongStatus { status, allowed: "succeeded, with messages" });
    }
    let messages = CONTENTS.load(deps.storage, id)?.messages;
    let registry = &Registry::load(deps.storage, env)?;
    control_ratio::assert_assets_movable(deps.as_ref(), registry, &messages)?;
    let TimelockResponse { seconds: timelock, reason } =
        timelock::for_messages(deps.as_ref(), registry, &messages)?;
    let eta = env.block.time.seconds().saturating_add(timelock);
    let expires = eta.saturating_add(PARAMS.load(deps.storage)?.grace);
    let blocks = match PACE.load(deps.storage)? {
        Pace::Network => TIMELOCK_BLOCKS,
        Pace::Test => 0,
    };
    let height = env.block.height.saturating_add(blocks);
    let stage = Stage::Timelocked(Timelock { eta, expires, height });
    PROPOSALS.save(deps.storage, id, &Proposal { stage, ..proposal })?;
    Ok(Response::new().add_attribute("action", "queue").add_event(events::Queued {
        proposal: id,
        timelock,
        doubled: reason == TimelockReason::Doubled,
        eta,
        expires,
    }))
}
