use cosmwasm_std::{Addr, Deps, DepsMut, Env, MessageInfo, Response, Storage};
use cw_ownable::{Action, OwnershipError};
use cw_storage_plus::Item;
use mars_types::governance::LIGHT_EXECUTION_KEY;
use mars_types::{Guardian, GuardianUnchecked, InvalidInput, checked_address, events};

use crate::error::AccessError;
use crate::payment::nonpayable;

const GUARDIAN: Item<Guardian> = Item::new("guardian");
/// Upper bound on the guardian's sunset time. Persists after the guardian is removed, so that
/// appointing a new one cannot extend it.
const SUNSET: Item<u64> = Item::new("guardian_sunset");

/// The authority behind a pause. Owner pauses are indefinite, while guardian pauses expire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PauseRole {
    Owner,
    Guardian,
}

/// Sets the contract's version, owner and guardian at instantiation. Rejects attached funds.
pub fn initialize(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    (name, version): (&str, &str),
    owner: &str,
    guardian: Option<GuardianUnchecked>,
) -> Result<(), AccessError> {
    nonpayable(info)?;
    cw2::set_contract_version(deps.storage, name, version)?;
    checked_address(deps.api, "owner", owner)?;
    cw_ownable::initialize_owner(deps.storage, deps.api, Some(owner))?;
    if let Some(guardian) = guardian {
        store_guardian(deps, env, &guardian)?;
    }
    Ok(())
}

pub fn assert_owner(storage: &dyn Storage, sender: &Addr) -> Result<(), AccessError> {
    if cw_ownable::is_owner(storage, sender)? {
        return Ok(());
    }
    Err(AccessError::unauthorized(sender, "owner"))
}

/// The sender's effective pause authority. While the DAO executes a light proposal, it has only the
/// powers of a guardian.
pub fn acting_role(deps: Deps, env: &Env, sender: &Addr) -> Result<PauseRole, AccessError> {
    let role = pause_role(deps.storage, env, sender)?;
    // The query may fail for an owner that is not a contract.
    let light = || matches!(deps.querier.query_wasm_raw(sender, LIGHT_EXECUTION_KEY.as_bytes()), Ok(Some(_)));
    Ok(if role == PauseRole::Owner && light() { PauseRole::Guardian } else { role })
}

/// Whether the sender is the owner or the guardian. To authorize a pause, use [`acting_role`].
pub fn pause_role(storage: &dyn Storage, env: &Env, sender: &Addr) -> Result<PauseRole, AccessError> {
    if cw_ownable::is_owner(storage, sender)? {
        return Ok(PauseRole::Owner);
    }
    if guardian(storage)?.is_some_and(|guardian| guardian.may_act(sender, env.block.time.seconds())) {
        return Ok(PauseRole::Guardian);
    }
    Err(AccessError::unauthorized(sender, "owner or guardian"))
}

pub fn guardian(storage: &dyn Storage) -> Result<Option<Guardian>, AccessError> {
    Ok(GUARDIAN.may_load(storage)?)
}

/// Replaces or removes the guardian. The sunset can only be moved earlier (R66).
pub fn set_guardian(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    guardian: Option<GuardianUnchecked>,
) -> Result<Response, AccessError> {
    assert_owner(deps.storage, sender)?;
    let event = match guardian {
        Some(guardian) => {
            let Guardian { address, sunset } = store_guardian(deps, env, &guardian)?;
            events::GuardianSet { guardian: address.into_string(), sunset }
        }
        None => {
            GUARDIAN.remove(deps.storage);
            events::GuardianSet { guardian: "none".into(), sunset: env.block.time.seconds() }
        }
    };
    Ok(Response::new().add_attribute("action", "set_guardian").add_event(event))
}

/// Proposes or accepts an ownership transfer. Ownership cannot be renounced, because nobody could
/// then lift a pause.
pub fn update_ownership(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    action: Action,
) -> Result<Response, AccessError> {
    if action == Action::RenounceOwnership {
        assert_owner(deps.storage, sender)?;
        return Err(InvalidInput::new("ownership action", "renounce", "transfer or accept").into());
    }
    if let Action::TransferOwnership { new_owner, .. } = &action {
        checked_address(deps.api, "new_owner", new_owner)?;
    }
    let changed = cw_ownable::update_ownership(deps, &env.block, sender, action);
    let ownership = changed.map_err(|error| match error {
        OwnershipError::Std(error) => error.into(),
        OwnershipError::NoOwner | OwnershipError::NotOwner => AccessError::unauthorized(sender, "owner"),
        OwnershipError::NotPendingOwner => AccessError::unauthorized(sender, "pending owner"),
        OwnershipError::TransferExpired | OwnershipError::TransferNotFound => {
            AccessError::NoTransfer { sender: sender.to_string() }
        }
    })?;
    let name = |owner: Option<Addr>| owner.map_or_else(|| "none".into(), Addr::into_string);
    Ok(Response::new().add_attribute("action", "update_ownership").add_event(events::OwnershipChanged {
        owner: name(ownership.owner),
        pending_owner: name(ownership.pending_owner),
    }))
}

fn store_guardian(deps: DepsMut, env: &Env, guardian: &GuardianUnchecked) -> Result<Guardian, AccessError> {
    let latest = SUNSET.may_load(deps.storage)?;
    let guardian = guardian.check(deps.api, env.block.time.seconds(), latest)?;
    SUNSET.save(deps.storage, &guardian.sunset)?;
    GUARDIAN.save(deps.storage, &guardian)?;
    Ok(guardian)
}
