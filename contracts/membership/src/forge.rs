use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_types::membership::{Class, MAX_LEVEL};
use mars_types::{events, InvalidInput};

use crate::drops;
use crate::error::ContractError;
use crate::state::TOKENS;
use crate::token::{assert_not_worn, burn, load_own};
use crate::transfer::burn_attributes;

/// Burns one item to upgrade another of the same drop and level. A level 5 item takes 16 level 1 items.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    keep: &str,
    burned: &str,
) -> Result<Response, ContractError> {
    let (keep, mut kept_token) = load_own(deps.storage, keep, &sender)?;
    let (burned, burned_token) = load_own(deps.storage, burned, &sender)?;
    let is_matching_pair =
        keep != burned && (kept_token.drop, kept_token.level) == (burned_token.drop, burned_token.level);
    if !is_matching_pair || drops::load(deps.storage, kept_token.drop)?.class != Class::Item {
        return Err(InvalidInput::new("burn", burned, "another item of the same drop and level").into());
    }
    InvalidInput::unless_within("level", kept_token.level, 1, MAX_LEVEL.saturating_sub(1))?;
    assert_not_worn(keep, &kept_token)?;
    burn(deps.storage, env, burned, &burned_token)?;
    kept_token.level = kept_token.level.saturating_add(1);
    TOKENS.save(deps.storage, keep, &kept_token)?;
    // Also emit the cw721 `burn` attributes, so that indexers remove the token.
    Ok(Response::new()
        .add_attribute("action", "forge")
        .add_attributes(burn_attributes(&sender, burned))
        .add_event(events::Forged { token_id: keep, burned, level: kept_token.level, owner: sender }))
}
