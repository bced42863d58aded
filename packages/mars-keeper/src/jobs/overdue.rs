//! Calls that resolve overdue loans without needing USDM: auctions, foreclosures and covering losses from the
//! reserve.

use cosmwasm_std::Uint128;
use futures_util::try_join;
use mars_client::Result;
use mars_client::chain::together;
use mars_types::fixed_income::{
    AUCTION_STEP, AuctionReceipt, DatesResponse, ExecuteMsg, LoanResponse, ReserveResponse, SALE_AFTER,
};

use crate::loans::CONTRACT;
use crate::tick::{Call, Tick};

/// Minimum amount for a partial cover from the reserve, in uusdm.
const MIN_COVER: Uint128 = Uint128::new(50_000_000);

pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    if !tick.has(CONTRACT) {
        return Ok(vec![]);
    }
    let (ReserveResponse { reserve, .. }, DatesResponse { dates, .. }) =
        try_join!(tick.loans().reserve(), tick.loans().maturities())?;
    let mut calls = vec![];
    if let Some(short) = dates.iter().find(|date| !date.lost.is_zero())
        && reserve >= short.lost.min(MIN_COVER)
    {
        let why = format!("the reserve can cover the loss of maturity {}", short.date);
        calls.push(tick.call(CONTRACT, &ExecuteMsg::Cover { date: short.date }, why)?);
    }
    for date in
        dates.iter().filter(|date| !date.debt.is_zero() && tick.now >= date.date.saturating_add(SALE_AFTER))
    {
        let loans = tick.loans().with_debt(date.date).await?;
        calls.extend(
            together(loans.iter().map(|loan| end(tick, date.date, loan))).await?.into_iter().flatten(),
        );
    }
    Ok(calls)
}

async fn end(tick: Tick<'_>, date: u64, loan: &LoanResponse) -> Result<Option<Call>> {
    let (asset, borrower) = (|| loan.asset.clone().into(), || loan.borrower.to_string());
    if tick.loans().simulate_foreclose(date, asset(), borrower()).await?.receipt.is_some() {
        let why =
            format!("the loan of {} is long overdue, and its collateral goes to the lenders", loan.borrower);
        return tick
            .call(CONTRACT, &ExecuteMsg::Foreclose { date, asset: asset(), borrower: borrower() }, why)
            .map(Some);
    }
    let auction = tick.loans().simulate_auction(date, asset(), borrower()).await?.receipt;
    if !auction.is_some_and(|auction| needs_a_call(&auction, tick.now)) {
        return Ok(None);
    }
    let why = format!("the loan of {} is overdue, and its collateral has no price", loan.borrower);
    tick.call(CONTRACT, &ExecuteMsg::Auction { date, asset: asset(), borrower: borrower() }, why).map(Some)
}

/// Calls early enough to keep the auction clock running.
fn needs_a_call(auction: &AuctionReceipt, now: u64) -> bool {
    auction.last_call.is_none_or(|last| now.saturating_sub(last) >= AUCTION_STEP * 3 / 4)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_auction_is_started_and_then_called_every_45_minutes() {
        let due = |last_call, elapsed| {
            needs_a_call(
                &AuctionReceipt { last_call, elapsed, max_bid: Uint128::one(), lot: Uint128::one() },
                10_000,
            )
        };
        assert_eq!([due(None, 0), due(Some(7_301), 5), due(Some(7_300), 5)], [true, false, true]);
    }
}
