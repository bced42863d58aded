//! Who can do what with a plan. Roles are checked on every use, so a removed grantor has no rights left.

use cosmwasm_std::{Addr, Deps, Env, Storage};
use mars_types::contract::Contract;
use mars_types::vesting::{GrantorRole, Schedule};
use mars_types::InvalidInput;

use crate::error::ContractError;
use crate::settings::assert_grantor;
use crate::state::BOOKS;

/// The owner and grantors of plans can open, fund, assign and recover.
pub fn assert_manages_plans(storage: &dyn Storage, account: &Addr) -> Result<(), ContractError> {
    match assert_grantor(storage, account, &[GrantorRole::Plans, GrantorRole::Genesis]) {
        Err(_) if cw_ownable::is_owner(storage, account)? => Ok(()),
        checked => checked,
    }
}

/// The plans of the sale and of genesis hold XMS that people have paid for, and is assigned when they claim it.
/// So these two can assign without a role, and the owner cannot recover their plans.
pub fn assert_assigns(deps: Deps, grantor: &Addr) -> Result<(), ContractError> {
    match assert_manages_plans(deps.storage, grantor) {
        Err(_) if is_one_of(deps, grantor, [Contract::Sale, Contract::Genesis]) => Ok(()),
        checked => checked,
    }
}

/// Refuses new XMS for a schedule that has ended, because it would carry votes without being locked. The sale
/// and airdrops are exempt: a sale can be finished late, and a campaign can outlast its schedule.
pub fn assert_locks(deps: Deps, env: &Env, grantor: &Addr, schedule: &Schedule) -> Result<(), ContractError> {
    let line = schedule.line(0, BOOKS.load(deps.storage)?.launched);
    let now = env.block.time.seconds();
    if !line.ended(now) || is_one_of(deps, grantor, [Contract::Sale, Contract::Airdrop]) {
        return Ok(());
    }
    let end = line.start.saturating_add(line.period.saturating_mul(line.count));
    Err(InvalidInput::new("end of the schedule", end, format!("after {now}")).into())
}

/// Whether the account is one of these contracts of the protocol. Any contract can claim their names, so its
/// admin must also be the owner, who then decides which code it runs.
fn is_one_of(deps: Deps, account: &Addr, contracts: [Contract; 2]) -> bool {
    let admin = deps.querier.query_wasm_contract_info(account).ok().and_then(|info| info.admin);
    let is_named = |version: cw2::ContractVersion| contracts.iter().any(|one| one.name() == version.contract);
    admin.is_some_and(|admin| cw_ownable::is_owner(deps.storage, &admin).unwrap_or(false))
        && cw2::query_contract_info(&deps.querier, account).is_ok_and(is_named)
}
