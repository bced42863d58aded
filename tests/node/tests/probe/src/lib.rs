//! A contract for comparing chains. It executes commands: it sends any messages and queries, and uses gas in different
//! ways.

use cosmwasm_std::{
    Binary, Deps, DepsMut, Empty, Env, Event, MessageInfo, Order, QueryRequest, Reply, Response, StdError, StdResult,
    SubMsg, entry_point, from_json, to_json_binary, to_json_vec,
};
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Command {
    /// Returns this response.
    Answer {
        #[serde(default)]
        messages: Vec<SubMsg>,
        #[serde(default)]
        attributes: Vec<(String, String)>,
        #[serde(default)]
        events: Vec<Event>,
        data: Option<Binary>,
    },
    /// Fails with this text.
    Fail { text: String },
    /// Panics with this text.
    Panic { text: String },
    /// Loops forever.
    Spin {},
    /// Allocates all memory.
    Grow {},
    /// Writes `value` under `count` keys that begin with `key`.
    Write { key: Binary, value: Binary, count: u32 },
    /// Removes what `Write` wrote.
    Remove { key: Binary, count: u32 },
    /// Reads the range from `start` to `end`.
    Walk { start: Option<Binary>, end: Option<Binary>, descending: bool, limit: u32 },
    /// Queries the chain.
    Ask { request: QueryRequest<Empty> },
    /// Queries `contract` with the same command and a lower depth.
    Recurse { contract: String, depth: u32 },
    /// Converts an address to bytes and back.
    Address { text: String },
    /// Returns the environment.
    Tell {},
}

fn numbered(key: &[u8], index: u32) -> Vec<u8> {
    [key, &index.to_be_bytes()].concat()
}

fn read(deps: Deps, env: &Env, what: &Command) -> StdResult<Vec<u8>> {
    match what {
        Command::Fail { text } => Err(StdError::generic_err(text)),
        Command::Panic { text } => panic!("{text}"),
        Command::Spin {} => loop {
            std::hint::black_box(());
        },
        Command::Grow {} => {
            let mut all: Vec<Vec<u8>> = Vec::new();
            loop {
                all.push(vec![1; 1 << 20]);
            }
        }
        Command::Walk { start, end, descending, limit } => {
            let order = if *descending { Order::Descending } else { Order::Ascending };
            let range = deps.storage.range(start.as_deref(), end.as_deref(), order);
            let found: Vec<(Binary, Binary)> =
                range.take(*limit as usize).map(|(key, value)| (key.into(), value.into())).collect();
            to_json_vec(&found)
        }
        Command::Ask { request } => {
            let answer = deps.querier.raw_query(&to_json_vec(request)?);
            to_json_vec(&format!("{answer:?}"))
        }
        Command::Recurse { depth: 0, .. } => Ok(b"\"bottom\"".to_vec()),
        Command::Recurse { contract, depth } => {
            let msg = Command::Recurse { contract: contract.clone(), depth: depth - 1 };
            let answer: String = deps.querier.query_wasm_smart(contract, &msg)?;
            to_json_vec(&answer)
        }
        Command::Address { text } => {
            let address = deps.api.addr_validate(text)?;
            let bytes = deps.api.addr_canonicalize(address.as_str())?;
            to_json_vec(&deps.api.addr_humanize(&bytes)?)
        }
        Command::Tell {} => to_json_vec(env),
        _ => Err(StdError::generic_err("nothing to ask")),
    }
}

fn run(deps: DepsMut, env: &Env, what: Command) -> StdResult<Response> {
    match what {
        Command::Answer { messages, attributes, events, data } => {
            let mut response =
                Response::new().add_submessages(messages).add_attributes(attributes).add_events(events);
            response.data = data;
            Ok(response)
        }
        Command::Write { key, value, count } => {
            for index in 0..count {
                deps.storage.set(&numbered(&key, index), &value);
            }
            Ok(Response::new())
        }
        Command::Remove { key, count } => {
            for index in 0..count {
                deps.storage.remove(&numbered(&key, index));
            }
            Ok(Response::new())
        }
        other => Ok(Response::new().set_data(read(deps.as_ref(), env, &other)?)),
    }
}

#[entry_point]
pub fn instantiate(deps: DepsMut, env: Env, info: MessageInfo, msg: Command) -> StdResult<Response> {
    deps.storage.set(b"info", &to_json_vec(&info)?);
    run(deps, &env, msg)
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: Command) -> StdResult<Response> {
    deps.storage.set(b"info", &to_json_vec(&info)?);
    run(deps, &env, msg)
}

#[entry_point]
pub fn migrate(deps: DepsMut, env: Env, msg: Command) -> StdResult<Response> {
    run(deps, &env, msg)
}

#[entry_point]
pub fn sudo(deps: DepsMut, env: Env, msg: Command) -> StdResult<Response> {
    run(deps, &env, msg)
}

/// Stores the reply, then executes the command in its payload. Replies with odd ids return data.
#[entry_point]
pub fn reply(deps: DepsMut, env: Env, reply: Reply) -> StdResult<Response> {
    deps.storage.set(&[b"reply", &reply.id.to_be_bytes()[..]].concat(), &to_json_vec(&reply)?);
    let response = if reply.payload.is_empty() {
        Response::new()
    } else {
        run(deps, &env, from_json(&reply.payload)?)?
    };
    let response = response.add_attribute("reply", reply.id.to_string());
    if reply.id % 2 == 1 { Ok(response.set_data(to_json_binary(&reply.result)?)) } else { Ok(response) }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: Command) -> StdResult<Binary> {
    read(deps, &env, &msg).map(Binary::from)
}
