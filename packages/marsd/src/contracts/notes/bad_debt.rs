//! The contract books a loss only when a loan is liquidated. Until then, notes trade as if all debts were good.

use mars_client::value::Prices;
use mars_client::{debts, warnings};
use mars_types::AssetAmount;
use mars_types::fixed_income::{DateResponse, QueryMsg, ReserveResponse};

use crate::context::names::FIXED_INCOME;
use crate::context::{Context, ask};
use crate::contracts::price;
use crate::contracts::price::show::points;
use crate::failure::Failure;
use crate::input::percent::Percent;
use crate::output::units::token;

/// Warns a new lender or provider of the maturity's insolvent loans, and refuses if the loss reserve is too small for
/// them.
pub async fn check(context: &Context, date: u64, max_loss: Option<Percent>) -> Result<(), Failure> {
    let (chain, network) = (context.chain()?, context.network()?);
    let loans = debts::loans(&chain, &network.contract(FIXED_INCOME)?.address, date).await?;
    let assets: Vec<_> = loans.iter().map(|it| it.asset.clone()).collect();
    let prices = Prices::query(&chain, network, &assets).await?;
    if let Some(loan) = loans.iter().find(|it| prices.get(&it.asset).is_none()) {
        let symbol = context.symbol(&loan.asset);
        context.warn(format!("{symbol} has no price, so the loans that it secures may be insolvent"));
    }
    let bad_debt = warnings::bad_debt(loans.into_iter().map(|it| {
        (it.loan.debt, prices.value(&AssetAmount { asset: it.asset, amount: it.loan.collateral }))
    }));
    if bad_debt.is_zero() {
        return Ok(());
    }
    let ReserveResponse { reserve, .. } = ask(context, &chain, FIXED_INCOME, &QueryMsg::Reserve {}).await?;
    let DateResponse { issued, .. } = ask(context, &chain, FIXED_INCOME, &QueryMsg::Date { date }).await?;
    let facts = format!(
        "insolvent loans of this maturity owe {} more than their collateral is worth, and the loss reserve holds {}",
        token(context, "usdm", bad_debt)?,
        token(context, "usdm", reserve)?
    );
    let Some(loss) = warnings::uncovered_loss(bad_debt, reserve, issued) else {
        context.warn(format!("{facts}; you would share whatever it does not cover"));
        return Ok(());
    };
    let message = format!("{facts}, so its notes would lose {}", points(Some(loss)));
    price::require_consent(context, loss, max_loss, message, "choose another maturity")
}
