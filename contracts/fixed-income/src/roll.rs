//! Loan rollover: notes issued at a new maturity repay the old debt, and the collateral moves to the new
//! loan.

use cosmwasm_std::{Deps, DepsMut, Env, Response, Uint128};
use mars_access::AccessError;
use mars_math::{minus, plus};
use mars_types::fixed_income::{RollReceipt, Size};
use mars_types::InvalidInput;

use crate::borrow::{borrowed, fewest_notes, make_notes, moved};
use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::market::{Market, Trade};
use crate::pay;
use crate::repay::{repaid, retire};

/// State after a rollover.
struct RolloverResult {
    ledger: Ledger,
    old: Borrower,
    new: Borrower,
    /// The old debt in micro-notes, and the cost of repaying it in uusdm.
    repayment: [u128; 2],
    trade: Trade,
    collateral: u128,
    /// Proceeds paid to the borrower after repaying the old loan, in uusdm.
    remainder: u128,
}

/// Rolls the loan identified by `key` over to maturity `to`.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    key: &LoanKey,
    to: u64,
    notes: Uint128,
    min_out: Uint128,
) -> Result<Response, ContractError> {
    let RolloverResult { ledger, old, new, repayment, trade, collateral, remainder } =
        compute_rollover(deps.as_ref(), env, key, to, notes.u128(), min_out.u128())?;
    ledger.save(deps.storage)?;
    old.save(deps.storage, &ledger.asset)?;
    new.save(deps.storage, &ledger.asset)?;
    let response = Response::new()
        .add_attribute("action", "roll")
        .add_event(repaid(&old, &ledger, &key.borrower, repayment))
        .add_event(moved(&old, &ledger, collateral, "out"))
        .add_event(moved(&new, &ledger, collateral, "in"))
        .add_event(borrowed(&new, &ledger, &trade));
    pay::usdm(response, deps.storage, &key.borrower, remainder)
}

/// Simulates a loan rollover without changing state.
pub fn simulate(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    to: u64,
    size: Size,
) -> Result<RollReceipt, ContractError> {
    let notes = match size {
        Size::Notes(notes) => notes.u128(),
        Size::Usdm(usdm) => {
            let mut ledger = Ledger::load(deps.storage, &key.asset)?;
            let mut old = Borrower::existing(deps, env, key)?;
            let debt = old.loan.debt;
            let cost = retire(deps, env, &mut ledger, &mut old, debt)?;
            fewest_notes(&Market::load(deps.storage, env, to)?, plus(cost, usdm.u128())?)?
        }
    };
    let RolloverResult { new, repayment: [_, cost], trade, remainder, .. } =
        compute_rollover(deps, env, key, to, notes, 0)?;
    Ok(RollReceipt {
        notes: notes.into(),
        usdm: trade.usdm.into(),
        cost: cost.into(),
        left: remainder.into(),
        loan: new.loan.into(),
    })
}

fn compute_rollover(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    to: u64,
    notes: u128,
    min_out: u128,
) -> Result<RolloverResult, ContractError> {
    if to == key.date {
        return Err(InvalidInput::new("to", to, "another maturity").into());
    }
    let mut ledger = Ledger::load(deps.storage, &key.asset)?;
    let mut old = Borrower::existing(deps, env, key)?;
    let debt = old.loan.debt;
    mars_access::assert_nonzero(debt.into())?;
    let mut new = Borrower::load(deps, env, &LoanKey { date: to, ..key.clone() })?;
    // Repay first, so that the old debt does not count toward the asset's debt ceiling.
    let cost = retire(deps, env, &mut ledger, &mut old, debt)?;
    let collateral = old.loan.collateral;
    old.unlock(&mut ledger, collateral)?;
    new.lock(&mut ledger, collateral)?;
    let trade = make_notes(deps, env, &mut ledger, &mut new, notes)?;
    let min = plus(cost, min_out)?;
    if trade.usdm < min {
        return Err(AccessError::MinOut { out: trade.usdm.into(), min: min.into() }.into());
    }
    let remainder = minus(trade.usdm, cost)?;
    ledger.totals.held = minus(ledger.totals.held, remainder)?;
    Ok(RolloverResult { ledger, old, new, repayment: [debt, cost], trade, collateral, remainder })
}
