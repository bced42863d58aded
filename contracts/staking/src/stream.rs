use cosmwasm_std::{Addr, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, assert_owner};
use mars_math::plus;
use mars_types::events;
use mars_types::stream::Stream;

use crate::error::ContractError;
use crate::state::{Pool, COLLECTOR, PARAMS, PLANNED, POOL};

/// Streams a buy-back, plus the remainder of the previous one, over a new window (R61).
///
/// Restricted to the collector and the owner: each buy-back restarts the stream, so sending dust
/// every block could delay rewards indefinitely.
pub fn buy_back(deps: DepsMut, env: &Env, sender: Addr, amount: Uint128) -> Result<Response, ContractError> {
    let is_collector = COLLECTOR.load(deps.storage)?.is_some_and(|collector| collector == sender);
    if !is_collector && assert_owner(deps.storage, &sender).is_err() {
        return Err(ContractError::NotPayer { sender: sender.into_string() });
    }
    assert_nonzero(amount)?;
    let window = PARAMS.load(deps.storage)?.buy_back_window;
    let mut pool = Pool::now(deps.storage, env)?;
    pool.buy_back = restart_stream(pool.buy_back, amount, window)?;
    POOL.save(deps.storage, &pool)?;
    Ok(stream_response("buy_back", sender, amount, &pool.buy_back))
}

/// Starts the planned emission, rolling in the remainder of the current one.
pub fn fund_emission(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    amount: Uint128,
) -> Result<Response, ContractError> {
    let Some(planned) = PLANNED.load(deps.storage)? else {
        return Err(ContractError::NothingPlanned { amount });
    };
    if amount != planned.total {
        return Err(ContractError::WrongFunding { amount, total: planned.total });
    }
    let mut pool = Pool::now(deps.storage, env)?;
    pool.emission = restart_stream(pool.emission, amount, planned.duration)?;
    POOL.save(deps.storage, &pool)?;
    PLANNED.save(deps.storage, &None)?;
    Ok(stream_response("emission", sender, amount, &pool.emission))
}

fn restart_stream(stream: Stream, amount: Uint128, duration: u64) -> Result<Stream, ContractError> {
    Ok(Stream { total: plus(stream.left()?, amount.u128())?, duration, elapsed: 0 })
}

fn stream_response(name: &'static str, sender: Addr, amount: Uint128, stream: &Stream) -> Response {
    Response::new().add_attribute("action", name).add_event(events::Streamed {
        sender,
        stream: name.into(),
        amount,
        total: stream.total.into(),
        duration: stream.duration,
    })
}
