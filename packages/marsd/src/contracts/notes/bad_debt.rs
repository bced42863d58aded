//! The contract books a loss only when a loan is liquidated. Until then, notes trade as if all debts were good.

use mars_client::value::Prices;
use mars_client::{debts, warnings};
use mars_types::AssetAmount;

use crate::context::Context;
use crate::context::names::FIXED_INCOME;
use crate::failure::Failure;
use crate::output::units::token;

/// Warns a new lender or provider of the maturity's insolvent loans.
pub async fn warn(context: &Context, date: u64) -> Result<(), Failure> {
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
    if !bad_debt.is_zero() {
        context.warn(format!(
            "insolvent loans of this maturity owe {} more than their collateral is worth; \
             you would share whatever the loss reserve does not cover",
            token(context, "usdm", bad_debt)?
        ));
    }
    Ok(())
}
