//! Timelock selection.
//!
//! Minimum timelocks depend only on the messages, never on their targets. Migrating the DAO, the
//! oracle or the swap contract is as powerful as migrating the treasury, and editing the registry
//! first must not shorten the delay.

use cosmwasm_std::{CosmosMsg, Deps, WasmMsg};
use mars_types::governance::{
    TimelockReason, TimelockResponse, BEYOND_VETO_DAYS, HANDOVER_DAYS, MAX_TIMELOCK,
};

use crate::control;
use crate::error::ContractError;
use crate::state::{PACE, PARAMS};
use crate::weight::{message_name, Registry};

/// Execute messages that transfer ownership or affect asset valuation, and need a longer timelock.
const SENSITIVE_MESSAGES: [&str; 5] =
    ["update_ownership", "set_source", "remove_source", "register_asset", "register_position"];

/// The longest of the timelocks that apply to these messages now.
pub fn for_messages(
    deps: Deps,
    registry: &Registry,
    messages: &[CosmosMsg],
) -> Result<TimelockResponse, ContractError> {
    let (standard, pace) = (PARAMS.load(deps.storage)?.timelock, PACE.load(deps.storage)?);
    let doubled = control::doubles_timelock(deps, registry, messages);
    let beyond_veto = !messages.is_empty() && messages.iter().all(sets_guardian);
    let rules = [
        (doubled, standard.saturating_mul(2).min(MAX_TIMELOCK), TimelockReason::Doubled),
        (messages.iter().any(needs_extended_timelock), pace.seconds(HANDOVER_DAYS), TimelockReason::Handover),
        (beyond_veto, pace.seconds(BEYOND_VETO_DAYS), TimelockReason::BeyondVeto),
    ];
    let longest = rules.into_iter().filter(|(applies, seconds, _)| *applies && *seconds >= standard);
    Ok(match longest.max_by_key(|(_, seconds, _)| *seconds) {
        Some((_, seconds, reason)) => TimelockResponse { seconds, reason },
        None => TimelockResponse { seconds: standard, reason: TimelockReason::Standard },
    })
}

fn sets_guardian(message: &CosmosMsg) -> bool {
    matches!(message, CosmosMsg::Wasm(WasmMsg::Execute { msg, .. })
        if message_name(msg).is_some_and(|name| name == "set_guardian"))
}

/// Whether the message can replace the code, admin or owner of a contract, or change how exits
/// value the assets. A false price, false decimals or a swap contract that uses up all gas could
/// stop exits while a migration is timelocked. Opaque messages count too: a protobuf message could
/// be a migration, or a grant that lets another account send one.
fn needs_extended_timelock(message: &CosmosMsg) -> bool {
    match message {
        CosmosMsg::Bank(_) | CosmosMsg::Wasm(WasmMsg::Instantiate { .. }) => false,
        CosmosMsg::Wasm(WasmMsg::Execute { msg, .. }) => {
            message_name(msg).is_none_or(|name| SENSITIVE_MESSAGES.contains(&&*name))
        }
        _ => true,
    }
}
