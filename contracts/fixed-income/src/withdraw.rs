use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, subtract, AccessError};
use mars_math::{minus, plus};
use mars_types::events;
use mars_types::fixed_income::WithdrawReceipt;

use crate::error::ContractError;
use crate::market::Market;
use crate::pay;
use crate::state::{Holder, TOTALS};

/// Burns the sender's pool shares and sends the underlying USDM and notes to the recipient.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    maturity: u64,
    units: Uint128,
    recipient: &Addr,
) -> Result<Response, ContractError> {
    let (market, holder, receipt) = compute_withdrawal(deps.as_ref(), env, &sender, maturity, units)?;
    market.save(deps.storage)?;
    holder.save(deps.storage, maturity, &sender)?;
    let mut receiver = Holder::load(deps.storage, maturity, recipient)?;
    receiver.notes = plus(receiver.notes, receipt.notes.u128())?;
    receiver.save(deps.storage, maturity, recipient)?;
    let mut totals = TOTALS.load(deps.storage)?;
    totals.held = minus(totals.held, receipt.usdm.u128())?;
    TOTALS.save(deps.storage, &totals)?;
    let event = withdrawn(maturity, sender, units, &receipt, holder.units);
    let response = Response::new().add_attribute("action", "withdraw").add_event(event);
    pay::usdm(response, deps.storage, recipient, receipt.usdm.u128())
}

/// Simulates a liquidity withdrawal without changing state.
pub fn simulate(
    deps: Deps,
    env: &Env,
    account: &Addr,
    maturity: u64,
    units: Uint128,
) -> Result<WithdrawReceipt, ContractError> {
    Ok(compute_withdrawal(deps, env, account, maturity, units)?.2)
}

fn compute_withdrawal(
    deps: Deps,
    env: &Env,
    account: &Addr,
    maturity: u64,
    units: Uint128,
) -> Result<(Market, Holder, WithdrawReceipt), ContractError> {
    assert_nonzero(units)?;
    let mut market = Market::load(deps.storage, env, maturity)?;
    let mut holder = Holder::load(deps.storage, maturity, account)?;
    holder.units = subtract(holder.units, units, "the account's pool shares")?;
    let (usdm, notes) = market.withdraw(units.u128())?;
    if usdm == 0 && notes == 0 {
        return Err(AccessError::TooSmall { amount: units }.into());
    }
    Ok((market, holder, WithdrawReceipt { usdm: usdm.into(), notes: notes.into() }))
}

/// Builds the event for a liquidity withdrawal.
pub fn withdrawn(
    maturity: u64,
    account: Addr,
    units: Uint128,
    receipt: &WithdrawReceipt,
    held: u128,
) -> events::TermWithdrawn {
    events::TermWithdrawn {
        date: maturity,
        account,
        units,
        usdm: receipt.usdm,
        notes: receipt.notes,
        held: held.into(),
    }
}
