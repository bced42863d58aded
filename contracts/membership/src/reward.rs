//! XMS rewards for a drop. A token's current owner can claim once per round.

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{assert_nonzero, assert_owner, assert_token, tokens};
use mars_math::{minus, plus, times};
use mars_types::circulating::Held;
use mars_types::membership::{MAX_CLAIMS, REWARD_TIME};
use mars_types::{events, InvalidInput, ListError};

use crate::drops;
use crate::error::ContractError;
use crate::state::{Round, Token, CONFIG, COUNTS, HELD, ROUNDS, TOKENS};
use crate::token::load_own;

/// A token's claimable reward, in uxms.
pub fn waiting(storage: &dyn Storage, env: &Env, token: &Token) -> Result<u128, ContractError> {
    let round = ROUNDS.may_load(storage, token.drop)?.unwrap_or_default();
    let is_active = env.block.time.seconds() <= round.until;
    Ok(if is_active && token.round < round.number { round.each } else { 0 })
}

/// Funds a reward of up to `each` per existing token, and refunds any excess.
///
/// The supply can change between a vote and its execution, so this must succeed for any supply.
pub fn fund(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    paid: (&Addr, Uint128),
    drop: u32,
    (each, until): (Uint128, u64),
) -> Result<Response, ContractError> {
    let (xms, amount) = paid;
    assert_token(xms, &CONFIG.load(deps.storage)?.xms)?;
    assert_owner(deps.storage, sender)?;
    drops::load(deps.storage, drop)?;
    assert_nonzero(amount)?;
    assert_nonzero(each)?;
    let now = env.block.time.seconds();
    let [earliest, latest] = REWARD_TIME.map(|seconds| now.saturating_add(seconds));
    InvalidInput::unless_within("until", until, earliest, latest)?;
    let last = ROUNDS.may_load(deps.storage, drop)?.unwrap_or_default();
    if now <= last.until {
        return Err(ContractError::TooEarly { now, from: last.until.saturating_add(1) });
    }
    let alive = COUNTS.may_load(deps.storage, drop)?.unwrap_or_default().alive;
    let each = amount.u128().checked_div(alive.into()).unwrap_or_default().min(each.u128());
    let needed = times(each, alive.into())?;
    let returned = Uint128::new(minus(amount.u128(), needed)?);
    let mut response = if last.left > 0 { close_round(deps.storage, drop, last)? } else { Response::new() };
    if needed > 0 {
        let round = Round { number: last.number.saturating_add(1), each, until, left: needed };
        ROUNDS.save(deps.storage, drop, &round)?;
        update_unclaimed_total(deps.storage, |held| plus(held, needed))?;
        response = response.add_event(reward_event(drop, &round, "fund", needed.into()));
    }
    if !returned.is_zero() {
        response = response.add_message(tokens::transfer(xms, sender, returned)?);
    }
    Ok(response
        .add_attribute("action", "reward")
        .add_attribute("each", Uint128::new(each))
        .add_attribute("returned", returned))
}

/// Claims the rewards for several tokens, which may belong to different drops.
pub fn claim(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    token_ids: &[String],
) -> Result<Response, ContractError> {
    InvalidInput::unless_within("number of tokens", token_ids.len(), 1, MAX_CLAIMS)?;
    let (mut sum, mut claimed) = (0, vec![]);
    for token_id in token_ids {
        let (id, mut token) = load_own(deps.storage, token_id, sender)?;
        let mut round = ROUNDS.may_load(deps.storage, token.drop)?.unwrap_or_default();
        if round.number == 0 || env.block.time.seconds() > round.until {
            return Err(ContractError::NoReward { drop: token.drop });
        }
        if token.round >= round.number {
            return Err(ListError::duplicate("a reward claim for this token", id).into());
        }
        round.left = minus(round.left, round.each)?;
        token.round = round.number;
        sum = plus(sum, round.each)?;
        TOKENS.save(deps.storage, id, &token)?;
        ROUNDS.save(deps.storage, token.drop, &round)?;
        claimed.push(reward_event(token.drop, &round, "claim", round.each.into()));
    }
    update_unclaimed_total(deps.storage, |held| minus(held, sum))?;
    let pay = tokens::transfer(&CONFIG.load(deps.storage)?.xms, sender, sum.into())?;
    Ok(Response::new().add_attribute("action", "claim_reward").add_events(claimed).add_message(pay))
}

/// Closes an expired reward round and sends the unclaimed XMS to the fee collector.
pub fn end(deps: DepsMut, env: &Env, drop: u32) -> Result<Response, ContractError> {
    let round = ROUNDS.may_load(deps.storage, drop)?.unwrap_or_default();
    if round.left == 0 {
        return Err(ContractError::NoReward { drop });
    }
    let now = env.block.time.seconds();
    if now <= round.until {
        return Err(ContractError::TooEarly { now, from: round.until.saturating_add(1) });
    }
    Ok(close_round(deps.storage, drop, round)?.add_attribute("action", "end_reward"))
}

fn close_round(storage: &mut dyn Storage, drop: u32, mut round: Round) -> Result<Response, ContractError> {
    let left = std::mem::take(&mut round.left);
    ROUNDS.save(storage, drop, &round)?;
    update_unclaimed_total(storage, |held| minus(held, left))?;
    let config = CONFIG.load(storage)?;
    let pay = tokens::transfer(&config.xms, &config.fee_collector, left.into())?;
    Ok(Response::new().add_event(reward_event(drop, &round, "end", left.into())).add_message(pay))
}

fn update_unclaimed_total(
    storage: &mut dyn Storage,
    change: impl FnOnce(u128) -> Result<u128, mars_math::MathError>,
) -> Result<(), ContractError> {
    let held = HELD.load(storage)?;
    let fixed = change(held.fixed)?;
    Ok(HELD.save(storage, &Held { fixed, ..held })?)
}

fn reward_event(drop: u32, round: &Round, what: &str, amount: Uint128) -> events::TokenReward {
    let (round, left) = (round.number, round.left.into());
    events::TokenReward { drop, round, what: what.into(), amount, left }
}
