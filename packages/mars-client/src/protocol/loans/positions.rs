//! An account's loans, notes and pool shares in all maturities, and what providers earn.

use cosmwasm_std::{Uint128, Uint256};
use futures_util::try_join;
use mars_types::fixed_income::{
    AccountResponse, ClaimReceipt, CollateralResponse, DAY, DateResponse, DatesResponse, ForeclosedResponse,
    Loan, LoanResponse, QueryMsg,
};
use mars_types::{Asset, AssetAmount, Bps, RefusalCode};
use serde::Serialize;

use crate::chain::together;
use crate::network::names::FIXED_INCOME;
use crate::protocol::value::{Appraiser, LoanHealth};
use crate::{Error, Mars, Result};

/// What an account has and owes in the fixed-income contract.
#[derive(Debug, Default)]
pub struct Positions {
    pub loans: Vec<OwnLoan>,
    pub lending: Vec<Lending>,
}

/// A loan, or collateral that is left in one that has been repaid.
#[derive(Debug, Serialize)]
pub struct OwnLoan {
    pub date: u64,
    #[serde(flatten)]
    pub loan: LoanResponse,
    /// With late fees.
    pub health: LoanHealth,
}

/// The notes and pool shares of one maturity that has not paid them in full. Amounts are in uusdm.
#[derive(Debug, Serialize)]
pub struct Lending {
    pub date: u64,
    /// At face value.
    pub notes: Uint128,
    /// What the notes have paid already.
    pub received: Uint128,
    /// Pool shares.
    pub units: Uint128,
    /// The USDM and the notes that the pool shares stand for.
    pub pool_usdm: Uint128,
    pub pool_notes: Uint128,
    /// See [`provider_apr`].
    pub provider_apr: Option<Uint128>,
    /// The expected payout of a note, in basis points of its face value.
    pub payout: Uint128,
    /// The maturity's uncovered bad debt.
    pub lost: Uint128,
    /// What a claim pays now, for both notes and pool shares.
    pub claimable: Uint128,
    /// Foreclosed collateral that the notes and pool shares can claim now.
    pub foreclosed: Vec<AssetAmount>,
}

impl Positions {
    /// The contract has no index by account, so this asks every maturity. `now` is the time of the block.
    pub async fn query(mars: &Mars, account: &str, now: u64) -> Result<Self> {
        let mars = &mars.remembering();
        let (CollateralResponse { collateral }, DatesResponse { dates, .. }) =
            try_join!(mars.loans().collateral(), mars.loans().maturities())?;
        let used = || collateral.iter().filter(|entry| !entry.locked.is_zero() || !entry.debt.is_zero());
        let loans = dates
            .iter()
            .flat_map(|market| used().map(|entry| OwnLoan::query(mars, market.date, &entry.asset, account)));
        let lending = dates.iter().map(|market| Lending::query(mars, market, account, now));
        let (loans, lending) = try_join!(together(loans), together(lending))?;
        Ok(Self {
            loans: loans.into_iter().flatten().collect(),
            lending: lending.into_iter().flatten().collect(),
        })
    }
}

impl OwnLoan {
    async fn query(mars: &Mars, date: u64, asset: &Asset, account: &str) -> Result<Option<Self>> {
        let query = QueryMsg::Loan { date, asset: asset.clone().into(), borrower: account.into() };
        let loan = mars.chain().smart_if_found::<LoanResponse>(mars.contract(FIXED_INCOME)?, &query);
        let Some(loan) = loan.await? else { return Ok(None) };
        let appraiser = Appraiser::query(mars, date).await?;
        let health = appraiser.health(&loan.asset, Loan { debt: loan.due, ..loan.loan })?;
        Ok(Some(Self { date, loan, health }))
    }
}

impl Lending {
    async fn query(mars: &Mars, market: &DateResponse, account: &str, now: u64) -> Result<Option<Self>> {
        let (date, address) = (market.date, || account.to_string());
        let AccountResponse { notes, units, received, .. } = mars.loans().account(date, address()).await?;
        if notes.is_zero() && units.is_zero() {
            return Ok(None);
        }
        let share = |amount: Uint128| amount.checked_multiply_ratio(units, market.units).unwrap_or_default();
        let mut lending = Self {
            date,
            notes,
            received,
            units,
            pool_usdm: share(market.cash),
            pool_notes: share(market.notes),
            provider_apr: provider_apr(market, now),
            payout: market.payout,
            lost: market.lost,
            claimable: Uint128::zero(),
            foreclosed: vec![],
        };
        if now < date {
            return Ok(Some(lending));
        }
        let (claim, ForeclosedResponse { foreclosed }) = try_join!(
            mars.loans().simulate_claim(date, address()),
            mars.loans().foreclosed(date, address())
        )?;
        match claim.result() {
            Ok(ClaimReceipt { withdrawn, paid }) => lending.claimable = withdrawn.saturating_add(paid),
            Err(refusal) if refusal.code == RefusalCode::TooSmall => {}
            Err(refusal) => return Err(Error::Internal(format!("a claim would fail: {}", refusal.message))),
        }
        for entry in foreclosed {
            // A claim turns pool shares into notes, which have received no collateral yet.
            let pooled = entry.amount.checked_multiply_ratio(lending.pool_notes, market.issued);
            let amount = entry.claimable.saturating_add(pooled.unwrap_or_default());
            if !amount.is_zero() {
                lending.foreclosed.push(AssetAmount { asset: entry.asset, amount });
            }
        }
        // Notes stay on the books after their last payout.
        let is_paid = [units, lending.claimable, market.debt, market.lost].iter().all(Uint128::is_zero)
            && lending.foreclosed.is_empty();
        Ok((!is_paid).then_some(lending))
    }
}

/// What a small provider earns a year until maturity if nobody trades, in basis points: a lender's interest, on the
/// part of the pool that is lent out. None while the notes do not trade, or if bad debt outweighs that interest.
pub fn provider_apr(market: &DateResponse, now: u64) -> Option<Uint128> {
    let seconds = Uint256::from(market.date.checked_sub(now).filter(|_| market.closed.is_none())?);
    // Scaled by this, the notes' discount is a whole number.
    let scale = Uint256::from(365 * DAY) * Uint256::from(Bps::ONE.u128());
    let [cash, notes] = [market.cash, market.notes].map(Uint256::from);
    let discount = notes.checked_mul(market.lend_rate.into()).ok()?.checked_mul(seconds).ok()?;
    let loss = (notes * scale).checked_multiply_ratio(market.lost, market.issued).unwrap_or_default();
    let cost = ((cash + notes) * scale).checked_sub(discount).ok()?;
    let gain = discount.checked_sub(loss).ok()?;
    gain.checked_multiply_ratio(scale, cost.checked_mul(seconds).ok()?).ok()?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use mars_types::fixed_income::Params;
    use serde_json::json;

    use super::*;

    const YEAR: u64 = 365 * DAY;

    fn market(cash: &str, notes: &str, lost: &str) -> DateResponse {
        let market = json!({"date": YEAR, "rate": "800", "borrow_rate": "840", "lend_rate": "760", "cash": cash,
            "notes": notes, "room": "0", "units": "1", "issued": notes, "debt": notes, "paid": "0", "lost": lost,
            "late": "0", "claimed": "0", "payout": "10000", "terms": Params::default()});
        serde_json::from_value(market).unwrap()
    }

    #[test]
    fn providers_earn_a_lenders_interest_on_the_part_that_is_lent_out() {
        for (cash, notes, lost, now, apr) in [
            // 7.6% of 40,000, on 60,000 and 36,960. The web app has the same case.
            ("60000", "40000", "0", 0, Some(313)),
            // 1,520 in half a year, on 98,480.
            ("60000", "40000", "0", YEAR / 2, Some(308)),
            ("60000", "40000", "40", 0, Some(309)),
            ("60000", "40000", "4000", 0, None),
            ("60000", "0", "0", 0, Some(0)),
            ("0", "0", "0", 0, None),
            ("60000", "40000", "0", YEAR, None),
        ] {
            assert_eq!(provider_apr(&market(cash, notes, lost), now), apr.map(Uint128::new), "{lost} {now}");
        }
    }
}
