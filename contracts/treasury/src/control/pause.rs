use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response};
use mars_types::oracle;
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::treasury::{Switch, SwitchUnchecked};
use serde::Deserialize;

use crate::error::ContractError;
use crate::state::{CONFIG, REGISTRY};
use crate::valuation::assets;

pub fn pause(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    switch: SwitchUnchecked,
) -> Result<Response, ContractError> {
    let switch = checked(deps.as_ref(), switch)?;
    let name = switch.to_string();
    Ok(match switch {
        Switch::Redeem | Switch::Settle => {
            let role = mars_control::acting_role(deps.as_ref(), env, sender)?;
            let rests_until = shared_cooldown(deps.as_ref())?;
            mars_control::pause_redemption(deps.storage, env, sender, role, &name, rests_until)?
        }
        Switch::Mint | Switch::Allocate | Switch::Asset(_) => {
            mars_control::pause_switch(deps, env, sender, &name, GUARDIAN_PAUSE)?
        }
    })
}

/// End of the guardian's cooldown, which is shared by all pause switches that block redemptions. The oracle
/// tracks the price and pool switches. A failed oracle query is ignored so that redemptions can still be
/// paused.
fn shared_cooldown(deps: Deps) -> Result<u64, ContractError> {
    #[derive(Deserialize)]
    struct Shared {
        rests_until: u64,
    }
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let shared = mars_control::query::<Shared>(deps.querier, &oracle, &oracle::QueryMsg::RedemptionPauses {});
    let mut rests_until = shared.map_or(0, |shared| shared.rests_until);
    for switch in [Switch::Redeem, Switch::Settle] {
        let own = mars_control::load_switch(deps.storage, &switch.to_string())?;
        rests_until = rests_until.max(own.guardian_rests_until);
    }
    Ok(rests_until)
}

/// Validates a pause switch. An asset switch must refer to a registered asset.
pub fn checked(deps: Deps, switch: SwitchUnchecked) -> Result<Switch, ContractError> {
    Ok(match switch {
        SwitchUnchecked::Mint => Switch::Mint,
        SwitchUnchecked::Redeem => Switch::Redeem,
        SwitchUnchecked::Settle => Switch::Settle,
        SwitchUnchecked::Allocate => Switch::Allocate,
        SwitchUnchecked::Asset(asset) => {
            let asset = asset.check(deps.api)?;
            assets::registered(&mut REGISTRY.load(deps.storage)?, &asset)?;
            Switch::Asset(asset)
        }
    })
}
