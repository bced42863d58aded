use cosmwasm_std::{Deps, DepsMut, Env, Response, Uint128};
use mars_access::assert_min_out;
use mars_math::{minus, yearly_bps_floor};
use mars_types::events;
use mars_types::fixed_income::{BorrowReceipt, Size, Switch};

use crate::borrower::{Borrower, Ledger, LoanKey};
use crate::error::ContractError;
use crate::market::{Market, Trade};
use crate::pause_checks::assert_calm;
use crate::pay::{self, Payout};
use crate::state::Totals;
use crate::{prices, search};

/// State after borrowing.
struct BorrowResult {
    ledger: Ledger,
    borrower: Borrower,
    trade: Trade,
}

/// Deposits the attached collateral and borrows against it.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    key: &LoanKey,
    collateral: u128,
    notes: Uint128,
    payout: Payout,
) -> Result<Response, ContractError> {
    let BorrowResult { ledger, borrower, trade } =
        compute_borrow(deps.as_ref(), env, key, collateral, notes.u128())?;
    if trade.notes > 0 {
        assert_min_out(trade.usdm.into(), payout.min_out)?;
    }
    ledger.save(deps.storage)?;
    borrower.save(deps.storage, &ledger.asset)?;
    let mut response = Response::new().add_attribute("action", "borrow");
    if collateral > 0 {
        response = response.add_event(moved(&borrower, &ledger, collateral, "in"));
    }
    if trade.notes > 0 {
        response = response.add_event(borrowed(&borrower, &ledger, &trade));
    }
    pay::usdm(response, deps.storage, &payout.recipient, trade.usdm)
}

/// Simulates borrowing without changing state.
pub fn simulate(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    collateral: Uint128,
    size: Size,
) -> Result<BorrowReceipt, ContractError> {
    let notes = match size {
        Size::Notes(notes) => notes.u128(),
        Size::Usdm(usdm) => fewest_notes(&Market::load(deps.storage, env, key.date)?, usdm.u128())?,
    };
    let BorrowResult { borrower, trade, .. } = compute_borrow(deps, env, key, collateral.u128(), notes)?;
    Ok(BorrowReceipt {
        notes: notes.into(),
        usdm: trade.usdm.into(),
        fee: trade.fee.into(),
        yearly: yearly_cost(&borrower.market, &trade)?,
        loan: borrower.loan.into(),
    })
}

fn compute_borrow(
    deps: Deps,
    env: &Env,
    key: &LoanKey,
    collateral: u128,
    notes: u128,
) -> Result<BorrowResult, ContractError> {
    let mut ledger = Ledger::load(deps.storage, &key.asset)?;
    let mut borrower = Borrower::load(deps, env, key)?;
    borrower.lock(&mut ledger, collateral)?;
    if notes == 0 {
        mars_access::assert_nonzero(collateral.into())?;
        return Ok(BorrowResult { ledger, borrower, trade: Trade::default() });
    }
    let trade = make_notes(deps, env, &mut ledger, &mut borrower, notes)?;
    ledger.totals.held = minus(ledger.totals.held, trade.usdm)?;
    Ok(BorrowResult { ledger, borrower, trade })
}

/// Issues notes against the loan's collateral and sells them to the pool.
pub fn make_notes(
    deps: Deps,
    env: &Env,
    ledger: &mut Ledger,
    borrower: &mut Borrower,
    notes: u128,
) -> Result<Trade, ContractError> {
    assert_calm(deps, env, &[Switch::Borrow, Switch::Trade])?;
    if !ledger.collateral.open {
        return Err(ContractError::NotListed { asset: ledger.asset.clone() });
    }
    borrower.market.assert_open()?;
    borrower.owe(ledger, notes)?;
    let min = borrower.market.term.params.min_debt;
    if borrower.loan.debt < min.u128() {
        let what = "the debt (10^-6 notes)";
        return Err(ContractError::BelowMinimum { what, amount: borrower.loan.debt.into(), min });
    }
    let (debt, cap) = (ledger.collateral.debt, ledger.collateral.cap);
    if debt > cap {
        return Err(ContractError::DebtCap { debt: debt.into(), cap: cap.into() });
    }
    borrower.assert_sound(deps, env, ledger)?;
    prices::assert_collateral_reliable(deps, env, borrower.market.date)?;
    borrower.market.sell(&mut ledger.totals, notes)
}

/// The minimum number of notes to sell for proceeds of at least `usdm`.
pub fn fewest_notes(market: &Market, usdm: u128) -> Result<u128, ContractError> {
    // Search one past the pool's capacity, so that an unreachable amount makes the trade fail.
    let max_notes = market.room()?.saturating_add(1);
    search::fewest(max_notes, |notes| {
        let mut market = *market;
        let sold = market.sell(&mut Totals::default(), notes);
        Ok(sold.is_ok_and(|trade| trade.usdm >= usdm))
    })
}

/// Annualized interest cost of a note sale, in bp, without compounding.
pub fn yearly_cost(market: &Market, trade: &Trade) -> Result<Uint128, ContractError> {
    if trade.usdm == 0 {
        return Ok(Uint128::zero());
    }
    let discount = minus(trade.notes, trade.usdm)?;
    Ok(yearly_bps_floor(discount, trade.usdm, market.seconds_left())?.into())
}

/// Builds the `Borrowed` event.
pub fn borrowed(borrower: &Borrower, ledger: &Ledger, trade: &Trade) -> events::Borrowed {
    events::Borrowed {
        date: borrower.market.date,
        borrower: borrower.account.clone(),
        asset: ledger.asset.clone(),
        notes: trade.notes.into(),
        usdm: trade.usdm.into(),
        fee: trade.fee.into(),
        debt: borrower.loan.debt.into(),
    }
}

/// Builds the event for a collateral deposit or withdrawal.
pub fn moved(borrower: &Borrower, ledger: &Ledger, amount: u128, direction: &str) -> events::CollateralMoved {
    events::CollateralMoved {
        date: borrower.market.date,
        borrower: borrower.account.clone(),
        asset: ledger.asset.clone(),
        amount: amount.into(),
        direction: direction.into(),
        collateral: borrower.loan.collateral.into(),
    }
}
