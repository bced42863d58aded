//! The contract books a loss only when a loan is liquidated. Until then, notes trade as if all debts were good.

use cosmwasm_std::Uint128;
use mars_client::value::Prices;
use mars_client::{debts, list, warnings};
use mars_types::fixed_income::{QueryMsg, ReserveResponse};
use mars_types::{Asset, AssetAmount};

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
    let (bad_debt, unpriced) = bad_debt_of(context, date).await?;
    if let Some(asset) = unpriced {
        let symbol = context.symbol(&asset);
        context.warn(format!("{symbol} has no price, so the loans that it secures may be insolvent"));
    }
    if bad_debt.is_zero() {
        return Ok(());
    }
    let (chain, contract) = (context.chain()?, &context.network()?.contract(FIXED_INCOME)?.address);
    let ReserveResponse { reserve, .. } = ask(context, &chain, FIXED_INCOME, &QueryMsg::Reserve {}).await?;
    let (mut notes, mut elsewhere) = (Uint128::zero(), Uint128::zero());
    for maturity in list::dates(&chain, contract).await?.dates {
        if maturity.date == date {
            notes = maturity.issued;
        } else if !maturity.debt.is_zero() {
            elsewhere = elsewhere.saturating_add(bad_debt_of(context, maturity.date).await?.0);
        }
    }
    let mut facts = format!(
        "insolvent loans of this maturity owe {} more than their collateral is worth, and the loss reserve holds {}",
        token(context, "usdm", bad_debt)?,
        token(context, "usdm", reserve)?
    );
    if !elsewhere.is_zero() {
        facts +=
            &format!(", from which other maturities may first take {}", token(context, "usdm", elsewhere)?);
    }
    let Some(loss) = warnings::uncovered_loss(bad_debt, elsewhere, reserve, notes) else {
        context.warn(format!("{facts}; you would share whatever it does not cover"));
        return Ok(());
    };
    let message = format!("{facts}, so its notes can lose {}", points(Some(loss)));
    price::require_consent(context, loss, max_loss, message, "choose another maturity")
}

/// What a maturity's loans owe beyond their collateral, and an asset among that collateral that has no price.
async fn bad_debt_of(context: &Context, date: u64) -> Result<(Uint128, Option<Asset>), Failure> {
    let (chain, network) = (context.chain()?, context.network()?);
    let loans = debts::loans(&chain, &network.contract(FIXED_INCOME)?.address, date).await?;
    let assets: Vec<_> = loans.iter().map(|it| it.asset.clone()).collect();
    let prices = Prices::query(&chain, network, &assets).await?;
    let bad_debt = warnings::bad_debt(loans.into_iter().map(|it| {
        (it.loan.debt, prices.value(&AssetAmount { asset: it.asset, amount: it.loan.collateral }))
    }));
    Ok((bad_debt, assets.into_iter().find(|asset| prices.get(asset).is_none())))
}
