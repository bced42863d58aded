//! What 0.16.0 added to `mars-cw20`.

converts! {
    &mars_cw20::ContractError => mars_types::Refusal;
}

mod entry {
    use cosmwasm_std::{Binary, Deps, DepsMut, Env, MessageInfo, Response};
    use mars_cw20::ContractError;
    use mars_cw20::entry::{InstantiateMsg, MigrateMsg, execute, instantiate, migrate, query};
    use mars_types::token::{ExecuteMsg, QueryMsg};
    use serde::de::DeserializeOwned;

    implements! {
        [DeserializeOwned] InstantiateMsg, MigrateMsg;
    }

    calls! {
        instantiate(DepsMut, Env, MessageInfo, InstantiateMsg) -> Result<Response, ContractError>;
        execute(DepsMut, Env, MessageInfo, ExecuteMsg) -> Result<Response, ContractError>;
        query(Deps, Env, QueryMsg) -> Result<Binary, ContractError>;
        migrate(DepsMut, Env, MigrateMsg) -> Result<Response, ContractError>;
    }
}
