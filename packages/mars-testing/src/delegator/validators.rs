//! A contract that stands for the chain's staking, distribution and governance modules, for one delegator.

use std::collections::BTreeMap;

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{
    Addr, Api, BankMsg, Binary, Checksum, Coin, CosmosMsg, Deps, DepsMut, Env, Event, MessageInfo, Querier,
    QuerierResult, QuerierWrapper, QueryRequest, Response, StdResult, Uint128, WasmQuery, from_json,
    instantiate2_address, to_json_binary, to_json_string, to_json_vec,
};
use cw_multi_test::{ContractWrapper, MockApiBech32};
use cw_storage_plus::Item;
use delegator::chain::proto;
use delegator::contract;
use delegator::error::ContractError;
use prost::Message;
use serde_json::json;

use crate::actions::message;
use crate::actors::Actor::Owner;
use crate::contract::Code;

pub const NAME: &str = "mock:validators";
const STATE: Item<State> = Item::new("state");

#[cw_serde]
#[derive(Default)]
struct State {
    denom: String,
    stakes: BTreeMap<String, Uint128>,
    /// Unbonding, or deposited.
    returning: Uint128,
    rewards: Vec<Coin>,
}

#[cw_serde]
pub enum Msg {
    Delegate { validator: String },
    Undelegate { validator: String, amount: Uint128 },
    Redelegate { from: String, to: String, amount: Uint128 },
    Deposit {},
    WithdrawRewards {},
    Slash { validator: String, amount: Uint128 },
    Fee {},
    Release {},
}

#[cw_serde]
struct Request {
    staking: Query,
}

#[cw_serde]
enum Query {
    BondedDenom {},
    AllDelegations { delegator: String },
    Delegation { delegator: String, validator: String },
}

pub fn code() -> Code {
    Box::new(
        ContractWrapper::new(execute, instantiate, query).with_checksum(Checksum::generate(NAME.as_bytes())),
    )
}

/// The same on every chain.
pub fn address() -> Addr {
    let api = MockApiBech32::new("mars");
    let (checksum, creator) =
        (Checksum::generate(NAME.as_bytes()), api.addr_canonicalize(Owner.addr().as_str()).unwrap());
    api.addr_humanize(&instantiate2_address(checksum.as_slice(), &creator, NAME.as_bytes()).unwrap()).unwrap()
}

/// The delegator, with what it sends to these modules redirected here. Each of its messages is reported as the `json` of an
/// event `sent`.
pub fn delegator_code() -> Code {
    let execute = |deps: DepsMut, env, info, msg| -> Result<Response, ContractError> {
        let querier = Redirect(deps.querier);
        let deps = DepsMut { storage: deps.storage, api: deps.api, querier: QuerierWrapper::new(&querier) };
        let mut response = contract::execute(deps, env, info, msg)?;
        for sent in &mut response.messages {
            response.events.push(Event::new("sent").add_attribute("json", to_json_string(&sent.msg)?));
            #[allow(deprecated)]
            if let CosmosMsg::Stargate { type_url, value } = &sent.msg {
                sent.msg = redirect(type_url, value);
            }
        }
        Ok(response)
    };
    let query = |deps: Deps, env, msg| {
        let querier = Redirect(deps.querier);
        contract::query(
            Deps { storage: deps.storage, api: deps.api, querier: QuerierWrapper::new(&querier) },
            env,
            msg,
        )
    };
    Box::new(ContractWrapper::new(execute, contract::instantiate, query).with_migrate(contract::migrate))
}

struct Redirect<'a>(QuerierWrapper<'a>);

impl Querier for Redirect<'_> {
    fn raw_query(&self, request: &[u8]) -> QuerierResult {
        if from_json::<Request>(request).is_err() {
            return self.0.raw_query(request);
        }
        let smart: QueryRequest =
            WasmQuery::Smart { contract_addr: address().into(), msg: request.into() }.into();
        self.0.raw_query(&to_json_vec(&smart).unwrap())
    }
}

fn redirect(type_url: &str, value: &[u8]) -> CosmosMsg {
    let coin = |coin: proto::Coin| Coin { denom: coin.denom, amount: coin.amount.parse().unwrap() };
    let (msg, funds) = match type_url.rsplit('.').next().unwrap() {
        "MsgDelegate" => {
            let proto::MsgDelegate { validator, amount, .. } = Message::decode(value).unwrap();
            (Msg::Delegate { validator }, amount)
        }
        "MsgUndelegate" => {
            let proto::MsgDelegate { validator, amount, .. } = Message::decode(value).unwrap();
            (Msg::Undelegate { validator, amount: coin(amount.unwrap()).amount }, None)
        }
        "MsgBeginRedelegate" => {
            let proto::MsgBeginRedelegate { from, to, amount, .. } = Message::decode(value).unwrap();
            (Msg::Redelegate { from, to, amount: coin(amount.unwrap()).amount }, None)
        }
        "MsgSubmitProposal" => {
            (Msg::Deposit {}, proto::MsgSubmitProposal::decode(value).unwrap().initial_deposit.pop())
        }
        "MsgWithdrawDelegatorReward" => (Msg::WithdrawRewards {}, None),
        other => panic!("a delegator sent {other}"),
    };
    message(&address(), &msg, funds.into_iter().map(coin).collect())
}

fn instantiate(deps: DepsMut, _env: Env, _info: MessageInfo, denom: String) -> StdResult<Response> {
    cw2::set_contract_version(deps.storage, NAME, "1")?;
    STATE.save(deps.storage, &State { denom, ..State::default() })?;
    Ok(Response::new())
}

fn execute(deps: DepsMut, _env: Env, info: MessageInfo, msg: Msg) -> StdResult<Response> {
    let mut state = STATE.load(deps.storage)?;
    let State { denom, stakes, returning, rewards } = &mut state;
    let (mut response, mut paid) = (Response::new(), vec![]);
    match msg {
        Msg::Delegate { validator } => *stakes.entry(validator).or_default() += info.funds[0].amount,
        Msg::Undelegate { validator, amount } => {
            *stakes.entry(validator).or_default() -= amount;
            *returning += amount;
        }
        Msg::Redelegate { from, to, amount } => {
            *stakes.entry(from).or_default() -= amount;
            *stakes.entry(to).or_default() += amount;
        }
        Msg::Deposit {} => *returning += info.funds[0].amount,
        Msg::WithdrawRewards {} => paid.append(rewards),
        Msg::Slash { validator, amount } => {
            *stakes.entry(validator).or_default() -= amount;
            response = response.add_message(BankMsg::Burn { amount: vec![Coin::new(amount, &*denom)] });
        }
        Msg::Fee {} => rewards.extend(info.funds),
        Msg::Release {} => paid.push(Coin::new(std::mem::take(returning), &*denom)),
    }
    stakes.retain(|_, stake| !stake.is_zero());
    paid.retain(|coin| !coin.amount.is_zero());
    STATE.save(deps.storage, &state)?;
    let pay = |coin| BankMsg::Send { to_address: info.sender.to_string(), amount: vec![coin] };
    Ok(response.add_messages(paid.into_iter().map(pay)))
}

fn query(deps: Deps, _env: Env, request: Request) -> StdResult<Binary> {
    let State { denom, stakes, rewards, .. } = STATE.load(deps.storage)?;
    to_json_binary(&match request.staking {
        Query::BondedDenom {} => json!({ "denom": denom }),
        Query::AllDelegations { .. } => {
            let entry = |(validator, amount): (String, Uint128)| json!({ "validator": validator, "amount": Coin::new(amount, &denom) });
            json!({ "delegations": stakes.into_iter().map(entry).collect::<Vec<_>>() })
        }
        Query::Delegation { .. } => json!({ "delegation": { "accumulated_rewards": rewards } }),
    })
}
