//! Changes to what earlier versions stored.

use cosmwasm_std::Storage;
use mars_math::plus;

use crate::error::ContractError;
use crate::state::{Kept, BOOKS, COLLATERAL, KEPT, LOANS, SECURED, TERMS};

/// Adds the records that versions before 0.16.0 lack. Reads every loan of the dates that have debt.
pub fn state(storage: &mut dyn Storage) -> Result<(), ContractError> {
    if KEPT.load(storage).is_ok() {
        return Ok(());
    }
    // These versions did not record which part of the reserve was funded.
    let funded = BOOKS.load(storage)?.reserve;
    KEPT.save(storage, &Kept { funded, floor: 0 })?;
    let assets = COLLATERAL.keys_after(storage, None, usize::MAX)?;
    for date in TERMS.keys_after(storage, None, usize::MAX)? {
        if TERMS.may_load(storage, date)?.is_some_and(|term| term.debt > 0) {
            assets.iter().try_for_each(|asset| add_up_debts(storage, date, asset))?;
        }
    }
    Ok(())
}

fn add_up_debts(storage: &mut dyn Storage, date: u64, asset: &str) -> Result<(), ContractError> {
    let mut debt = 0;
    for borrower in LOANS.keys_under(storage, (date, asset), None, usize::MAX)? {
        debt = plus(debt, LOANS.may_load(storage, (date, asset, &borrower))?.unwrap_or_default().debt)?;
    }
    if debt > 0 {
        SECURED.save(storage, (date, asset), &debt)?;
    }
    Ok(())
}
