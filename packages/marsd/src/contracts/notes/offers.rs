//! The amounts and rates that lenders, borrowers and providers can get in a maturity.

use cosmwasm_std::Uint128;
use futures_util::try_join;
use mars_client::protocol::loans::provider_apr;
use mars_types::fixed_income::{CollateralResponse, DAY, DateResponse, Switch};
use mars_types::pause::PausesResponse;
use serde::Serialize;

use crate::context::Context;
use crate::failure::Failure;

/// What holds for all maturities.
pub struct Offers {
    now: u64,
    /// The largest loan that the debt caps and pauses allow.
    max_debt: Uint128,
}

#[derive(Serialize)]
pub struct WithYield<'a> {
    #[serde(flatten)]
    market: &'a DateResponse,
    pub provider_apr: Option<Uint128>,
}

impl Offers {
    pub async fn query(context: &Context) -> Result<Self, Failure> {
        let (CollateralResponse { collateral, .. }, PausesResponse { pauses }, now) =
            try_join!(context.loans().collateral(), context.loans().pauses(), context.chain().block_time())?;
        let is_paused = pauses.iter().any(|entry| entry.paused && entry.switch == Switch::Borrow);
        let open = collateral.iter().filter(|entry| entry.open && !is_paused);
        let max_debt = open.map(|entry| entry.cap.saturating_sub(entry.debt)).max().unwrap_or_default();
        Ok(Self { now, max_debt })
    }

    pub fn with_yield<'a>(&self, market: &'a DateResponse) -> WithYield<'a> {
        WithYield { market, provider_apr: provider_apr(market, self.now) }
    }

    /// The largest new loan.
    pub fn room(&self, market: &DateResponse) -> Uint128 {
        Some(market.room.min(self.max_debt))
            .filter(|room| market.closed.is_none() && *room >= market.terms.min_debt)
            .unwrap_or_default()
    }

    /// What the smallest trades earn and cost a year, in basis points, if there can be any. The contract's rates are
    /// discounts on the face value, and so are lower than the interest on what is paid.
    pub fn aprs(&self, market: &DateResponse) -> [Option<Uint128>; 2] {
        let (year, seconds) =
            (Uint128::from(365 * DAY * 10_000), Uint128::from(market.date.saturating_sub(self.now)));
        [(market.lend_rate, market.notes), (market.borrow_rate, self.room(market))].map(
            |(discount, available)| {
                let apr = discount
                    .checked_multiply_ratio(year, year.saturating_sub(discount.saturating_mul(seconds)));
                apr.ok().filter(|_| market.closed.is_none() && !available.is_zero())
            },
        )
    }
}
