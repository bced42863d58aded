//! Foreclosure pays lenders in collateral when nobody repays or liquidates a loan.
//!
//! The collateral that the debt buys is distributed pro rata to the maturity's noteholders, with no
//! liquidation bonus. This requires no USDM and prevents lenders from cherry-picking the best loans.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Storage};
use mars_access::assert_nonzero;
use mars_math::{minus, mul_div_floor, plus, units_of_value_floor, value_ceil};
use mars_types::fixed_income::{ForecloseReceipt, ForeclosedEntry, ForeclosedResponse, AUCTION_END};
use mars_types::{events, Asset};

use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::liquidate::liquidation_response;
use crate::liquidation::Outcome;
use crate::market::{Loss, Market};
use crate::overdue::Overdue;
use crate::prices::LiquidationPrice;
use crate::state::{Auction, Foreclosed, Holder, CLAIMED_COLLATERAL, CONFIG, FORECLOSED};
use crate::{auction, pay, prices};

/// State after a foreclosure.
struct ForeclosureResult {
    ledger: Ledger,
    borrower: Borrower,
    outcome: Outcome,
    loss: Loss,
}

pub fn execute(deps: DepsMut, env: &Env, sender: &Addr, key: &LoanKey) -> Result<Response, ContractError> {
    let ForeclosureResult { ledger, borrower, outcome, loss } = compute_foreclosure(deps.as_ref(), env, key)?;
    ledger.save(deps.storage)?;
    borrower.save(deps.storage, &ledger.asset)?;
    let asset = key.asset.key();
    let mut foreclosed = FORECLOSED.may_load(deps.storage, (key.date, &asset))?.unwrap_or_default();
    foreclosed.notes = plus(foreclosed.notes, outcome.cleared)?;
    foreclosed.amount = plus(foreclosed.amount, outcome.taken)?;
    FORECLOSED.save(deps.storage, (key.date, &asset), &foreclosed)?;
    Ok(liquidation_response("foreclose", sender, &ledger, &borrower, &outcome, loss))
}

/// Simulates a foreclosure without changing state.
pub fn simulate(deps: Deps, env: &Env, key: &LoanKey) -> Result<ForecloseReceipt, ContractError> {
    let ForeclosureResult { borrower, outcome, .. } = compute_foreclosure(deps, env, key)?;
    let (taken, written_off) = (outcome.taken.into(), outcome.written_off.into());
    Ok(ForecloseReceipt { taken, written_off, loan: borrower.loan.into() })
}

fn compute_foreclosure(deps: Deps, env: &Env, key: &LoanKey) -> Result<ForeclosureResult, ContractError> {
    let mut ledger = Ledger::load(deps.storage, &key.asset)?;
    let mut borrower = Borrower::existing(deps, env, key)?;
    let debt = borrower.loan.debt;
    assert_nonzero(debt.into())?;
    let outcome = match prices::for_liquidation(deps, &key.asset) {
        Ok(price) => at_oracle_price(deps, &ledger, &borrower, price)?,
        Err(no_price) => {
            let auction = auction::load_if_accepting_bids(deps, key, &borrower).ok_or(no_price)?;
            at_auction_end(&borrower, auction)?
        }
    };
    // Lenders would get a failed coin, and no loss would be booked for the reserve to cover.
    prices::assert_unpaused_in_treasury(deps, env, &CONFIG.load(deps.storage)?.treasury, &key.asset)?;
    let loss = borrower.market.write_off(&mut ledger.totals, outcome.written_off)?;
    borrower.clear(&mut ledger, debt)?;
    borrower.unlock(&mut ledger, outcome.taken)?;
    Ok(ForeclosureResult { ledger, borrower, outcome, loss })
}

/// Nobody pays for the collateral, so nothing tests the price. It must therefore have settled: a lagging
/// price or a false rise would let the borrower shed the debt for too little.
fn at_oracle_price(
    deps: Deps,
    ledger: &Ledger,
    borrower: &Borrower,
    LiquidationPrice { high18, is_limited }: LiquidationPrice,
) -> Result<Outcome, ContractError> {
    let (now, from) =
        (borrower.market.now, Overdue::query(deps, &borrower.market)?.earliest_foreclosure_time());
    if now < from {
        return Err(ContractError::NotOverdue { now, from });
    }
    if is_limited {
        return Err(ContractError::PriceLimited { asset: ledger.asset.clone() });
    }
    let (loan, decimals) = (borrower.loan, ledger.collateral.decimals);
    let cleared = loan.debt.min(value_ceil(loan.collateral, high18, decimals)?);
    let taken = loan.collateral.min(units_of_value_floor(loan.debt, high18, decimals)?);
    Ok(Outcome { paid: 0, taken, cleared, written_off: minus(loan.debt, cleared)? })
}

/// Lenders get what a bid of the amount due would buy. No loss can be measured, so the reserve pays nothing.
fn at_auction_end(borrower: &Borrower, auction: Auction) -> Result<Outcome, ContractError> {
    let (now, seconds_left) = (borrower.market.now, AUCTION_END.saturating_sub(auction.elapsed));
    if seconds_left > 0 {
        return Err(ContractError::NotOverdue { now, from: now.saturating_add(seconds_left) });
    }
    let taken = borrower.loan.collateral.min(auction.price().units_floor(borrower.due()?)?);
    Ok(Outcome { paid: 0, taken, cleared: borrower.loan.debt, written_off: 0 })
}

/// Pays out the sender's share of one foreclosed asset. Claims are per asset, so that a frozen token cannot
/// block the others.
pub fn claim(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    maturity: u64,
    asset: &Asset,
    recipient: &Addr,
) -> Result<Response, ContractError> {
    let (market, key) = (Market::load(deps.storage, env, maturity)?, asset.key());
    let CollateralShare { mut foreclosed, received, claimable } =
        compute_collateral_share(deps.storage, &market, &key, sender)?;
    if claimable == 0 {
        return Err(ContractError::NothingToClaim);
    }
    foreclosed.claimed = plus(foreclosed.claimed, claimable)?;
    FORECLOSED.save(deps.storage, (maturity, &key), &foreclosed)?;
    CLAIMED_COLLATERAL.save(deps.storage, (maturity, &key, sender), &plus(received, claimable)?)?;
    let event = events::CollateralClaimed {
        date: maturity,
        account: sender.clone(),
        asset: asset.clone(),
        amount: claimable.into(),
    };
    let response = Response::new().add_attribute("action", "claim_collateral").add_event(event);
    pay::asset(response, asset, recipient, claimable)
}

pub fn query(
    deps: Deps,
    env: &Env,
    maturity: u64,
    account: &Addr,
) -> Result<ForeclosedResponse, ContractError> {
    let market = Market::load(deps.storage, env, maturity)?;
    let mut entries = vec![];
    for key in FORECLOSED.keys_under(deps.storage, maturity, None, usize::MAX)? {
        let CollateralShare { foreclosed, claimable, .. } =
            compute_collateral_share(deps.storage, &market, &key, account)?;
        entries.push(ForeclosedEntry {
            asset: Asset::from_key(&key)?,
            notes: foreclosed.notes.into(),
            amount: foreclosed.amount.into(),
            claimable: claimable.into(),
        });
    }
    Ok(ForeclosedResponse { foreclosed: entries })
}

/// An account's share of the foreclosed collateral, in base units.
struct CollateralShare {
    foreclosed: Foreclosed,
    received: u128,
    claimable: u128,
}

/// Computes an account's pro rata share of foreclosed collateral. The share never shrinks, because after
/// maturity the note supply is fixed and note balances cannot decrease.
fn compute_collateral_share(
    storage: &dyn Storage,
    market: &Market,
    asset: &str,
    account: &Addr,
) -> Result<CollateralShare, ContractError> {
    let foreclosed = FORECLOSED.may_load(storage, (market.date, asset))?.unwrap_or_default();
    let received = CLAIMED_COLLATERAL.may_load(storage, (market.date, asset, account))?.unwrap_or_default();
    let notes = Holder::load(storage, market.date, account)?.notes;
    let entitlement = mul_div_floor(foreclosed.amount, notes, market.term.issued.max(1))?;
    Ok(CollateralShare { foreclosed, received, claimable: minus(entitlement, received)? })
}
