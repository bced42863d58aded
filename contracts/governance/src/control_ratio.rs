//! The control ratio as of the treasury's last epoch close, checked when a proposal is queued and
//! executed. It is read from the treasury's storage, so a broken contract cannot fail the call or
//! exhaust its gas.

use cosmwasm_std::{Addr, CosmosMsg, Deps};
use mars_access::{assert_control_ratio, AccessError};
use mars_types::governance::Role;
use mars_types::treasury::{query_control_ratio, query_support_ratio, ControlRatio};

use crate::error::ContractError;
use crate::weight::Registry;

/// Checks the treasury's last recorded control ratio. Fails if it is too low or unknown, or if no
/// treasury is registered.
fn assert_recorded_control_ratio(deps: Deps, treasury: Option<&Addr>) -> Result<(), AccessError> {
    let recorded = treasury.and_then(|treasury| query_control_ratio(&deps.querier, treasury).ok().flatten());
    let Some(ControlRatio { external_high, all_priced, ratio }) = recorded else {
        return Err(AccessError::ControlRatio { ratio: None });
    };
    assert_control_ratio(external_high, all_priced, ratio)
}

/// Returns whether to double the timelock, which happens if the control ratio is too low or the
/// proposal lowers the support ratio (R29). An unknown ratio also doubles it.
pub fn doubles_timelock(deps: Deps, registry: &Registry, messages: &[CosmosMsg]) -> bool {
    let treasury = registry.address_of(Role::Treasury);
    if assert_recorded_control_ratio(deps, treasury).is_err() {
        return true;
    }
    let lowest = messages.iter().filter_map(|message| registry.new_support_ratio(message)).min();
    let (Some(proposed), Some(treasury)) = (lowest, treasury) else {
        return false;
    };
    let ratio = query_support_ratio(&deps.querier, treasury);
    ratio.ok().flatten().is_none_or(|ratio| proposed < ratio)
}

/// Rejects messages that can move external assets while the control ratio is too low. The treasury
/// checks again when they are executed, using current prices.
pub fn assert_assets_movable(
    deps: Deps,
    registry: &Registry,
    messages: &[CosmosMsg],
) -> Result<(), ContractError> {
    if !messages.iter().any(|message| registry.moves_assets(message)) {
        return Ok(());
    }
    Ok(assert_recorded_control_ratio(deps, registry.address_of(Role::Treasury))?)
}
