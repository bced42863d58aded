//! How far a loan is from liquidation.

use cosmwasm_std::{Decimal, Uint128};
use futures_util::try_join;
use mars_types::fixed_income::{CollateralEntry, CollateralResponse, DateResponse, Loan, Params};
use mars_types::{Asset, Bps};
use serde::Serialize;

use super::prices::{LastPrice, Prices, Status, scale};
use crate::{Error, Mars, Result};

/// In basis points.
const NEAR: u128 = 12_500;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Risk {
    Safe,
    /// A fall of a fifth liquidates the loan.
    Near,
    /// The reports are below the liquidation price. A pause or the speed limit only delays the liquidation.
    Below,
    /// There is no price, or the loan looks safe at one that is stale or paused.
    Unknown,
}

/// It ignores the date: an overdue loan can be liquidated at any health.
#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
#[non_exhaustive]
pub struct LoanHealth {
    /// The collateral at the lowest last report, in µUSD. None without a price.
    pub value: Option<Uint128>,
    /// That report ÷ the liquidation price, in basis points, rounded down. None without a price or a debt.
    pub health: Option<Uint128>,
    /// Of a whole token, in USD, rounded down. None without collateral or a debt.
    pub liquidation_price: Option<Decimal>,
    pub risk: Risk,
    pub status: Status,
}

impl LoanHealth {
    /// Takes the collateral's price, decimals and liquidation threshold.
    pub fn of(price: Option<LastPrice>, decimals: u8, line: Bps, loan: Loan) -> Self {
        let status = price.map_or(Status::Unknown, |price| price.status);
        let value = price.and_then(|price| LastPrice { usd: price.low, ..price }.value(loan.collateral));
        if loan.debt.is_zero() {
            return Self { value, health: None, liquidation_price: None, risk: Risk::Safe, status };
        }
        let health = value.and_then(|value| value.checked_multiply_ratio(line.u128(), loan.debt).ok());
        let risk = match health.map(|health| health.u128()) {
            Some(health) if health < Bps::ONE.u128() => Risk::Below,
            Some(health) if health < NEAR => Risk::Near,
            Some(_) if !status.is_outdated() => Risk::Safe,
            _ => Risk::Unknown,
        };
        Self { value, health, liquidation_price: liquidation_price(decimals, line, loan), risk, status }
    }
}

/// The terms and prices that apply to the loans of one maturity.
pub struct Appraiser {
    params: Params,
    collateral: Vec<CollateralEntry>,
    prices: Prices,
}

impl Appraiser {
    pub async fn query(mars: &Mars, date: u64) -> Result<Self> {
        let priced = async {
            let CollateralResponse { collateral } = mars.loans().collateral().await?;
            let assets: Vec<_> = collateral.iter().map(|entry| entry.asset.clone()).collect();
            Ok((collateral, Prices::query(mars, &assets).await?))
        };
        let (DateResponse { terms: params, .. }, (collateral, prices)) =
            try_join!(mars.loans().date(date), priced)?;
        Ok(Self { params, collateral, prices })
    }

    pub fn health(&self, asset: &Asset, loan: Loan) -> Result<LoanHealth> {
        let unlisted = || Error::Internal(format!("{asset} secures a loan, but is not listed as collateral"));
        let entry = self.collateral.iter().find(|entry| entry.asset == *asset).ok_or_else(unlisted)?;
        let terms = self.params.of_level(entry.level).ok_or_else(unlisted)?;
        Ok(LoanHealth::of(self.prices.get(asset), entry.decimals, terms.line, loan))
    }
}

fn liquidation_price(decimals: u8, line: Bps, Loan { collateral, debt }: Loan) -> Option<Decimal> {
    let scale = scale(decimals)?.checked_mul(Bps::ONE.u128())?;
    debt.checked_multiply_ratio(scale, collateral.u128().checked_mul(line.u128())?).ok().map(Decimal::new)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::vectors::{cases, field};

    #[test]
    fn shared_vectors() {
        for case in cases("values", "loans") {
            let it = LoanHealth::of(field(&case, "price"), 8, Bps(8_000), field(&case, "loan"));
            assert_eq!(json!((it.health, it.liquidation_price, it.risk)), case["expected"], "{case}");
        }
    }
}
