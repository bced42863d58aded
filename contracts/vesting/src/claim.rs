use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, tokens};
use mars_types::vesting::ClaimReceipt;
use mars_types::{checked_address, events, Simulation};

use crate::account::Account;
use crate::error::ContractError;
use crate::state::{Totals, TOTALS, XMS};

/// Pays out the sender's vested XMS.
pub fn execute(deps: DepsMut, env: &Env, sender: &Addr) -> Result<Response, ContractError> {
    let mut totals = TOTALS.load(deps.storage)?;
    let account = load_claimable_account(deps.as_ref(), env, &totals, sender)?;
    totals.debit(deps.storage, env, sender, account.released)?;
    TOTALS.save(deps.storage, &totals)?;
    pay(deps, Response::new().add_attribute("action", "claim"), sender, account)
}

/// Simulates [`execute`] in the current block.
pub fn simulate(deps: Deps, env: &Env, address: &str) -> Simulation<ClaimReceipt> {
    let receipt = || {
        let address = checked_address(deps.api, "address", address)?;
        let account = load_claimable_account(deps, env, &TOTALS.load(deps.storage)?, &address)?;
        Ok::<_, ContractError>(ClaimReceipt {
            paid: account.released.into(),
            locked: account.locked()?.into(),
        })
    };
    Simulation::of(receipt())
}

fn load_claimable_account(
    deps: Deps,
    env: &Env,
    totals: &Totals,
    address: &Addr,
) -> Result<Account, ContractError> {
    let account = Account::now(deps.storage, env, totals, address)?;
    assert_nonzero(account.released.into())?;
    Ok(account)
}

/// Pays out the vested balance. The caller must already have deducted it from the totals and the
/// voting power.
pub fn pay(
    deps: DepsMut,
    response: Response,
    address: &Addr,
    mut account: Account,
) -> Result<Response, ContractError> {
    let paid = Uint128::new(std::mem::take(&mut account.released));
    account.save(deps.storage, address)?;
    let event = events::Vested { account: address.clone(), amount: paid, locked: account.locked()?.into() };
    let pay = tokens::transfer(&XMS.load(deps.storage)?, address, paid)?;
    Ok(response.add_event(event).add_message(pay))
}
