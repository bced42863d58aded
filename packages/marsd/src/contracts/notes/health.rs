//! Shows how far loans are from liquidation.

use cosmwasm_std::Uint128;
use mars_client::protocol::value::{Appraiser, LoanHealth, Risk, Status};
use mars_format::figures::{decimal, price_status, usd};
use mars_types::Asset;
use mars_types::fixed_income::Loan;
use serde::Serialize;

use crate::context::Context;
use crate::failure::Failure;

/// A response or a receipt, with the health of its loan.
#[derive(Serialize)]
pub struct WithHealth<T> {
    #[serde(flatten)]
    pub inner: T,
    pub health: LoanHealth,
}

/// The health of the loan that a transaction leaves. Warns unless it is safe.
pub async fn check(context: &Context, date: u64, asset: &Asset, loan: Loan) -> Result<LoanHealth, Failure> {
    let health = Appraiser::query(context, date).await?.health(asset, loan)?;
    if health.risk != Risk::Safe && health.liquidation_price.is_some() {
        context.warn(format!(
            "the loan's health would be {}: it can be liquidated when {} is below {}",
            ratio(&health),
            context.symbol(asset),
            liquidation_price(&health)
        ));
    }
    Ok(health)
}

/// Like `1.42`, or `0.95 (price paused)`.
pub fn ratio(health: &LoanHealth) -> String {
    let ratio = health.health.map(|bps| decimal(bps / Uint128::new(100), 2));
    match (ratio, health.status) {
        (None, _) if health.risk == Risk::Safe => "no debt".into(),
        (None, _) => "unknown".into(),
        (Some(ratio), Status::Current) => ratio,
        (Some(ratio), status) => format!("{ratio} (price {})", price_status(status)),
    }
}

pub fn liquidation_price(health: &LoanHealth) -> String {
    health.liquidation_price.map_or("-".into(), |price| usd(price.atomics() / Uint128::new(10).pow(12)))
}
