use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::assert_nonzero;
use mars_types::fixed_income::Loan;

use crate::borrow::moved;
use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::pay;

/// Withdraws collateral.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    key: &LoanKey,
    amount: Uint128,
    recipient: &Addr,
) -> Result<Response, ContractError> {
    let (ledger, borrower) = withdraw_collateral(deps.as_ref(), env, key, amount)?;
    ledger.save(deps.storage)?;
    borrower.save(deps.storage, &ledger.asset)?;
    let response = Response::new().add_attribute("action", "take").add_event(moved(
        &borrower,
        &ledger,
        amount.u128(),
        "out",
    ));
    pay::asset(response, &ledger.asset, recipient, amount.u128())
}

/// Simulates a collateral withdrawal and returns the resulting loan.
pub fn simulate(deps: Deps, env: &Env, key: &LoanKey, amount: Uint128) -> Result<Loan, ContractError> {
    Ok(withdraw_collateral(deps, env, key, amount)?.1.loan.into())
}

/// Removes collateral from a loan. Skips the LTV check if there is no debt, so that an oracle outage cannot
/// block the withdrawal.
fn withdraw_collateral(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    amount: Uint128,
) -> Result<(Ledger, Borrower), ContractError> {
    assert_nonzero(amount)?;
    let mut ledger = Ledger::load(deps.storage, &key.asset)?;
    let mut borrower = Borrower::existing(deps, env, key)?;
    borrower.unlock(&mut ledger, amount.u128())?;
    if borrower.loan.debt > 0 {
        borrower.assert_sound(deps, env, &ledger)?;
    }
    Ok((ledger, borrower))
}
