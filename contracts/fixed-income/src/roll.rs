//! Moves a loan to another date: new notes pay for the old debt, and the collateral comes along.

use cosmwasm_std::{Deps, DepsMut, Env, Response, Uint128};
use mars_control::ControlError;
use mars_math::{minus, plus};
use mars_types::fixed_income::{RollReceipt, Size};
use mars_types::InvalidInput;

use crate::borrow::{borrowed, fewest_notes, make_notes, moved};
use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::market::{Market, Trade};
use crate::pay;
use crate::repay::{repaid, retire};

/// Both loans after the move.
struct Rolled {
    ledger: Ledger,
    old: Borrower,
    new: Borrower,
    /// Notes of the old debt, and its cost in uusdm.
    ended: [u128; 2],
    trade: Trade,
    collateral: u128,
    /// uusdm for the borrower.
    left: u128,
}

/// `key` is the loan at the old date.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    key: &LoanKey,
    to: u64,
    notes: Uint128,
    min_out: Uint128,
) -> Result<Response, ContractError> {
    let Rolled { ledger, old, new, ended, trade, collateral, left } =
        roll(deps.as_ref(), env, key, to, notes.u128(), min_out.u128())?;
    ledger.save(deps.storage)?;
    old.save(deps.storage, &ledger.asset)?;
    new.save(deps.storage, &ledger.asset)?;
    let response = Response::new()
        .add_attribute("action", "roll")
        .add_event(repaid(&old, &ledger, &key.borrower, ended))
        .add_event(moved(&old, &ledger, collateral, "out"))
        .add_event(moved(&new, &ledger, collateral, "in"))
        .add_event(borrowed(&new, &ledger, &trade));
    pay::usdm(response, deps.storage, &key.borrower, left)
}

/// What [`execute`] would do in this block.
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
            let cost = retire(deps, &mut ledger, &mut old, debt)?;
            fewest_notes(&Market::load(deps.storage, env, to)?, plus(cost, usdm.u128())?)?
        }
    };
    let Rolled { new, ended: [_, cost], trade, left, .. } = roll(deps, env, key, to, notes, 0)?;
    Ok(RollReceipt {
        notes: notes.into(),
        usdm: trade.usdm.into(),
        cost: cost.into(),
        left: left.into(),
        loan: new.loan.into(),
    })
}

fn roll(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    to: u64,
    notes: u128,
    min_out: u128,
) -> Result<Rolled, ContractError> {
    if to == key.date {
        return Err(InvalidInput::new("to", to, "another date").into());
    }
    let mut ledger = Ledger::load(deps.storage, &key.asset)?;
    let mut old = Borrower::existing(deps, env, key)?;
    let debt = old.loan.debt;
    mars_control::assert_nonzero(debt.into())?;
    let mut new = Borrower::load(deps, env, &LoanKey { date: to, ..key.clone() })?;
    // First, so that the old debt does not count towards the cap of the asset.
    let cost = retire(deps, &mut ledger, &mut old, debt)?;
    let collateral = old.loan.collateral;
    old.unlock(&mut ledger, collateral)?;
    new.lock(&mut ledger, collateral)?;
    let trade = make_notes(deps, env, &mut ledger, &mut new, notes)?;
    let min = plus(cost, min_out)?;
    if trade.usdm < min {
        return Err(ControlError::MinOut { out: trade.usdm.into(), min: min.into() }.into());
    }
    let left = minus(trade.usdm, cost)?;
    ledger.books.held = minus(ledger.books.held, left)?;
    Ok(Rolled { ledger, old, new, ended: [debt, cost], trade, collateral, left })
}
