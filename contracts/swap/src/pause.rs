use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response};
use mars_control::PauseRole;
use mars_types::governance::{Member, Role};
use mars_types::oracle::SwapPool;
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::swap::Switch;
use serde::{Deserialize, Serialize};

use crate::error::ContractError;
use crate::state::{self, CONFIG};

/// The queries that this contract sends to the DAO and to the oracle.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Query {
    Config {},
    RedemptionPauses {},
}

/// Pauses swaps or deposits for a pool. The pauser has the same limits as a guardian, but its role does not
/// expire (R68).
pub fn pause(deps: DepsMut, env: &Env, sender: &Addr, switch: Switch) -> Result<Response, ContractError> {
    let name = name(deps.as_ref(), switch)?;
    let is_pauser = CONFIG.load(deps.storage)?.pauser.is_some_and(|pauser| pauser == sender);
    let role =
        if is_pauser { PauseRole::Guardian } else { mars_control::acting_role(deps.as_ref(), env, sender)? };
    let shared_cooldown = match switch {
        Switch::Swap(pool) => redemption_cooldown(deps.as_ref(), env, pool),
        Switch::Provide(_) => None,
    };
    Ok(match shared_cooldown {
        Some(until) => mars_control::pause_redemption(deps.storage, env, sender, role, &name, until)?,
        None => mars_control::pause_with_role(deps.storage, env, sender, role, &name, GUARDIAN_PAUSE)?,
    })
}

/// End of the shared redemption pause cooldown, if the XMS price depends on this pool. The oracle is looked
/// up in the DAO's registry, so this returns `None` unless the DAO is the owner.
fn redemption_cooldown(deps: Deps, env: &Env, pool: u32) -> Option<u64> {
    #[derive(Deserialize)]
    struct DaoConfig {
        contracts: Vec<Member>,
    }
    #[derive(Deserialize)]
    struct RedemptionPauses {
        pools: Vec<SwapPool>,
        rests_until: u64,
    }
    let owner = cw_ownable::get_ownership(deps.storage).ok()?.owner?;
    let dao: DaoConfig = mars_control::query(deps.querier, &owner, &Query::Config {}).ok()?;
    let pool = SwapPool { swap: env.contract.address.clone(), pool };
    dao.contracts.iter().filter(|member| member.role == Role::Oracle).find_map(|oracle| {
        let query = Query::RedemptionPauses {};
        let shared: RedemptionPauses = mars_control::query(deps.querier, &oracle.address, &query).ok()?;
        shared.pools.contains(&pool).then_some(shared.rests_until)
    })
}

/// Returns the name of a pool's pause switch. Fails if the pool does not exist.
pub fn name(deps: Deps, switch: Switch) -> Result<String, ContractError> {
    let (Switch::Swap(pool) | Switch::Provide(pool)) = switch;
    state::terms(deps.storage, pool)?;
    Ok(switch.to_string())
}
