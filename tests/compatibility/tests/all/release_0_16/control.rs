//! What 0.16.0 added to `mars-control`.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, QuerierWrapper, Response, StdResult, Storage};
use mars_control::{
    ControlError, PauseRole, acting_role, pause_redemption, pause_switch, query_chain, query_switch,
};
use mars_types::PauseSwitch;
use mars_types::pause::GuardianPause;
use serde::Serialize;
use serde::de::DeserializeOwned;

matches_variants! {
    ControlError { NoCoins { token: String } }
}

calls! {
    acting_role(Deps, &Env, &Addr) -> Result<PauseRole, ControlError>;
    [T: DeserializeOwned, I1: Serialize] query_chain(QuerierWrapper, &I1) -> StdResult<T>;
    pause_redemption(&mut dyn Storage, &Env, &Addr, PauseRole, &str, u64) -> Result<Response, ControlError>;
    pause_switch(DepsMut, &Env, &Addr, &str, GuardianPause) -> Result<Response, ControlError>;
    query_switch(&QuerierWrapper, &Addr, &str) -> Result<PauseSwitch, ControlError>;
}

mod tokens {
    use cosmwasm_std::{Addr, CosmosMsg, QuerierWrapper, StdResult, Uint128};
    use mars_control::ControlError;
    use mars_control::tokens::{coin_of, to_coins};

    calls! {
        to_coins(&Addr, &Addr, Uint128) -> StdResult<CosmosMsg>;
        coin_of(QuerierWrapper, &Addr) -> Result<String, ControlError>;
    }
}
