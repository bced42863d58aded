//! The lenders' way out of a long recovery, in which borrowers may find no USDM to repay with.
//!
//! Collateral worth the debt, without a bonus, is set aside for all notes of the date alike. So nobody gains by
//! picking the best loans, and nobody needs USDM.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Storage};
use mars_control::assert_nonzero;
use mars_math::{minus, mul_div_floor, plus, units_of_value_floor, value_ceil};
use mars_types::fixed_income::{ForecloseReceipt, ForeclosedEntry, ForeclosedResponse};
use mars_types::{events, Asset};

use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::liquidate::announce;
use crate::liquidation::Outcome;
use crate::market::{Loss, Market};
use crate::overdue::Overdue;
use crate::state::{Foreclosed, Holder, FORECLOSED, RECEIVED};
use crate::{pay, prices};

/// The loan after a foreclosure.
struct Ended {
    ledger: Ledger,
    borrower: Borrower,
    outcome: Outcome,
    loss: Loss,
}

pub fn execute(deps: DepsMut, env: &Env, sender: &Addr, key: &LoanKey) -> Result<Response, ContractError> {
    let Ended { ledger, borrower, outcome, loss } = foreclose(deps.as_ref(), env, key)?;
    ledger.save(deps.storage)?;
    borrower.save(deps.storage, &ledger.asset)?;
    let asset = key.asset.key();
    let mut foreclosed = FORECLOSED.may_load(deps.storage, (key.date, &asset))?.unwrap_or_default();
    foreclosed.notes = plus(foreclosed.notes, outcome.cleared)?;
    foreclosed.amount = plus(foreclosed.amount, outcome.taken)?;
    FORECLOSED.save(deps.storage, (key.date, &asset), &foreclosed)?;
    Ok(announce("foreclose", sender, &ledger, &borrower, &outcome, loss))
}

/// What [`execute`] would do in this block.
pub fn simulate(deps: Deps, env: &Env, key: &LoanKey) -> Result<ForecloseReceipt, ContractError> {
    let Ended { borrower, outcome, .. } = foreclose(deps, env, key)?;
    let (taken, written_off) = (outcome.taken.into(), outcome.written_off.into());
    Ok(ForecloseReceipt { taken, written_off, loan: borrower.loan.into() })
}

fn foreclose(deps: Deps, env: &Env, key: &LoanKey) -> Result<Ended, ContractError> {
    let mut ledger = Ledger::load(deps.storage, &key.asset)?;
    let mut borrower = Borrower::existing(deps, env, key)?;
    let (now, loan, decimals) = (borrower.market.now, borrower.loan, ledger.collateral.decimals);
    assert_nonzero(loan.debt.into())?;
    match Overdue::query(deps, &borrower.market)? {
        Overdue::Late(_) => return Err(ContractError::NoRecovery),
        Overdue::Recovery(from) if now < from => return Err(ContractError::NotOverdue { now, from }),
        Overdue::Recovery(_) => {}
    }
    let high18 = prices::for_liquidation(deps, &key.asset)?.high18();
    let cleared = loan.debt.min(value_ceil(loan.collateral, high18, decimals)?);
    let taken = loan.collateral.min(units_of_value_floor(loan.debt, high18, decimals)?);
    let outcome = Outcome { paid: 0, taken, cleared, written_off: minus(loan.debt, cleared)? };
    let loss = borrower.market.write_off(&mut ledger.books, outcome.written_off)?;
    borrower.clear(&mut ledger, loan.debt)?;
    borrower.unlock(&mut ledger, taken)?;
    Ok(Ended { ledger, borrower, outcome, loss })
}

/// Pays what the sender's notes get of one asset. A token that cannot be transferred then blocks nothing else.
pub fn claim(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    date: u64,
    asset: &Asset,
    recipient: &Addr,
) -> Result<Response, ContractError> {
    let (market, key) = (Market::load(deps.storage, env, date)?, asset.key());
    let Share { mut foreclosed, received, claimable } = share(deps.storage, &market, &key, sender)?;
    if claimable == 0 {
        return Err(ContractError::NothingToClaim);
    }
    foreclosed.claimed = plus(foreclosed.claimed, claimable)?;
    FORECLOSED.save(deps.storage, (date, &key), &foreclosed)?;
    RECEIVED.save(deps.storage, (date, &key, sender), &plus(received, claimable)?)?;
    let event = events::CollateralClaimed {
        date,
        account: sender.clone(),
        asset: asset.clone(),
        amount: claimable.into(),
    };
    let response = Response::new().add_attribute("action", "claim_collateral").add_event(event);
    pay::asset(response, asset, recipient, claimable)
}

pub fn query(deps: Deps, env: &Env, date: u64, account: &Addr) -> Result<ForeclosedResponse, ContractError> {
    let market = Market::load(deps.storage, env, date)?;
    let mut entries = vec![];
    for key in FORECLOSED.keys_under(deps.storage, date, None, usize::MAX)? {
        let Share { foreclosed, claimable, .. } = share(deps.storage, &market, &key, account)?;
        entries.push(ForeclosedEntry {
            asset: Asset::from_key(&key)?,
            notes: foreclosed.notes.into(),
            amount: foreclosed.amount.into(),
            claimable: claimable.into(),
        });
    }
    Ok(ForeclosedResponse { foreclosed: entries })
}

/// An account's part of the foreclosed collateral, in units of the asset.
struct Share {
    foreclosed: Foreclosed,
    received: u128,
    claimable: u128,
}

/// From maturity on, the number of all notes is fixed and no account's notes decrease.
fn share(
    storage: &dyn Storage,
    market: &Market,
    asset: &str,
    account: &Addr,
) -> Result<Share, ContractError> {
    let foreclosed = FORECLOSED.may_load(storage, (market.date, asset))?.unwrap_or_default();
    let received = RECEIVED.may_load(storage, (market.date, asset, account))?.unwrap_or_default();
    let notes = Holder::load(storage, market.date, account)?.notes;
    let whole = mul_div_floor(foreclosed.amount, notes, market.term.issued.max(1))?;
    Ok(Share { foreclosed, received, claimable: minus(whole, received)? })
}
