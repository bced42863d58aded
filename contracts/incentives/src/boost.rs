use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_access::boosted_account;
use mars_types::events;

use crate::error::ContractError;
use crate::ledger::Ledger;
use crate::state::{pools_with_stakes, BOOSTS, STAKES};

/// Updates the account's boost in every pool, including delisted ones in case they are relisted.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    account: &str,
    bps: u16,
) -> Result<Response, ContractError> {
    let account = boosted_account(deps.as_ref(), sender, account, bps)?;
    if bps == 0 {
        BOOSTS.remove(deps.storage, &account);
    } else {
        BOOSTS.save(deps.storage, &account, &bps)?;
    }
    let mut response = Response::new().add_attribute("action", "boost");
    for pool in pools_with_stakes(deps.storage)? {
        if STAKES.has(deps.storage, (pool, &account)) {
            let mut ledger = Ledger::load(deps.storage, env, pool, account.clone())?;
            ledger.set_boost(bps)?;
            ledger.save(deps.storage)?;
            let (staker, bonus) = (account.clone(), ledger.pool.bonus.into());
            response = response.add_event(events::LpBoosted { pool, staker, boost: bps, bonus });
        }
    }
    Ok(response)
}
