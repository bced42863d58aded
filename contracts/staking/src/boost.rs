use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_access::boosted_account;
use mars_types::events;

use crate::error::ContractError;
use crate::ledger::Ledger;

/// Settles the account's rewards and updates its boost.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    account: &str,
    bps: u16,
) -> Result<Response, ContractError> {
    let account = boosted_account(deps.as_ref(), sender, account, bps)?;
    let mut ledger = Ledger::load(deps.storage, env, account)?;
    ledger.set_boost(bps)?;
    ledger.save(deps.storage)?;
    Ok(Response::new().add_attribute("action", "boost").add_event(events::Boosted {
        staker: ledger.account,
        boost: bps,
        bonus: ledger.pool.bonus.into(),
    }))
}
