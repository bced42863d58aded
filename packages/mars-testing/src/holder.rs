//! A mock of any contract that holds non-circulating XMS or votes. It can fail or use up all gas.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{
    Addr, Binary, Deps, DepsMut, Env, MessageInfo, Response, StdError, StdResult, Uint128, to_json_binary,
};
use cw_multi_test::{ContractWrapper, Executor};
use cw_storage_plus::Item;
use mars_types::circulating::NonCirculatingResponse;

use crate::actors::Actor::Owner;
use crate::deploy::Mars;

const TOTALS: Item<Totals> = Item::new("books");

#[cw_serde]
struct Totals {
    amount: Uint128,
    /// If false, every query fails.
    answers: bool,
    /// If true, every query uses up all gas. The test chain does not count gas, so the contract panics
    /// instead. Both abort the whole transaction, however the caller handles errors.
    #[serde(default)]
    uses_all_gas: bool,
}

/// A state update, or a vote, which is a no-op.
#[cw_serde]
#[serde(untagged)]
enum ExecuteMsg {
    Set(Totals),
    Vote { vote: Ballot },
}

#[cw_serde]
struct Ballot {
    proposal: u64,
}

/// The queries of the treasury and the MarsDAO.
#[cw_serde]
enum QueryMsg {
    NonCirculating {},
    VotingPower { address: String, height: u64 },
    TotalPower { height: u64 },
}

impl Mars {
    /// Deploys a contract that reports `amount` non-circulating uxms. It also stands for another DAO, and
    /// accepts `{"vote":{"proposal":1}}`.
    pub fn deploy_holder(&mut self, amount: u128) -> Addr {
        let code = self.app.store_code(Box::new(ContractWrapper::new(execute, set, query)));
        let totals = Totals { amount: Uint128::new(amount), answers: true, uses_all_gas: false };
        self.app.instantiate_contract(code, Owner.addr(), &totals, &[], "holder", None).unwrap()
    }

    /// Sets the reported amount; none: queries fail.
    pub fn set_holder(&mut self, holder: &Addr, amount: Option<u128>) {
        let (answers, amount) = (amount.is_some(), Uint128::new(amount.unwrap_or_default()));
        self.tell_holder(holder, &Totals { amount, answers, uses_all_gas: false });
    }

    /// Makes every query use up all gas.
    pub fn exhaust_gas(&mut self, holder: &Addr) {
        self.tell_holder(holder, &Totals { amount: Uint128::zero(), answers: false, uses_all_gas: true });
    }

    /// Replaces a protocol contract with a stub that fails every query and does nothing.
    pub fn break_contract(&mut self, contract: &Addr) {
        let code = ContractWrapper::new(set, set, query).with_migrate(fall_silent);
        let code = self.app.store_code(Box::new(code));
        let totals = Totals { amount: Uint128::zero(), answers: false, uses_all_gas: false };
        self.app.migrate_contract(Owner.addr(), contract.clone(), &totals, code).unwrap();
    }

    fn tell_holder(&mut self, holder: &Addr, totals: &Totals) {
        self.app.execute_contract(Owner.addr(), holder.clone(), totals, &[]).unwrap();
    }
}

fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> StdResult<Response> {
    match msg {
        ExecuteMsg::Set(totals) => set(deps, env, info, totals),
        ExecuteMsg::Vote { .. } => Ok(Response::new()),
    }
}

fn set(deps: DepsMut, _env: Env, _info: MessageInfo, totals: Totals) -> StdResult<Response> {
    TOTALS.save(deps.storage, &totals)?;
    Ok(Response::new())
}

fn fall_silent(deps: DepsMut, _env: Env, totals: Totals) -> StdResult<Response> {
    TOTALS.save(deps.storage, &totals)?;
    Ok(Response::new())
}

fn query(deps: Deps, _env: Env, msg: QueryMsg) -> StdResult<Binary> {
    let totals = TOTALS.load(deps.storage)?;
    assert!(!totals.uses_all_gas, "out of gas");
    match msg {
        QueryMsg::NonCirculating {} if totals.answers => {
            to_json_binary(&NonCirculatingResponse { amount: totals.amount })
        }
        _ => Err(StdError::generic_err("the mock is set to fail")),
    }
}
