//! A contract that stands for `dao-voting-token-staked` and `dao-proposal-single`, for one staker.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{
    BankMsg, Binary, Coin, Deps, DepsMut, Empty, Env, MessageInfo, Response, StdResult, Uint128,
    to_json_binary,
};
use cw_multi_test::ContractWrapper;
use cw_storage_plus::Item;
use cw20::Expiration;
use serde_json::json;

use crate::contract::Code;

const STATE: Item<State> = Item::new("state");

#[cw_serde]
#[derive(Default)]
struct State {
    power: Uint128,
    claims: Vec<Claim>,
}

#[cw_serde]
struct Claim {
    amount: Uint128,
    release_at: Expiration,
}

#[cw_serde]
enum Msg {
    Stake {},
    Unstake { amount: Uint128 },
    Claim {},
    Vote {},
    Propose {},
}

#[cw_serde]
enum Query {
    VotingPowerAtHeight {},
    Claims {},
    ProposalCreationPolicy {},
}

pub fn code() -> Code {
    Box::new(ContractWrapper::new(execute, instantiate, query))
}

fn instantiate(deps: DepsMut, _env: Env, _info: MessageInfo, _msg: Empty) -> StdResult<Response> {
    STATE.save(deps.storage, &State::default())?;
    Ok(Response::new())
}

fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: Msg) -> StdResult<Response> {
    let (mut state, mut response) = (STATE.load(deps.storage)?, Response::new());
    match msg {
        Msg::Stake {} => state.power += info.funds[0].amount,
        Msg::Unstake { amount } => {
            state.power -= amount;
            state.claims.push(Claim { amount, release_at: Expiration::AtTime(env.block.time.plus_days(1)) });
        }
        Msg::Claim {} => {
            let released = state.claims.extract_if(.., |claim| claim.release_at.is_expired(&env.block));
            let amount = vec![Coin::new(released.map(|claim| claim.amount).sum::<Uint128>(), "udefi")];
            response = response.add_message(BankMsg::Send { to_address: info.sender.into(), amount });
        }
        Msg::Vote {} | Msg::Propose {} => {}
    }
    STATE.save(deps.storage, &state)?;
    Ok(response)
}

fn query(deps: Deps, env: Env, msg: Query) -> StdResult<Binary> {
    let State { power, claims } = STATE.load(deps.storage)?;
    to_json_binary(&match msg {
        Query::VotingPowerAtHeight {} => json!({ "power": power }),
        Query::Claims {} => json!({ "claims": claims }),
        Query::ProposalCreationPolicy {} => json!({ "module": { "addr": env.contract.address } }),
    })
}
