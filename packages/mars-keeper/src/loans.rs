//! Finds late or undercollateralized loans.

use std::cmp::Reverse;

use cosmwasm_std::Uint128;
use mars_client::chain::together;
use mars_client::{Mars, Result};
use mars_types::fixed_income::{CollateralEntry, LoanResponse, Params};
use mars_types::oracle::ActionKind;
use mars_types::{Asset, Bps, Price};

use crate::tick::Tick;

pub const CONTRACT: &str = "fixed-income";

/// A loan that has debt, with its maturity.
pub struct Debt {
    pub date: u64,
    pub terms: Params,
    pub loan: LoanResponse,
}

/// A loan that looks as if it could be liquidated. The contract decides.
#[derive(Clone)]
pub struct Troubled {
    pub date: u64,
    pub loan: LoanResponse,
    pub collateral: Priced,
    /// Minimum partial repayment, in uusdm.
    pub min_part: Uint128,
    /// For a loan that is only late: the bonus that its own grows to.
    pub full_bonus: Option<Bps>,
    /// The debt above the liquidation threshold at the market price, in uusdm. Lenders lose this much if the price
    /// falls on by the threshold's margin.
    exposure: u128,
}

impl Debt {
    pub fn troubled(&self, prices: &[Priced], now: u64) -> Option<Troubled> {
        let Self { date, terms, loan } = self;
        let priced = prices.iter().find(|priced| priced.entry.asset == loan.asset)?;
        priced.is_troubled(loan, terms, now).then(|| Troubled {
            date: *date,
            loan: loan.clone(),
            collateral: priced.clone(),
            min_part: terms.min_debt,
            full_bonus: (!priced.is_short(loan, terms)).then_some(terms.bonus),
            exposure: priced.exposure(loan, terms),
        })
    }
}

impl Troubled {
    /// Sorts the loans on which lenders could lose most first, and then the largest debts.
    fn rank(&self) -> Reverse<(u128, Uint128)> {
        Reverse((self.exposure, self.loan.due))
    }

    /// Like `rank`, but only to within a factor of two.
    pub fn rough_rank(&self) -> Reverse<[Option<u32>; 2]> {
        Reverse([self.exposure, self.loan.due.u128()].map(u128::checked_ilog2))
    }
}

/// The loans that are late or undercollateralized at the time `now`, with their maturities.
pub async fn liquidatable(mars: &Mars, now: u64) -> Result<Vec<(u64, LoanResponse)>> {
    let found = troubled(Tick::new(mars, now)).await?;
    Ok(found.into_iter().map(|troubled| (troubled.date, troubled.loan)).collect())
}

/// Those on which lenders could lose most come first.
pub async fn troubled(tick: Tick<'_>) -> Result<Vec<Troubled>> {
    let prices = prices(tick).await?;
    if prices.is_empty() {
        return Ok(vec![]);
    }
    let mut found: Vec<_> =
        debts(tick).await?.iter().filter_map(|debt| debt.troubled(&prices, tick.now)).collect();
    found.sort_by_key(Troubled::rank);
    Ok(found)
}

/// Reads every loan that has debt.
pub async fn debts(tick: Tick<'_>) -> Result<Vec<Debt>> {
    let mut dates = tick.loans().maturities().await?.dates;
    dates.retain(|date| !date.debt.is_zero());
    let loans = together(dates.iter().map(|date| tick.loans().with_debt(date.date))).await?;
    let debts = dates.iter().zip(loans).flat_map(|(date, loans)| {
        loans.into_iter().map(|loan| Debt { date: date.date, terms: date.terms, loan })
    });
    Ok(debts.collect())
}

/// The prices of the assets that secure any debt.
pub async fn prices(tick: Tick<'_>) -> Result<Vec<Priced>> {
    let entries = tick.loans().collateral_in_use().await?;
    together(entries.into_iter().map(|entry| Priced::query(tick, entry))).await
}

/// An asset and its high price, if liquidations can use that.
#[derive(Clone)]
pub struct Priced {
    entry: CollateralEntry,
    /// The contract's price, which the speed limit holds up in a crash.
    limited18: Option<u128>,
    reported18: Option<u128>,
}

impl Priced {
    async fn query(tick: Tick<'_>, entry: CollateralEntry) -> Result<Self> {
        let found = tick.oracle().inspect(entry.asset.clone().into()).await?;
        let usable =
            found.verdicts.iter().any(|it| it.action == ActionKind::Liquidate && it.refusal.is_none());
        let high18 = |price: Option<Price>| price.filter(|_| usable).map(|price| price.band.high18());
        Ok(Self { entry, limited18: high18(found.limited_price()), reported18: high18(found.price) })
    }

    /// Whether the speed limit keeps the contract's price above the market.
    pub fn is_held_up(&self) -> bool {
        self.limited18 > self.reported18
    }

    pub fn has_price_of(&self, other: &Self) -> bool {
        (self.limited18, self.reported18) == (other.limited18, other.reported18)
    }

    /// The market value in µUSD; none without a price.
    pub fn value(&self, units: Uint128) -> Option<u128> {
        self.value_at(self.reported18, units)
    }

    fn value_at(&self, price18: Option<u128>, units: Uint128) -> Option<u128> {
        mars_math::value_floor(units.u128(), price18?, self.entry.decimals).ok()
    }

    fn is_short(&self, loan: &LoanResponse, params: &Params) -> bool {
        let value = self.value_at(self.limited18, loan.loan.collateral);
        value.zip(params.of_level(self.entry.level)).is_some_and(|(value, terms)| {
            !mars_math::within_share(loan.due.u128(), value, terms.line.u128()).unwrap_or(true)
        })
    }

    /// Zero without a price, because the keeper cannot liquidate then.
    fn exposure(&self, loan: &LoanResponse, params: &Params) -> u128 {
        let secured = self.value(loan.loan.collateral).zip(params.of_level(self.entry.level));
        let limit = secured.and_then(|(value, terms)| mars_math::bps_of_floor(value, terms.line.u128()).ok());
        limit.map_or(0, |limit| loan.due.u128().saturating_sub(limit))
    }

    fn is_troubled(&self, loan: &LoanResponse, params: &Params, now: u64) -> bool {
        let is_late = loan.late_after.is_some_and(|late| now > late);
        !loan.loan.debt.is_zero() && (is_late || self.is_short(loan, params))
    }
}

/// The assets that are the collateral of any debt.
pub async fn securing_debt(tick: Tick<'_>) -> Result<Vec<Asset>> {
    Ok(tick.loans().collateral_in_use().await?.into_iter().map(|it| it.asset).collect())
}

#[cfg(test)]
pub(crate) mod tests {
    use cosmwasm_std::Addr;
    use mars_types::Asset;
    use mars_types::fixed_income::Loan;
    use mars_types::treasury::Level;

    use super::*;

    pub fn btc(usd: Option<u128>) -> Priced {
        let entry = CollateralEntry {
            asset: Asset::Native("sats".into()),
            level: Level::Gold,
            decimals: 8,
            cap: Uint128::MAX,
            debt: Uint128::one(),
            locked: Uint128::one(),
            open: true,
        };
        let high18 = usd.map(|usd| usd * 10u128.pow(18));
        Priced { entry, limited18: high18, reported18: high18 }
    }

    /// The market is at `reported`, and the speed limit holds the contract's price at `limited`.
    pub fn falling_btc(limited: u128, reported: u128) -> Priced {
        Priced { reported18: btc(Some(reported)).reported18, ..btc(Some(limited)) }
    }

    /// A loan of `usdm` against 0.1 BTC, late from second 1,000 on.
    pub fn loan(usdm: u128) -> LoanResponse {
        let debt = Uint128::new(usdm * 1_000_000);
        LoanResponse {
            asset: Asset::Native("sats".into()),
            borrower: Addr::unchecked("mars1b"),
            loan: Loan { collateral: Uint128::new(10_000_000), debt },
            due: debt,
            late_after: Some(1_000),
            sale_from: None,
        }
    }

    #[test]
    fn the_limited_price_decides_about_a_loan_and_the_reported_one_about_profit() {
        let crashed = falling_btc(54_000, 30_000);
        assert!(!crashed.is_troubled(&loan(4_000), &Params::default(), 0));
        assert_eq!(crashed.value(Uint128::new(100_000_000)), Some(30_000_000_000));
    }

    #[test]
    fn a_loan_is_troubled_above_its_threshold_or_when_it_is_late() {
        // 0.1 BTC is worth 6,000 USD, and supports 80% of that.
        let priced = |usdm, now| btc(Some(60_000)).is_troubled(&loan(usdm), &Params::default(), now);
        assert_eq!([priced(4_800, 1_000), priced(4_801, 1_000), priced(100, 1_001)], [false, true, true]);
        let unpriced = |now| btc(None).is_troubled(&loan(6_000), &Params::default(), now);
        assert_eq!([unpriced(1_000), unpriced(1_001)], [false, true]);
    }
}
