//! A contract that counts.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{
    entry_point, to_json_binary, Binary, Deps, DepsMut, Env, MessageInfo, Response, StdError, StdResult,
};
use cw_storage_plus::Item;

const COUNT: Item<u64> = Item::new("count");

#[cw_serde]
pub struct InstantiateMsg {
    pub count: u64,
}

#[cw_serde]
pub enum ExecuteMsg {
    Increment {},
}

#[cw_serde]
pub enum QueryMsg {
    Count {},
}

#[cw_serde]
pub struct CountResponse {
    pub count: u64,
}

#[entry_point]
pub fn instantiate(deps: DepsMut, _: Env, _: MessageInfo, msg: InstantiateMsg) -> StdResult<Response> {
    COUNT.save(deps.storage, &msg.count)?;
    Ok(Response::new())
}

#[entry_point]
pub fn execute(deps: DepsMut, _: Env, _: MessageInfo, msg: ExecuteMsg) -> StdResult<Response> {
    match msg {
        ExecuteMsg::Increment {} => {
            let next = |count: u64| count.checked_add(1).ok_or_else(|| StdError::generic_err("the counter is full"));
            let count = COUNT.update(deps.storage, next)?;
            Ok(Response::new().add_attribute("count", count.to_string()))
        }
    }
}

#[entry_point]
pub fn query(deps: Deps, _: Env, msg: QueryMsg) -> StdResult<Binary> {
    match msg {
        QueryMsg::Count {} => to_json_binary(&CountResponse { count: COUNT.load(deps.storage)? }),
    }
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::from_json;
    use cosmwasm_std::testing::{message_info, mock_dependencies, mock_env};

    use super::*;

    #[test]
    fn it_counts() {
        let mut deps = mock_dependencies();
        let sender = message_info(&deps.api.addr_make("sender"), &[]);
        instantiate(deps.as_mut(), mock_env(), sender.clone(), InstantiateMsg { count: 5 }).unwrap();
        execute(deps.as_mut(), mock_env(), sender, ExecuteMsg::Increment {}).unwrap();
        let answer = query(deps.as_ref(), mock_env(), QueryMsg::Count {}).unwrap();
        assert_eq!(from_json::<CountResponse>(answer).unwrap().count, 6);
    }
}
