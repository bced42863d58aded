//! cw721 queries.

use cosmwasm_std::{Addr, Deps, Env, Order, StdResult};
use cw20::Expiration;
use cw_storage_plus::Bound;
use mars_types::membership::{
    AllNftInfoResponse, Approval, ApprovalResponse, ApprovalsResponse, MinterResponse, NumTokensResponse,
    OperatorResponse, OperatorsResponse, OwnerOfResponse, TokensResponse,
};
use mars_types::{checked_address, ListError};

use crate::error::ContractError;
use crate::picture;
use crate::query::page;
use crate::state::{Counts, Token, COUNTS, DROP_COUNT, OPERATORS, OWNED, TOKENS};
use crate::token::{self, load};

/// As in cw721, an empty `start_after` selects the first page.
fn normalize_cursor(start_after: Option<String>) -> Option<String> {
    start_after.filter(|text| !text.is_empty())
}

fn to_approval(spender: &Addr, expires: Expiration) -> Approval {
    Approval { spender: spender.to_string(), expires }
}

fn token_approvals(env: &Env, token: &Token, include_expired: Option<bool>) -> Vec<Approval> {
    let keep_expired = include_expired.unwrap_or_default();
    let valid = token.approvals.iter().filter(|(_, expires)| keep_expired || !expires.is_expired(&env.block));
    valid.map(|(spender, expires)| to_approval(spender, *expires)).collect()
}

fn owner_and_approvals(env: &Env, token: &Token, include_expired: Option<bool>) -> OwnerOfResponse {
    OwnerOfResponse {
        owner: token.owner.to_string(),
        approvals: token_approvals(env, token, include_expired),
    }
}

pub fn owner_of(
    deps: Deps,
    env: &Env,
    token_id: &str,
    include_expired: Option<bool>,
) -> Result<OwnerOfResponse, ContractError> {
    Ok(owner_and_approvals(env, &load(deps.storage, token_id)?.1, include_expired))
}

/// A spender's approval for a token. The owner is always approved.
pub fn approval_of(
    deps: Deps,
    env: &Env,
    token_id: &str,
    spender: &str,
    include_expired: Option<bool>,
) -> Result<ApprovalResponse, ContractError> {
    let (_, token) = load(deps.storage, token_id)?;
    if token.owner.as_str() == spender {
        return Ok(ApprovalResponse { approval: to_approval(&token.owner, Expiration::Never {}) });
    }
    let approval =
        token_approvals(env, &token, include_expired).into_iter().find(|entry| entry.spender == spender);
    Ok(ApprovalResponse { approval: approval.ok_or_else(|| ListError::not_found("approval", spender))? })
}

pub fn approvals_of(
    deps: Deps,
    env: &Env,
    token_id: &str,
    include_expired: Option<bool>,
) -> Result<ApprovalsResponse, ContractError> {
    Ok(ApprovalsResponse {
        approvals: token_approvals(env, &load(deps.storage, token_id)?.1, include_expired),
    })
}

pub fn operator(
    deps: Deps,
    env: &Env,
    owner: &str,
    operator: &str,
    include_expired: Option<bool>,
) -> Result<OperatorResponse, ContractError> {
    let owner = checked_address(deps.api, "owner", owner)?;
    let operator = checked_address(deps.api, "operator", operator)?;
    let keep_expired = include_expired.unwrap_or_default();
    let expires = OPERATORS.may_load(deps.storage, (&owner, &operator))?;
    let expires = expires.filter(|expires| keep_expired || !expires.is_expired(&env.block));
    let expires = expires.ok_or_else(|| ListError::not_found("operator", &operator))?;
    Ok(OperatorResponse { approval: to_approval(&operator, expires) })
}

pub fn operators(
    deps: Deps,
    env: &Env,
    owner: &str,
    include_expired: Option<bool>,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<OperatorsResponse, ContractError> {
    let owner = checked_address(deps.api, "owner", owner)?;
    let after = normalize_cursor(start_after)
        .map(|address| checked_address(deps.api, "start_after", &address))
        .transpose()?;
    let keep_expired = include_expired.unwrap_or_default();
    let entries = OPERATORS.prefix(&owner).range(
        deps.storage,
        after.as_ref().map(Bound::exclusive),
        None,
        Order::Ascending,
    );
    let valid = entries.filter(|entry| {
        entry.as_ref().map_or(true, |(_, expires)| keep_expired || !expires.is_expired(&env.block))
    });
    let operators =
        valid.take(page(limit)).map(|entry| entry.map(|(account, expires)| to_approval(&account, expires)));
    Ok(OperatorsResponse { operators: operators.collect::<StdResult<_>>()? })
}

pub fn num_tokens(deps: Deps) -> Result<NumTokensResponse, ContractError> {
    let mut count = 0u64;
    for drop in 1..=DROP_COUNT.load(deps.storage)? {
        let Counts { alive, .. } = COUNTS.may_load(deps.storage, drop)?.unwrap_or_default();
        count = count.saturating_add(alive.into());
    }
    Ok(NumTokensResponse { count })
}

pub fn all_info(
    deps: Deps,
    env: &Env,
    token_id: &str,
    include_expired: Option<bool>,
) -> Result<AllNftInfoResponse, ContractError> {
    let (_, token) = load(deps.storage, token_id)?;
    Ok(AllNftInfoResponse {
        access: owner_and_approvals(env, &token, include_expired),
        info: picture::info(deps, env, &token)?,
    })
}

/// Token ids in numeric order, optionally filtered by owner.
pub fn tokens(
    deps: Deps,
    owner: Option<&str>,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<TokensResponse, ContractError> {
    let after = normalize_cursor(start_after).map(|id| token::number(&id)).transpose()?;
    let ids: Vec<u64> = match owner {
        Some(owner) => {
            let owner = checked_address(deps.api, "owner", owner)?;
            OWNED.keys_under(deps.storage, &owner, after, page(limit))?
        }
        None => TOKENS.keys_after(deps.storage, after, page(limit))?,
    };
    Ok(TokensResponse { tokens: ids.iter().map(u64::to_string).collect() })
}

pub fn minter(deps: Deps) -> Result<MinterResponse, ContractError> {
    let minter = cw_ownable::get_ownership(deps.storage)?.owner.map(Addr::into_string);
    Ok(MinterResponse { minter })
}
