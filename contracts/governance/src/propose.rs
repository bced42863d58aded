use cosmwasm_std::{to_json_vec, Addr, CosmosMsg, DepsMut, Env, Response};
use mars_types::governance::{
    Status, MAX_DESCRIPTION, MAX_DRY_RUN, MAX_MESSAGES, MAX_MESSAGES_BYTES, MAX_TITLE,
};
use mars_types::{events, token, Bps, InvalidInput, ListError};

use crate::error::ContractError;
use crate::power;
use crate::state::{
    self, Content, Proposal, Stage, Tallies, Votes, CONTENTS, LAST, LATEST, PARAMS, PROPOSALS, TALLIES,
    TITLES, XMS,
};
use crate::weight::Registry;

/// Submits a proposal. Voting power counts as of the previous block, so nothing in this block can affect it.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    proposer: Addr,
    content: Content,
    without: &[String],
) -> Result<Response, ContractError> {
    validate_content(&content)?;
    let now = env.block.time.seconds();
    let snapshot = env.block.height.saturating_sub(1);
    let supply = token::query_supply(&deps.querier, &XMS.load(deps.storage)?)?.u128();
    let sources = power::sources(deps.storage, without)?;
    let power = power::at(deps.as_ref(), sources, proposer.as_str(), snapshot)?;
    let params = PARAMS.load(deps.storage)?;
    let min = power::threshold(&params, supply)?;
    if power < min {
        return Err(ContractError::PowerShort { power: power.into(), min: min.into() });
    }
    if let Some(latest) = LATEST.may_load(deps.storage, &proposer)? {
        let (proposal, votes) = state::load(deps.storage, latest)?;
        if matches!(proposal.status(&votes, &env.block), Status::Pending | Status::Active) {
            return Err(ContractError::Undecided { proposal: latest });
        }
    }
    let registry = Registry::load(deps.storage, env)?;
    let heavy = content.messages.iter().any(|message| registry.is_heavy(message));
    let min = if heavy { params.heavy_quorum } else { params.quorum };
    // A proposal that raises the quorum must reach the new one. Otherwise a few voters could set a quorum
    // that can never be reached again.
    let quorum =
        content.messages.iter().filter_map(|message| registry.new_quorum(message)).fold(min, Bps::max);
    let starts = now.saturating_add(params.delay);
    let ends = starts.saturating_add(params.voting);
    let id = LAST.load(deps.storage)?.saturating_add(1);
    let proposal = Proposal {
        proposer: proposer.clone(),
        snapshot,
        supply,
        heavy,
        quorum: mars_math::bps_of_ceil(supply, quorum.u128())?,
        starts,
        ends,
        queue_until: ends.saturating_add(params.grace),
        has_messages: !content.messages.is_empty(),
        stage: Stage::Proposed,
    };
    LAST.save(deps.storage, &id)?;
    LATEST.save(deps.storage, &proposer, &id)?;
    PROPOSALS.save(deps.storage, id, &proposal)?;
    CONTENTS.save(deps.storage, id, &content)?;
    TITLES.save(deps.storage, id, &content.title)?;
    // Require a staker majority only if a staking contract is registered. Without one, the proposal
    // could never pass.
    let is_staking = |source: &Addr| power::is_staking_source(deps.as_ref(), source);
    if power::sources(deps.storage, &[])?.iter().any(is_staking) {
        let tallies = Tallies { all: Votes::default(), circulating: Some(Votes::default()) };
        TALLIES.save(deps.storage, id, &tallies)?;
    }
    let messages = count(&content.messages);
    Ok(Response::new().add_attribute("action", "propose").add_event(events::Proposed {
        proposal: id,
        proposer,
        heavy,
        messages,
        starts,
        ends,
    }))
}

/// Returns the number of messages as a `u64`.
pub fn count(messages: &[CosmosMsg]) -> u64 {
    u64::try_from(messages.len()).unwrap_or(u64::MAX)
}

fn validate_content(content: &Content) -> Result<(), ContractError> {
    let check_length = |what, text: &str, min: usize, max: usize| {
        let limit = format!("{min} to {max} bytes");
        match text.trim().len() >= min && text.len() <= max {
            true => Ok(()),
            false => Err(InvalidInput::new(what, format!("{} bytes", text.len()), limit)),
        }
    };
    check_length("title", &content.title, 1, MAX_TITLE)?;
    check_length("description", &content.description, 1, MAX_DESCRIPTION)?;
    check_length("dry_run", content.dry_run.as_deref().unwrap_or_default(), 0, MAX_DRY_RUN)?;
    ListError::unless_at_most("messages", content.messages.len(), MAX_MESSAGES)?;
    let bytes = to_json_vec(&content.messages)?.len();
    Ok(ListError::unless_at_most("message bytes", bytes, MAX_MESSAGES_BYTES)?)
}
