//! Finds the loans that have debt. Anyone can lock dust as collateral from thousands of accounts, and the contract lists
//! those as loans too. A search is complete once its debts add up to the maturity's, so it tries likely
//! borrowers first.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use cosmwasm_std::Uint128;
use mars_types::fixed_income::{DateResponse, LoanKeyUnchecked, LoanResponse, LoansResponse, QueryMsg};
use mars_types::{Asset, AssetUnchecked};

use crate::Result;
use crate::chain::{Chain, Event};
use crate::protocol::list;

/// The contract's limit on a page.
const PAGE: u8 = 30;
/// How far back the index is searched for borrowers, about a day. A node loads every match, however small the page.
const RECENT_BLOCKS: u64 = 100_000;
const BORROWED: &str = "wasm-mars_borrowed";

/// A loan's asset and borrower.
type Key = (Asset, String);

/// Remembers the loans that the last search found, by contract and maturity. A caller that searches
/// repeatedly keeps one.
#[derive(Debug, Default)]
pub struct Debtors(Mutex<BTreeMap<(String, u64), BTreeSet<Key>>>);

impl Debtors {
    /// Every loan of a maturity that has debt.
    pub async fn loans(&self, chain: &Chain, contract: &str, date: u64) -> Result<Vec<LoanResponse>> {
        let first = first_loans(chain, contract, date, Some(PAGE.into())).await?;
        if first.len() < PAGE.into() {
            return Ok(first.into_iter().filter(|it| !it.loan.debt.is_zero()).collect());
        }
        // Debts of different blocks would not add up.
        let chain = &chain.pinned().await?;
        let DateResponse { debt, .. } = chain.smart(contract, &QueryMsg::Date { date }).await?;
        let mut search = Search { chain, contract, date, debt, found: BTreeMap::new() };
        let memory = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let mut next = search.page(None).await?;
        let remembered = memory().get(&(contract.into(), date)).cloned().unwrap_or_default();
        search.visit(remembered).await?;
        if !search.is_complete() {
            let latest = search.latest_borrowers().await;
            search.visit(latest).await?;
        }
        while next.is_some() && !search.is_complete() {
            next = search.page(next).await?;
        }
        memory().insert((contract.into(), date), search.found.keys().cloned().collect());
        Ok(search.found.into_values().collect())
    }
}

struct Search<'a> {
    chain: &'a Chain,
    contract: &'a str,
    date: u64,
    debt: Uint128,
    found: BTreeMap<Key, LoanResponse>,
}

impl Search<'_> {
    fn is_complete(&self) -> bool {
        self.found.values().fold(Uint128::zero(), |sum, it| sum.saturating_add(it.loan.debt)) == self.debt
    }

    fn add(&mut self, loans: impl IntoIterator<Item = LoanResponse>) {
        self.found.extend(loans.into_iter().filter(|it| !it.loan.debt.is_zero()).map(|it| (key(&it), it)));
    }

    /// Reads a page, and returns its last key.
    async fn page(&mut self, after: Option<Key>) -> Result<Option<Key>> {
        let query = |last: Option<&LoanResponse>| {
            let start_after = last
                .map(key)
                .or(after.clone())
                .map(|(asset, borrower)| LoanKeyUnchecked { asset: asset.into(), borrower });
            QueryMsg::Loans { date: self.date, start_after, limit: Some(PAGE.into()) }
        };
        let loans = self
            .chain
            .list_up_to(self.contract, query, |page: LoansResponse| page.loans, PAGE.into())
            .await?;
        let last = loans.last().map(key);
        self.add(loans);
        Ok(last)
    }

    /// Reads these loans. The page after one has the next ones too, unless dust lies between them. It also
    /// shows which of them have been repaid, which after a crash can be thousands.
    async fn visit(&mut self, keys: BTreeSet<Key>) -> Result<()> {
        let mut keys = keys.into_iter().peekable();
        while let Some(key) = keys.next() {
            if self.found.contains_key(&key) || self.is_complete() {
                continue;
            }
            let (asset, borrower) = (AssetUnchecked::from(key.0.clone()), key.1.clone());
            let query = QueryMsg::Loan { date: self.date, asset, borrower };
            let loan = self.chain.smart_if_found(self.contract, &query).await?;
            self.add(loan);
            if !self.is_complete() {
                let last = self.page(Some(key.clone())).await?.filter(|last| last.0 == key.0);
                let is_read = |next: &Key| next.0 == key.0 && last.as_ref().is_none_or(|last| next <= last);
                while keys.next_if(is_read).is_some() {}
            }
        }
        Ok(())
    }

    async fn latest_borrowers(&self) -> BTreeSet<Key> {
        let Self { chain, contract, date, .. } = self;
        let search = recent_loans(contract, *date, chain.pinned_height().unwrap_or_default());
        let key = |event: Event| {
            Some((Asset::from_key(event.attribute("asset")?).ok()?, event.attribute("borrower")?.into()))
        };
        chain.latest_events(&search, Some(contract), BORROWED).await.into_iter().filter_map(key).collect()
    }
}

/// The query for what was borrowed in the blocks that are recent at `height`.
fn recent_loans(contract: &str, date: u64, height: u64) -> String {
    let after = height.saturating_sub(RECENT_BLOCKS);
    format!("{BORROWED}.date='{date}' AND {BORROWED}._contract_address='{contract}' AND tx.height>{after}")
}

fn key(loan: &LoanResponse) -> Key {
    (loan.asset.clone(), loan.borrower.to_string())
}

/// Queries a maturity's loans: all, or the first `limit`.
pub(super) async fn first_loans(
    chain: &Chain,
    contract: &str,
    date: u64,
    limit: Option<u32>,
) -> Result<Vec<LoanResponse>> {
    let after = |last: Option<&LoanResponse>| {
        let start_after = last.map(|last| LoanKeyUnchecked {
            asset: last.asset.clone().into(),
            borrower: last.borrower.to_string(),
        });
        QueryMsg::Loans { date, start_after, limit: list::PAGE }
    };
    let count = limit.and_then(|limit| usize::try_from(limit).ok()).unwrap_or(usize::MAX);
    chain.list_up_to(contract, after, |page: LoansResponse| page.loans, count).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn borrowers_are_searched_for_in_recent_blocks_only() {
        for (height, bound) in [(7, " AND tx.height>0"), (30_000_000, " AND tx.height>29900000")] {
            let query = recent_loans("mars1notes", 1, height);
            assert!(query.ends_with(bound), "{query}");
        }
    }
}
