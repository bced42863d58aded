use std::collections::BTreeMap;

use cosmwasm_std::{from_json, Addr, Deps, Env, Uint128};
use mars_access::tokens;
use mars_types::circulating::NonCirculatingResponse;
use mars_types::membership::{
    Class, ConfigResponse, DropResponse, DropsResponse, RewardResponse, RewardRound, WornResponse, WornToken,
    DEFAULT_LIMIT, MAX_LIMIT,
};
use mars_types::{Asset, Invariant, InvariantsResponse};

use crate::error::ContractError;
use crate::paused_time::PausedTime;
use crate::state::{Counts, ART, BOOSTS, CONFIG, COUNTS, DROP_COUNT, HELD, LISTENERS, ROUNDS, TOKENS, WORN};
use crate::wear::place;
use crate::{drops, reward, token};

/// Stored bytes of text and artwork after which a page omits the remaining artwork, to stay within a node's
/// query gas. The page is not cut short, because clients take a short page for the last.
const BYTES_PER_PAGE: usize = 520_000;

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    Ok(ConfigResponse {
        usdm: config.usdm,
        xms: config.xms,
        fee_collector: config.fee_collector,
        guardian: mars_access::guardian(deps.storage)?,
        boosts: BOOSTS.load(deps.storage)?,
        listeners: LISTENERS.load(deps.storage)?,
    })
}

pub fn drop(deps: Deps, env: &Env, drop: u32) -> Result<DropResponse, ContractError> {
    let mut response = load_drop_without_art(deps, PausedTime::load(deps.storage, env)?, drop)?;
    response.details.art = ART.load(deps.storage, drop)?;
    Ok(response)
}

pub fn drops(
    deps: Deps,
    env: &Env,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Result<DropsResponse, ContractError> {
    let mut page = drops_without_art(deps, env, start_after, limit)?;
    let texts = page.drops.iter().flat_map(|entry| [entry.details.name.len(), entry.details.text.len()]);
    // JSON takes up to six bytes for each byte of text.
    let mut bytes_left = BYTES_PER_PAGE.saturating_sub(texts.sum::<usize>().saturating_mul(6));
    for entry in &mut page.drops {
        let stored = deps.storage.get(&ART.key(entry.drop)).unwrap_or_default();
        entry.details.art = from_json(&stored)?;
        let Some(left) = bytes_left.checked_sub(stored.len()) else { break };
        bytes_left = left;
    }
    Ok(page)
}

pub fn drops_without_art(
    deps: Deps,
    env: &Env,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Result<DropsResponse, ContractError> {
    let paused = PausedTime::load(deps.storage, env)?;
    let first = start_after.unwrap_or_default().saturating_add(1);
    let numbers = (first..=DROP_COUNT.load(deps.storage)?).take(page(limit));
    let drops: Result<_, _> = numbers.map(|number| load_drop_without_art(deps, paused, number)).collect();
    Ok(DropsResponse { drops: drops? })
}

fn load_drop_without_art(deps: Deps, paused: PausedTime, drop: u32) -> Result<DropResponse, ContractError> {
    let details = paused.extend_drop(drops::load(deps.storage, drop)?);
    let Counts { minted, alive } = COUNTS.may_load(deps.storage, drop)?.unwrap_or_default();
    let reward = ROUNDS.may_load(deps.storage, drop)?.map(|round| RewardRound {
        round: round.number,
        each: round.each.into(),
        until: round.until,
        left: round.left.into(),
    });
    Ok(DropResponse { drop, details, minted, alive, reward })
}

/// Queries an account's equipped tokens and total boost.
pub fn worn(deps: Deps, account: &Addr) -> Result<WornResponse, ContractError> {
    let worn = WORN.may_load(deps.storage, account)?.unwrap_or_default();
    let mut tokens = vec![];
    for class in [Class::BoardingPass, Class::Captain, Class::Item] {
        if let Some(slot) = worn.slots.get(place(class)).copied().flatten() {
            tokens.push(WornToken { token_id: slot.token.to_string(), class, boost: slot.bps });
        }
    }
    Ok(WornResponse { tokens, boost: worn.boost(), behind: worn.behind })
}

pub fn reward(deps: Deps, env: &Env, token_id: &str) -> Result<RewardResponse, ContractError> {
    let (_, token) = token::load(deps.storage, token_id)?;
    Ok(RewardResponse { waiting: reward::waiting(deps.storage, env, &token)?.into() })
}

pub fn non_circulating(deps: Deps) -> Result<NonCirculatingResponse, ContractError> {
    Ok(NonCirculatingResponse { amount: HELD.load(deps.storage)?.fixed.into() })
}

/// Checks one page of tokens against the stored counts, and unclaimed rewards against the XMS balance.
pub fn invariants(
    deps: Deps,
    env: &Env,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<InvariantsResponse, ContractError> {
    let mut counts: BTreeMap<u32, u32> = BTreeMap::new();
    let limit = page(limit.or(Some(MAX_LIMIT)));
    let after = start_after.map(|id| token::number(&id)).transpose()?;
    let ids = TOKENS.keys_after(deps.storage, after, limit)?;
    let is_complete = after.is_none() && ids.len() < limit;
    for id in ids {
        if let Some(token) = TOKENS.may_load(deps.storage, id)? {
            let count = counts.entry(token.drop).or_default();
            *count = count.saturating_add(1);
        }
    }
    let (mut invariants, mut left) = (vec![], 0);
    for drop in 1..=DROP_COUNT.load(deps.storage)? {
        let alive = COUNTS.may_load(deps.storage, drop)?.unwrap_or_default().alive;
        let tokens = counts.get(&drop).copied().unwrap_or_default();
        invariants.push(Invariant::sum(
            format!("tokens_of_drop_{drop}_are_counted"),
            tokens,
            alive,
            is_complete,
        ));
        left = mars_math::plus(left, ROUNDS.may_load(deps.storage, drop)?.unwrap_or_default().left)?;
    }
    invariants.push(Invariant::equal("rewards_add_up", left, HELD.load(deps.storage)?.fixed));
    let xms = Asset::Cw20(CONFIG.load(deps.storage)?.xms);
    let holder = &env.contract.address;
    invariants.push(tokens::held_invariant(
        deps.querier,
        holder,
        &xms,
        "rewards_are_held",
        Uint128::new(left),
    ));
    Ok(invariants.into())
}

/// Returns the page size for a query, applying the default and maximum limits.
pub fn page(limit: Option<u32>) -> usize {
    usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX)
}
