use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_types::vesting::GrantorRole;

use crate::error::ContractError;
use crate::settings::assert_grantor;
use crate::state::{HELD, TOTALS};

/// Records the launch time, which starts all `AtLaunch` schedules.
pub fn execute(deps: DepsMut, env: &Env, sender: &Addr) -> Result<Response, ContractError> {
    if !cw_ownable::is_owner(deps.storage, sender)? {
        assert_grantor(deps.storage, sender, &[GrantorRole::Genesis])?;
    }
    let mut totals = TOTALS.load(deps.storage)?;
    if let Some(at) = totals.launched {
        return Err(ContractError::Launched { at });
    }
    let now = env.block.time.seconds();
    totals.launched = Some(now);
    TOTALS.save(deps.storage, &totals)?;
    let mut held = HELD.load(deps.storage)?;
    for line in held.lines.iter_mut().filter(|line| line.start == u64::MAX) {
        line.start = now;
    }
    HELD.save(deps.storage, &held)?;
    Ok(Response::new().add_attribute("action", "begin").add_attribute("launched_at", now.to_string()))
}
