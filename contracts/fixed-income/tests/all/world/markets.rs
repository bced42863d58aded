//! Markets and loans with round figures. They are written to storage, because trades would add interest and fees.

use cosmwasm_std::Storage;
use mars_fixed_income::market::Market;
use mars_fixed_income::state::{Holder, Loan, Term, COLLATERAL, HOLDERS, LOANS, SECURED_DEBT, TERMS, TOTALS};
use mars_testing::Actor::Minter;
use mars_types::fixed_income::{Params, LOCKED_UNITS};
use mars_types::Asset;

use super::{btc, World, BTC, MATURITY, NOW, ONE};

impl World {
    /// The default market: a pool with 60,000 USDM, 40,000 notes and 100,000 shares. `provider`
    /// holds the shares, and `debtor` owes the notes against 10 BTC.
    pub fn with_market() -> Self {
        let mut world = Self::new();
        world.create_market(MATURITY);
        world.set_loan("debtor", &btc(), 10 * BTC, 40_000 * ONE);
        world.change_term(|term| term.notes = 40_000 * ONE);
        world.set_notes("lender", 0);
        world
    }

    /// Creates a market with 60,000 USDM and 100,000 shares, held by `provider`.
    pub fn create_market(&mut self, date: u64) {
        let (cash, units) = (60_000 * ONE, 100_000 * ONE);
        let provider = self.account("provider");
        self.mars.give_asset(Minter, self.mars.fixed_income.clone(), &self.usdm.clone(), cash);
        self.store(|storage| {
            let term = Term { cash, notes: 0, units, issued: 0, debt: 0, ..Self::market(NOW).term };
            TERMS.save(storage, date, &term).unwrap();
            let holder = Holder { units: units - LOCKED_UNITS.u128(), ..Holder::default() };
            HOLDERS.save(storage, (date, &provider), &holder).unwrap();
            let mut totals = TOTALS.load(storage).unwrap();
            totals.held += cash;
            TOTALS.save(storage, &totals).unwrap();
        });
    }

    /// Creates a loan at the default maturity and credits its notes to `lender`.
    pub fn set_loan(&mut self, who: &str, asset: &Asset, collateral: u128, debt: u128) {
        self.set_loan_at(MATURITY, who, asset, collateral, debt);
    }

    pub fn set_loan_at(&mut self, date: u64, who: &str, asset: &Asset, collateral: u128, debt: u128) {
        let (who, lender, key) = (self.account(who), self.account("lender"), asset.key());
        if collateral > 0 {
            self.mars.give_asset(Minter, self.mars.fixed_income.clone(), asset, collateral);
        }
        self.store(|storage| {
            LOANS.save(storage, (date, &key, &who), &Loan { collateral, debt }).unwrap();
            if debt > 0 {
                let others = SECURED_DEBT.may_load(storage, (date, &key)).unwrap().unwrap_or_default();
                SECURED_DEBT.save(storage, (date, &key), &(others + debt)).unwrap();
            }
            let mut entry = COLLATERAL.may_load(storage, &key).unwrap().unwrap();
            entry.debt += debt;
            entry.locked += collateral;
            COLLATERAL.save(storage, &key, &entry).unwrap();
            let mut totals = TOTALS.load(storage).unwrap();
            totals.debt += debt;
            TOTALS.save(storage, &totals).unwrap();
            let mut term = TERMS.may_load(storage, date).unwrap().unwrap();
            term.issued += debt;
            term.debt += debt;
            TERMS.save(storage, date, &term).unwrap();
            let mut holder = HOLDERS.may_load(storage, (date, &lender)).unwrap().unwrap_or_default();
            holder.notes += debt;
            HOLDERS.save(storage, (date, &lender), &holder).unwrap();
        });
    }

    pub fn set_notes(&mut self, who: &str, notes: u128) {
        let who = self.account(who);
        self.store(|storage| {
            let holder = HOLDERS.may_load(storage, (MATURITY, &who)).unwrap().unwrap_or_default();
            HOLDERS.save(storage, (MATURITY, &who), &Holder { notes, ..holder }).unwrap();
        });
    }

    pub fn change_term(&mut self, change: impl FnOnce(&mut Term)) {
        self.store(|storage| {
            let mut term = TERMS.may_load(storage, MATURITY).unwrap().unwrap();
            change(&mut term);
            TERMS.save(storage, MATURITY, &term).unwrap();
        });
    }

    /// The default market at time `now`, without a chain.
    pub fn market(now: u64) -> Market {
        let term = Term {
            params: Params::default(),
            cash: 60_000 * ONE,
            notes: 40_000 * ONE,
            units: 100_000 * ONE,
            issued: 100_000 * ONE,
            debt: 100_000 * ONE,
            paid: 0,
            lost: 0,
            late: 0,
            claimed: 0,
        };
        Market { date: MATURITY, now, term }
    }

    /// Changes the fixed-income contract's storage.
    pub fn store(&mut self, change: impl FnOnce(&mut dyn Storage)) {
        change(&mut *self.mars.app.contract_storage_mut(&self.mars.fixed_income));
    }
}
