//! State migrations.

use cosmwasm_std::Storage;
use mars_math::plus;

use crate::error::ContractError;
use crate::state::{ReserveMinimums, COLLATERAL, LOANS, RESERVE_MINIMUMS, SECURED_DEBT, TERMS, TOTALS};

/// Backfills the records added in 0.16.0. Iterates over every loan in each maturity with outstanding debt.
pub fn migrate_state(storage: &mut dyn Storage) -> Result<(), ContractError> {
    if RESERVE_MINIMUMS.load(storage).is_ok() {
        return Ok(());
    }
    // Earlier versions did not track donations, so treat the whole reserve as donated.
    let funded = TOTALS.load(storage)?.reserve;
    RESERVE_MINIMUMS.save(storage, &ReserveMinimums { funded, floor: 0 })?;
    let assets = COLLATERAL.keys_after(storage, None, usize::MAX)?;
    for maturity in TERMS.keys_after(storage, None, usize::MAX)? {
        if TERMS.may_load(storage, maturity)?.is_some_and(|term| term.debt > 0) {
            assets.iter().try_for_each(|asset| backfill_secured_debt(storage, maturity, asset))?;
        }
    }
    Ok(())
}

fn backfill_secured_debt(storage: &mut dyn Storage, maturity: u64, asset: &str) -> Result<(), ContractError> {
    let mut debt = 0;
    for borrower in LOANS.keys_under(storage, (maturity, asset), None, usize::MAX)? {
        debt = plus(debt, LOANS.may_load(storage, (maturity, asset, &borrower))?.unwrap_or_default().debt)?;
    }
    if debt > 0 {
        SECURED_DEBT.save(storage, (maturity, asset), &debt)?;
    }
    Ok(())
}
