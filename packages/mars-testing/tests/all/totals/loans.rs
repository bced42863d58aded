//! Totals of fixed-rate lending, by maturity and by asset.

use fixed_income::state::{
    CLAIMED_COLLATERAL, COLLATERAL, Collateral, FORECLOSED, HOLDERS, Holder, LOANS, Loan, SECURED_DEBT,
    TERMS, TOTALS, Term,
};
use mars_types::fixed_income::LOCKED_UNITS;

use super::recount::{Recount, packed};

type Terms = [(u64, Term)];

pub fn fixed_income(recount: &Recount) {
    let terms = packed!(recount, TERMS, |date| *date);
    lenders(recount, &terms);
    borrowers(recount, &terms);
    proceeds(recount, &terms);
}

fn by_date(terms: &Terms, of: fn(&Term) -> u128) -> impl Iterator<Item = (u64, u128)> {
    terms.iter().map(move |(date, term)| (*date, of(term)))
}

/// Besides the accounts, the pool has notes, and its first shares are locked forever.
fn lenders(recount: &Recount, terms: &Terms) {
    let holders = packed!(recount, HOLDERS, |(date, account)| (*date, account));
    let parts = |of: fn(&Holder) -> u128| holders.iter().map(move |((date, _), holder)| (*date, of(holder)));
    let notes = parts(|holder| holder.notes).chain(by_date(terms, |term| term.notes));
    recount.each_equals("notes", by_date(terms, |term| term.issued), notes);
    let shares = parts(|holder| holder.units).chain(by_date(terms, |_| LOCKED_UNITS.u128()));
    recount.each_equals("pool shares", by_date(terms, |term| term.units), shares);
    recount.each_equals("claimed USDM", by_date(terms, |term| term.claimed), parts(|holder| holder.received));
}

fn borrowers(recount: &Recount, terms: &Terms) {
    let loans = packed!(recount, LOANS, |(date, asset, borrower)| (*date, asset, borrower));
    let books = TOTALS.load(recount.storage()).unwrap();
    recount.equals("debt", books.debt, loans.iter().map(|(_, loan)| loan.debt));
    let debts = loans.iter().map(|((date, ..), loan)| (*date, loan.debt));
    recount.each_equals("debt", by_date(terms, |term| term.debt), debts);
    recount.each_equals(
        "debt",
        packed!(recount, SECURED_DEBT, |(date, asset)| (*date, asset)),
        loans.iter().map(|((date, asset, _), loan)| ((*date, asset.clone()), loan.debt)),
    );

    let assets = packed!(recount, COLLATERAL, |asset| asset);
    let total = |of: fn(&Collateral) -> u128| assets.iter().map(move |(asset, entry)| (asset, of(entry)));
    let parts = |of: fn(&Loan) -> u128| loans.iter().map(move |((_, asset, _), loan)| (asset, of(loan)));
    recount.each_equals("debt", total(|asset| asset.debt), parts(|loan| loan.debt));
    recount.each_equals("collateral", total(|asset| asset.locked), parts(|loan| loan.collateral));
}

/// Every note is owed, paid, lost or foreclosed, and all USDM belongs to a maturity or to the reserve.
fn proceeds(recount: &Recount, terms: &Terms) {
    let foreclosed = packed!(recount, FORECLOSED, |(date, asset)| (*date, asset));
    let in_kind = foreclosed.iter().map(|((date, _), entry)| (*date, entry.notes));
    recount.each_equals(
        "notes and late fees",
        by_date(terms, |term| term.issued + term.late),
        by_date(terms, |term| term.debt + term.paid + term.lost).chain(in_kind),
    );
    let claims = packed!(recount, CLAIMED_COLLATERAL, |(date, asset, account)| (*date, asset, account));
    recount.each_equals(
        "claimed collateral",
        foreclosed.iter().map(|((date, asset), entry)| ((date, asset), entry.claimed)),
        claims.iter().map(|((date, asset, _), amount)| ((date, asset), *amount)),
    );
    let books = TOTALS.load(recount.storage()).unwrap();
    let usdm = terms.iter().map(|(_, term)| term.cash + term.paid - term.claimed);
    recount.equals("USDM", books.held, usdm.chain([books.reserve]));
}
