//! The contract books a loss only when a loan is liquidated. Until then, notes trade as if all debts were good.

use cosmwasm_std::Uint128;
use mars_client::protocol::value::Prices;
use mars_client::trade::warnings;
use mars_format::percent::Percent;
use mars_types::AssetAmount;
use mars_types::fixed_income::ReserveResponse;

use crate::context::Context;
use crate::contracts::price;
use crate::contracts::price::show::points;
use crate::failure::Failure;

/// Warns a new lender or provider of the maturity's insolvent loans, and refuses if the loss reserve is too small for
/// them.
pub async fn check(context: &Context, date: u64, max_loss: Option<Percent>) -> Result<(), Failure> {
    let all = context.loans().maturities().await?.dates;
    // The first provider opens the maturity.
    let Some(own) = all.iter().find(|it| it.date == date) else { return Ok(()) };
    let loans = valued_loans(context, date).await?;
    let notes = warnings::notes_at_risk(own.issued, &loans, own.terms.least);
    let bad_debt = warnings::bad_debt(loans, own.terms.least);
    if bad_debt.is_zero() {
        return Ok(());
    }
    let ReserveResponse { reserve, lost, .. } = context.loans().reserve().await?;
    // Losses that are booked, and wait for the reserve, come first too.
    let mut elsewhere = lost;
    for other in all.iter().filter(|it| it.date != date && !it.debt.is_zero()) {
        let loans = valued_loans(context, other.date).await?;
        elsewhere = elsewhere.saturating_add(warnings::bad_debt(loans, other.terms.least));
    }
    let mut facts = format!(
        "insolvent loans of this maturity owe {} more than their collateral would fetch, and the loss reserve holds {}",
        context.show_token("usdm", bad_debt)?,
        context.show_token("usdm", reserve)?
    );
    if !elsewhere.is_zero() {
        facts += &format!(
            ", from which other maturities may first take {}",
            context.show_token("usdm", elsewhere)?
        );
    }
    let Some(loss) = warnings::uncovered_loss(bad_debt, elsewhere, reserve, notes) else {
        context.warn(format!("{facts}; you would share whatever it does not cover"));
        return Ok(());
    };
    let message = format!("{facts}, so its notes can lose up to {}", points(Some(loss)));
    price::require_consent(context, loss, max_loss, message, "choose another maturity")
}

/// The debt of each of a maturity's loans, and the value of its collateral. Warns of collateral that has no price.
async fn valued_loans(context: &Context, date: u64) -> Result<Vec<(Uint128, Option<Uint128>)>, Failure> {
    let loans = context.loans().with_debt(date).await?;
    let assets: Vec<_> = loans.iter().map(|it| it.asset.clone()).collect();
    let prices = Prices::query(context, &assets).await?;
    if let Some(asset) = assets.iter().find(|asset| prices.get(asset).is_none()) {
        let symbol = context.symbol(asset);
        context.warn(format!("{symbol} has no price, so the loans that it secures may be insolvent"));
    }
    let valued = loans
        .into_iter()
        .map(|it| (it.loan.debt, prices.value(&AssetAmount { asset: it.asset, amount: it.loan.collateral })));
    Ok(valued.collect())
}
