use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, subtract};
use mars_math::plus;
use mars_types::events;
use mars_types::fixed_income::{RepayReceipt, Size};

use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::pause_checks::assert_traded;
use crate::pay::{self, Payment};
use crate::search;
use crate::state::Totals;

/// State after a repayment.
struct RepaymentResult {
    ledger: Ledger,
    borrower: Borrower,
    /// Debt repaid, in micro-notes.
    notes: u128,
    /// In uusdm.
    cost: u128,
}

/// Repays debt with a face value of up to `notes` and refunds any excess payment.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    payment: &Payment,
    key: &LoanKey,
    notes: Uint128,
) -> Result<Response, ContractError> {
    let RepaymentResult { ledger, borrower, notes, cost } =
        compute_repayment(deps.as_ref(), env, key, notes.u128())?;
    let change = payment.usdm.checked_sub(cost);
    let change = change.ok_or(ContractError::MaxIn { cost: cost.into(), max: payment.usdm.into() })?;
    ledger.save(deps.storage)?;
    borrower.save(deps.storage, &ledger.asset)?;
    let event = repaid(&borrower, &ledger, &payment.sender, [notes, cost]);
    let response = Response::new().add_attribute("action", "repay").add_event(event);
    pay::usdm(response, deps.storage, &payment.sender, change)
}

/// Simulates a repayment without changing state.
pub fn simulate(deps: Deps, env: &Env, key: &LoanKey, size: Size) -> Result<RepayReceipt, ContractError> {
    let notes = match size {
        Size::Notes(notes) => notes.u128(),
        Size::Usdm(usdm) => {
            let borrower = Borrower::existing(deps, env, key)?;
            let trading_open = assert_traded(deps, env, &borrower.market).is_ok();
            search::most(borrower.loan.debt, |notes| {
                let mut market = borrower.market;
                Ok(market.retire(&mut Totals::default(), notes, trading_open, borrower.seconds_late)?
                    <= usdm.u128())
            })?
        }
    };
    let RepaymentResult { borrower, notes, cost, .. } = compute_repayment(deps, env, key, notes)?;
    Ok(RepayReceipt { notes: notes.into(), cost: cost.into(), loan: borrower.loan.into() })
}

fn compute_repayment(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    notes: u128,
) -> Result<RepaymentResult, ContractError> {
    assert_nonzero(notes.into())?;
    let mut ledger = Ledger::load(deps.storage, &key.asset)?;
    let mut borrower = Borrower::existing(deps, env, key)?;
    // Anyone can repay a little first, which must not make a full repayment fail.
    let notes = if borrower.loan.debt > 0 { notes.min(borrower.loan.debt) } else { notes };
    let remaining_debt = subtract(borrower.loan.debt, notes.into(), "the debt (10^-6 notes)")?;
    let min = borrower.market.term.params.min_debt;
    if remaining_debt > 0 && remaining_debt < min.u128() {
        let what = "the remaining debt (10^-6 notes)";
        return Err(ContractError::BelowMinimum { what, amount: remaining_debt.into(), min });
    }
    let cost = retire(deps, env, &mut ledger, &mut borrower, notes)?;
    ledger.totals.held = plus(ledger.totals.held, cost)?;
    Ok(RepaymentResult { ledger, borrower, notes, cost })
}

/// Retires debt and returns the cost in uusdm.
pub fn retire(
    deps: Deps,
    env: &Env,
    ledger: &mut Ledger,
    borrower: &mut Borrower,
    notes: u128,
) -> Result<u128, ContractError> {
    let trading_open = assert_traded(deps, env, &borrower.market).is_ok();
    let cost = borrower.market.retire(&mut ledger.totals, notes, trading_open, borrower.seconds_late)?;
    borrower.clear(ledger, notes)?;
    Ok(cost)
}

/// Builds the `Repaid` event.
pub fn repaid(
    borrower: &Borrower,
    ledger: &Ledger,
    sender: &Addr,
    [notes, usdm]: [u128; 2],
) -> events::Repaid {
    events::Repaid {
        date: borrower.market.date,
        borrower: borrower.account.clone(),
        sender: sender.clone(),
        asset: ledger.asset.clone(),
        notes: notes.into(),
        usdm: usdm.into(),
        debt: borrower.loan.debt.into(),
    }
}
