//! Loan state and the related debt and collateral totals. Handlers update them in memory and save them once.

use cosmwasm_std::{Addr, Deps, Env, Storage};
use mars_access::subtract;
use mars_math::{minus, plus, within_share};
use mars_types::fixed_income::{self, CollateralTerms};
use mars_types::{Asset, InvalidInput, ListError};

use crate::error::ContractError;
use crate::market::Market;
use crate::state::{Collateral, Loan, Totals, AUCTIONS, COLLATERAL, LOANS, PARAMS, SECURED_DEBT, TOTALS};
use crate::{overdue, prices};

/// Identifies a loan by maturity, collateral asset and borrower.
#[derive(Clone, Debug)]
pub struct LoanKey {
    pub date: u64,
    pub asset: Asset,
    pub borrower: Addr,
}

/// Contract-wide totals, together with the totals for one collateral asset.
#[derive(Clone, Debug)]
pub struct Ledger {
    pub totals: Totals,
    pub asset: Asset,
    pub collateral: Collateral,
}

impl Ledger {
    /// Loads the totals for `asset`. Fails if it has never been listed as collateral.
    pub fn load(storage: &dyn Storage, asset: &Asset) -> Result<Self, ContractError> {
        let collateral = COLLATERAL.may_load(storage, &asset.key())?;
        let collateral = collateral.ok_or_else(|| ContractError::NotListed { asset: asset.clone() })?;
        Ok(Self { totals: TOTALS.load(storage)?, asset: asset.clone(), collateral })
    }

    pub fn save(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        TOTALS.save(storage, &self.totals)?;
        Ok(COLLATERAL.save(storage, &self.asset.key(), &self.collateral)?)
    }
}

/// A borrower's position in one market.
#[derive(Clone, Debug)]
pub struct Borrower {
    pub market: Market,
    pub account: Addr,
    pub loan: Loan,
    pub seconds_late: u64,
    /// The debt when the loan was loaded.
    debt_before: u128,
}

impl Borrower {
    /// Loads the loan, defaulting to an empty one.
    pub fn load(deps: Deps, env: &Env, key: &LoanKey) -> Result<Self, ContractError> {
        let market = Market::load(deps.storage, env, key.date)?;
        let loan =
            LOANS.may_load(deps.storage, (key.date, &key.asset.key(), &key.borrower))?.unwrap_or_default();
        let seconds_late = overdue::seconds_late(deps, &market)?;
        Ok(Self { market, account: key.borrower.clone(), loan, seconds_late, debt_before: loan.debt })
    }

    /// Loads the loan, failing if it does not exist.
    pub fn existing(deps: Deps, env: &Env, key: &LoanKey) -> Result<Self, ContractError> {
        let borrower = Self::load(deps, env, key)?;
        if borrower.loan == Loan::default() {
            return Err(ListError::not_found("loan", &key.borrower).into());
        }
        Ok(borrower)
    }

    pub fn save(&self, storage: &mut dyn Storage, asset: &Asset) -> Result<(), ContractError> {
        self.market.save(storage)?;
        let asset = asset.key();
        let key = (self.market.date, asset.as_str(), &self.account);
        self.save_secured_debt(storage, &asset)?;
        if self.loan.debt == 0 && self.market.now > self.market.date {
            AUCTIONS.remove(storage, key);
        }
        if self.loan == Loan::default() {
            LOANS.remove(storage, key);
            return Ok(());
        }
        Ok(LOANS.save(storage, key, &self.loan)?)
    }

    fn save_secured_debt(&self, storage: &mut dyn Storage, asset: &str) -> Result<(), ContractError> {
        if self.loan.debt == self.debt_before {
            return Ok(());
        }
        let key = (self.market.date, asset);
        let other_debt = minus(SECURED_DEBT.may_load(storage, key)?.unwrap_or_default(), self.debt_before)?;
        match plus(other_debt, self.loan.debt)? {
            0 => SECURED_DEBT.remove(storage, key),
            debt => SECURED_DEBT.save(storage, key, &debt)?,
        }
        Ok(())
    }

    /// Issues notes and adds them to the borrower's debt.
    pub fn owe(&mut self, ledger: &mut Ledger, notes: u128) -> Result<(), ContractError> {
        self.market.term.issued = plus(self.market.term.issued, notes)?;
        for debt in self.debt_balances_mut(ledger) {
            *debt = plus(*debt, notes)?;
        }
        Ok(())
    }

    /// Reduces the debt after a repayment, foreclosure or write-off.
    pub fn clear(&mut self, ledger: &mut Ledger, notes: u128) -> Result<(), ContractError> {
        for debt in self.debt_balances_mut(ledger) {
            *debt = minus(*debt, notes)?;
        }
        Ok(())
    }

    fn debt_balances_mut<'a>(&'a mut self, ledger: &'a mut Ledger) -> [&'a mut u128; 4] {
        let Ledger { totals, collateral, .. } = ledger;
        [&mut self.loan.debt, &mut self.market.term.debt, &mut collateral.debt, &mut totals.debt]
    }

    /// Adds collateral to the loan.
    pub fn lock(&mut self, ledger: &mut Ledger, amount: u128) -> Result<(), ContractError> {
        self.loan.collateral = plus(self.loan.collateral, amount)?;
        ledger.collateral.locked = plus(ledger.collateral.locked, amount)?;
        Ok(())
    }

    /// Removes collateral from the loan without checking its LTV.
    pub fn unlock(&mut self, ledger: &mut Ledger, amount: u128) -> Result<(), ContractError> {
        self.loan.collateral = subtract(self.loan.collateral, amount.into(), "the loan's collateral")?;
        ledger.collateral.locked = minus(ledger.collateral.locked, amount)?;
        Ok(())
    }

    /// Total amount due at face value, including late fees, in uusdm.
    pub fn due(&self) -> Result<u128, ContractError> {
        self.market.due(self.loan.debt, self.seconds_late)
    }

    /// This maturity's maximum LTV and liquidation threshold for the collateral.
    pub fn terms(&self, ledger: &Ledger) -> Result<CollateralTerms, ContractError> {
        let level = ledger.collateral.level;
        let terms = self.market.term.params.of_level(level);
        terms.ok_or_else(|| InvalidInput::new("collateral asset class", level.number(), "1 to 3").into())
    }

    /// Checks that the loan is within the maximum LTV, using the stricter of the maturity's limit and the
    /// current limit. Otherwise anyone could lock in a higher LTV for months by opening a maturity just
    /// before governance lowers it.
    pub fn assert_sound(&self, deps: Deps, env: &Env, ledger: &Ledger) -> Result<(), ContractError> {
        let price = prices::for_debt(deps, env, &ledger.asset)?;
        let current_terms = PARAMS.load(deps.storage)?.of_level(ledger.collateral.level);
        let max_ltv =
            self.terms(ledger)?.factor.u128().min(current_terms.map_or(0, |terms| terms.factor.u128()));
        let debt = self.due()?;
        let value = mars_math::value_floor(self.loan.collateral, price.low18(), ledger.collateral.decimals)?;
        if within_share(debt, value, max_ltv)? {
            return Ok(());
        }
        let limit = mars_math::bps_of_floor(value, max_ltv)?;
        Err(ContractError::CollateralShort { debt: debt.into(), limit: limit.into() })
    }
}

impl From<Loan> for fixed_income::Loan {
    fn from(loan: Loan) -> Self {
        Self { collateral: loan.collateral.into(), debt: loan.debt.into() }
    }
}
