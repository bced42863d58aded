//! XMS in circulation.
//!
//! A registered contract either exposes its non-circulating XMS in raw storage or reports it through a smart
//! query. A smart query can exhaust the transaction's gas, and only submessages can have a gas limit. An
//! epoch close therefore makes no smart queries to these contracts: if there is no raw record, it uses the
//! last cached report.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{
    to_json_binary, Addr, Deps, DepsMut, Env, QuerierWrapper, Reply, Response, Storage, SubMsg, Uint128,
    WasmMsg,
};
use cw_storage_plus::Map;
use mars_access::assert_owner;
use mars_types::circulating::{Held, NonCirculatingResponse, QueryMsg, HELD_KEY};
use mars_types::treasury::MAX_NON_CIRCULATING;
use mars_types::{checked_address, events, token, ListError};
use serde::Serialize;

use crate::error::ContractError;
use crate::state::{State, NON_CIRCULATING};
use crate::valuation::positions::PositionTotals;

/// Registered contract → its last report.
const REPORTS: Map<&Addr, Report> = Map::new("reports");
/// Seconds after which `poke` queries a contract again.
const QUERY_INTERVAL: u64 = 3_600;
/// Gas limit for loading and querying one contract and storing its report. The staking contract uses a third
/// of this limit.
const QUERY_GAS_LIMIT: u64 = 300_000;

#[cw_serde]
struct Report {
    /// Non-circulating XMS, in uxms; none if the query failed.
    amount: Option<Uint128>,
    /// Time of the report. [`u64::MAX`] if the contract has a raw record and needs no further queries.
    at: u64,
}

/// The message that the treasury sends to itself.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum SelfMsg<'a> {
    RecordNonCirculating { contract: &'a Addr },
}

/// The circulating XMS supply, in uxms.
pub struct Supply {
    pub amount: Uint128,
    /// Whether a registered contract or the swap contract failed to respond, so `amount` may be overstated.
    pub incomplete: bool,
}

impl Supply {
    /// XMS in circulation: the supply less the treasury's reserve, its share of XMS in pools, and the amounts
    /// held by the DAO and by registered contracts. If they hold more than the supply, it is 0.
    pub fn query(
        deps: Deps,
        now: u64,
        state: &State,
        position_totals: &PositionTotals,
    ) -> Result<Self, ContractError> {
        let supply = token::query_supply(&deps.querier, &state.config.xms)?;
        let mut amount = supply.saturating_sub(state.totals.reserve).saturating_sub(position_totals.xms);
        let mut incomplete = position_totals.swap_failed;
        let registered = NON_CIRCULATING.load(deps.storage)?;
        if let Some(dao) = dao_address(deps)?.filter(|dao| !registered.contains(dao)) {
            amount = amount.saturating_sub(token::query_balance(&deps.querier, &state.config.xms, &dao)?);
            if let Some(denom) = token::query_coin(&deps.querier, &state.config.xms)? {
                amount = amount.saturating_sub(deps.querier.query_balance(&dao, denom)?.amount);
            }
        }
        for contract in registered {
            let held = match query_non_circulating(deps.querier, now, &contract)? {
                Some(held) => Some(held),
                None => REPORTS.may_load(deps.storage, &contract)?.and_then(|report| report.amount),
            };
            match held {
                Some(held) => amount = amount.saturating_sub(held),
                None => incomplete = true,
            }
        }
        Ok(Self { amount, incomplete })
    }

    /// The circulating supply, capped at `last` if the data is incomplete.
    pub fn at_most(&self, last: Uint128) -> Uint128 {
        if self.incomplete {
            self.amount.min(last)
        } else {
            self.amount
        }
    }
}

/// The owner, if it is a contract. Unsold and unclaimed XMS returns to the DAO and can only be spent by vote.
/// The DAO keeps no ledger, so its token balance is used; a donation can only lower the cap, at the donor's
/// expense. A plain account is excluded because it could move its XMS at any time.
fn dao_address(deps: Deps) -> Result<Option<Addr>, ContractError> {
    let owner = cw_ownable::get_ownership(deps.storage)?.owner;
    Ok(owner.filter(|owner| deps.querier.query_wasm_contract_info(owner).is_ok()))
}

/// Non-circulating XMS, in uxms, according to the contract's record, if it keeps one.
fn query_non_circulating(
    querier: QuerierWrapper,
    now: u64,
    contract: &Addr,
) -> Result<Option<Uint128>, ContractError> {
    let held: Option<Held> = mars_storage::query_packed(&querier, contract, HELD_KEY)?;
    Ok(held.and_then(|held| held.at(now).ok()).map(Uint128::new))
}

/// Queries one contract and stores its report. A failure changes nothing here. Only `poke` marks contracts as
/// failed, because callers of this message could provoke a failure, for example by nesting calls too deeply.
pub fn record(deps: DepsMut, env: &Env, contract: &str) -> Result<Response, ContractError> {
    let contracts = NON_CIRCULATING.load(deps.storage)?;
    let Some(contract) = contracts.iter().find(|registered| registered.as_str() == contract) else {
        return Err(ListError::not_found("registered contract", contract).into());
    };
    let response: NonCirculatingResponse =
        mars_access::query(deps.querier, contract, &QueryMsg::NonCirculating {})?;
    let now = env.block.time.seconds();
    let at = if query_non_circulating(deps.querier, now, contract)?.is_some() { u64::MAX } else { now };
    let report = Report { amount: Some(response.amount), at };
    REPORTS.save(deps.storage, contract, &report)?;
    Ok(Response::new().add_attribute("action", "record_non_circulating"))
}

/// Builds a query for the first registered contract whose report is at least an hour old. Sending only one
/// query per call keeps `poke` cheap.
pub fn next_query(storage: &dyn Storage, env: &Env) -> Result<Option<SubMsg>, ContractError> {
    for (index, contract) in (0..).zip(NON_CIRCULATING.load(storage)?) {
        let last_queried = REPORTS.may_load(storage, &contract)?.map_or(0, |report| report.at);
        if env.block.time.seconds() >= last_queried.saturating_add(QUERY_INTERVAL) {
            return Ok(Some(query_message(env, index, &contract)?));
        }
    }
    Ok(None)
}

/// Builds a query submessage for every registered contract.
pub fn query_all(storage: &dyn Storage, env: &Env) -> Result<Vec<SubMsg>, ContractError> {
    (0..)
        .zip(&NON_CIRCULATING.load(storage)?)
        .map(|(index, contract)| query_message(env, index, contract))
        .collect()
}

/// Wraps the query in a submessage, so that a failure does not revert the transaction. `index` is the
/// contract's position in the registry.
fn query_message(env: &Env, index: u64, contract: &Addr) -> Result<SubMsg, ContractError> {
    let record = SelfMsg::RecordNonCirculating { contract };
    let contract_addr = env.contract.address.to_string();
    let call = WasmMsg::Execute { contract_addr, msg: to_json_binary(&record)?, funds: vec![] };
    Ok(SubMsg::reply_on_error(call, index).with_gas_limit(QUERY_GAS_LIMIT))
}

/// Records that a non-circulating XMS query failed or ran out of gas. The reply ID is the contract's index in
/// the registry.
pub fn reply(storage: &mut dyn Storage, env: &Env, reply: &Reply) -> Result<Response, ContractError> {
    let index = usize::try_from(reply.id).unwrap_or(usize::MAX);
    if let Some(contract) = NON_CIRCULATING.load(storage)?.get(index) {
        REPORTS.save(storage, contract, &Report { amount: None, at: env.block.time.seconds() })?;
    }
    Ok(Response::new())
}

/// Removes, then adds contracts, so that a full registry can be replaced in one message. New contracts are
/// queried immediately.
pub fn update(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    add: Vec<String>,
    remove: Vec<String>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let mut contracts = NON_CIRCULATING.load(deps.storage)?;
    for entry in remove {
        let Some(at) = contracts.iter().position(|contract| contract.as_str() == entry) else {
            return Err(ListError::not_found("registered contract", entry).into());
        };
        REPORTS.remove(deps.storage, &contracts.remove(at));
    }
    let known = contracts.clone();
    for entry in add {
        let contract = checked_address(deps.api, "contract", &entry)?;
        if contracts.contains(&contract) {
            return Err(ListError::duplicate("an entry for this contract", entry).into());
        }
        contracts.push(contract);
        ListError::unless_at_most("non-circulating XMS holders", contracts.len(), MAX_NON_CIRCULATING)?;
    }
    NON_CIRCULATING.save(deps.storage, &contracts)?;
    let new = (0..).zip(&contracts).filter(|(_, contract)| !known.contains(contract));
    let queries =
        new.map(|(index, contract)| query_message(env, index, contract)).collect::<Result<Vec<_>, _>>()?;
    let contracts = contracts.iter().map(Addr::as_str).collect::<Vec<_>>().join(",");
    Ok(Response::new()
        .add_attribute("action", "update_non_circulating")
        .add_submessages(queries)
        .add_event(events::RegistrySet { contracts }))
}
