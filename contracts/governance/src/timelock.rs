//! Timelock selection.

use cosmwasm_std::{CosmosMsg, Deps};
use mars_types::governance::{
    TimelockReason, TimelockResponse, BEYOND_VETO_DAYS, HANDOVER_DAYS, MAX_TIMELOCK, PROMPT_MESSAGES,
};

use crate::control_ratio;
use crate::error::ContractError;
use crate::state::{PACE, PARAMS};
use crate::weight::{parse_call, Registry};

/// The longest of the timelocks that apply to these messages now.
pub fn for_messages(
    deps: Deps,
    registry: &Registry,
    messages: &[CosmosMsg],
) -> Result<TimelockResponse, ContractError> {
    let (standard, pace) = (PARAMS.load(deps.storage)?.timelock, PACE.load(deps.storage)?);
    let doubled = control_ratio::doubles_timelock(deps, registry, messages);
    let heavy =
        messages.iter().any(|message| registry.is_heavy(message) && !is_named(message, PROMPT_MESSAGES));
    // The target is ignored, because it could be registered during the timelock.
    let beyond_veto =
        !messages.is_empty() && messages.iter().all(|message| is_named(message, &["set_guardian"]));
    let rules = [
        (doubled, standard.saturating_mul(2).min(MAX_TIMELOCK), TimelockReason::Doubled),
        (heavy, pace.seconds(HANDOVER_DAYS), TimelockReason::Handover),
        (beyond_veto, pace.seconds(BEYOND_VETO_DAYS), TimelockReason::BeyondVeto),
    ];
    let longest = rules.into_iter().filter(|(applies, seconds, _)| *applies && *seconds >= standard);
    Ok(match longest.max_by_key(|(_, seconds, _)| *seconds) {
        Some((_, seconds, reason)) => TimelockResponse { seconds, reason },
        None => TimelockResponse { seconds: standard, reason: TimelockReason::Standard },
    })
}

fn is_named(message: &CosmosMsg, names: &[&str]) -> bool {
    parse_call(message).is_some_and(|(_, name)| names.contains(&name.as_str()))
}
