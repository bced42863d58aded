use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_types::membership::{Class, MAX_LEVEL};
use mars_types::{events, InvalidInput};

use crate::drops;
use crate::error::ContractError;
use crate::state::TOKENS;
use crate::token::{assert_not_worn, burn, load_own};
use crate::transfer::burn_attributes;

/// Burns an item, and raises another one of the same drop and level. 16 make one of level 5.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    keep: &str,
    burned: &str,
) -> Result<Response, ContractError> {
    let (keep, mut kept) = load_own(deps.storage, keep, &sender)?;
    let (burned, lost) = load_own(deps.storage, burned, &sender)?;
    let same = keep != burned && (kept.drop, kept.level) == (lost.drop, lost.level);
    if !same || drops::load(deps.storage, kept.drop)?.class != Class::Item {
        return Err(InvalidInput::new("burn", burned, "another item of the same drop and level").into());
    }
    InvalidInput::unless_within("level", kept.level, 1, MAX_LEVEL.saturating_sub(1))?;
    assert_not_worn(keep, &kept)?;
    burn(deps.storage, env, burned, &lost)?;
    kept.level = kept.level.saturating_add(1);
    TOKENS.save(deps.storage, keep, &kept)?;
    // The attributes of cw721's `burn` follow, so that indexers drop the token.
    Ok(Response::new()
        .add_attribute("action", "forge")
        .add_attributes(burn_attributes(&sender, burned))
        .add_event(events::Forged { token_id: keep, burned, level: kept.level, owner: sender }))
}
