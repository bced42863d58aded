//! Access control for plans. Roles are checked on every call, so removing a grantor revokes its
//! access immediately.

use cosmwasm_std::{Addr, Deps, Env, Storage};
use mars_types::contract::Contract;
use mars_types::vesting::{GrantorRole, Schedule};
use mars_types::InvalidInput;

use crate::error::ContractError;
use crate::settings::assert_grantor;
use crate::state::TOTALS;

/// Fails unless the account is the owner or a grantor authorized to manage vesting plans.
pub fn assert_plan_manager(storage: &dyn Storage, account: &Addr) -> Result<(), ContractError> {
    match assert_grantor(storage, account, &[GrantorRole::Plans, GrantorRole::Genesis]) {
        Err(_) if cw_ownable::is_owner(storage, account)? => Ok(()),
        checked => checked,
    }
}

/// Fails unless the grantor can assign grants. The sale and genesis contracts need no role, because
/// their plans hold XMS that depositors have paid for but not yet claimed. For the same reason, the
/// owner cannot withdraw from those plans.
pub fn assert_can_assign(deps: Deps, grantor: &Addr) -> Result<(), ContractError> {
    match assert_plan_manager(deps.storage, grantor) {
        Err(_) if is_protocol_contract(deps, grantor, [Contract::Sale, Contract::Genesis]) => Ok(()),
        checked => checked,
    }
}

/// Rejects new XMS for a schedule that has ended, because it would carry votes without being
/// locked. The sale and airdrops are exempt: a sale can be finished late, and a campaign can
/// outlast its schedule.
pub fn assert_schedule_not_ended(
    deps: Deps,
    env: &Env,
    grantor: &Addr,
    schedule: &Schedule,
) -> Result<(), ContractError> {
    let line = schedule.line(0, TOTALS.load(deps.storage)?.launched);
    let now = env.block.time.seconds();
    if !line.ended(now) || is_protocol_contract(deps, grantor, [Contract::Sale, Contract::Airdrop]) {
        return Ok(());
    }
    let end = line.start.saturating_add(line.period.saturating_mul(line.count));
    Err(InvalidInput::new("end of the schedule", end, format!("after {now}")).into())
}

/// Whether the account is one of the given protocol contracts. Any contract can spoof a cw2 name,
/// so its wasm admin must also be this contract's owner.
fn is_protocol_contract(deps: Deps, account: &Addr, contracts: [Contract; 2]) -> bool {
    let admin = deps.querier.query_wasm_contract_info(account).ok().and_then(|info| info.admin);
    let is_named =
        |version: cw2::ContractVersion| contracts.iter().any(|expected| expected.name() == version.contract);
    admin.is_some_and(|admin| cw_ownable::is_owner(deps.storage, &admin).unwrap_or(false))
        && cw2::query_contract_info(&deps.querier, account).is_ok_and(is_named)
}
