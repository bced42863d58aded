use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage};
use mars_access::assert_owner;
use mars_types::membership::{Drop, List, OpenSale, MAX_DROPS};
use mars_types::{events, InvalidInput, ListError};

use crate::error::ContractError;
use crate::paused_time;
use crate::state::{ART, COUNTS, DROPS, DROP_COUNT};

/// Fields to update on a drop.
pub struct Changes {
    pub supply: Option<u32>,
    pub end: Option<u64>,
    pub list: Option<List>,
    pub open: Option<OpenSale>,
}

/// Loads a drop without its artwork or any pending pause extension.
pub fn load(storage: &dyn Storage, drop: u32) -> Result<Drop, ContractError> {
    Ok(DROPS.may_load(storage, drop)?.ok_or_else(|| ListError::not_found("drop", drop))?)
}

pub fn create(deps: DepsMut, env: &Env, sender: &Addr, mut details: Drop) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    details.check(env.block.time.seconds())?;
    paused_time::save_extensions(deps.storage, env)?;
    let drop = DROP_COUNT.load(deps.storage)?.saturating_add(1);
    InvalidInput::unless_within("number of drops", drop, 1, MAX_DROPS)?;
    DROP_COUNT.save(deps.storage, &drop)?;
    ART.save(deps.storage, drop, &std::mem::take(&mut details.art))?;
    save_drop(deps.storage, drop, details, "create_drop")
}

/// Updates a drop. To protect holders, `supply` and `end` can only decrease, and the sale terms are frozen
/// after the first mint.
pub fn update(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    drop: u32,
    changes: Changes,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    paused_time::save_extensions(deps.storage, env)?;
    let mut details = load(deps.storage, drop)?;
    let minted = COUNTS.may_load(deps.storage, drop)?.unwrap_or_default().minted;
    let Changes { supply, end, list, open } = changes;
    if let Some(supply) = supply {
        InvalidInput::unless_within("supply", supply, minted.max(1), details.supply)?;
        details.supply = supply;
    }
    if let Some(end) = end {
        InvalidInput::unless_within("end", end, 0, details.end)?;
        details.end = end;
    }
    if minted > 0 && (list.is_some() || open.is_some()) {
        return Err(InvalidInput::new("tokens minted before this update", minted, 0).into());
    }
    details.list = list.or(details.list);
    details.open = open.or(details.open);
    // An end time in the past closes the drop immediately.
    let now = env.block.time.seconds().min(details.end);
    details.check_terms(now)?;
    save_drop(deps.storage, drop, details, "update_drop")
}

fn save_drop(
    storage: &mut dyn Storage,
    drop: u32,
    details: Drop,
    action: &str,
) -> Result<Response, ContractError> {
    DROPS.save(storage, drop, &details)?;
    let Drop { name, supply, end, .. } = details;
    Ok(Response::new().add_attribute("action", action).add_event(events::DropSet { drop, name, supply, end }))
}
