//! Liquidates a loan, or bids in its auction.

use cosmwasm_std::Uint128;
use mars_client::io::json::json_of;
use mars_client::protocol::value::Prices;
use mars_client::trade::warnings::{liquidation_floor, liquidation_loss};
use mars_format::figures::usd;
use mars_format::percent::Percent;
use mars_types::fixed_income::{Cw20HookMsg, LiquidateReceipt, QueryMsg};
use mars_types::{Asset, AssetAmount, AssetUnchecked, events};

use super::args::{Call, Loan};
use super::show::liquidate_receipt;
use super::tx::{send_usdm, simulate, tolerated};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::price;
use crate::contracts::price::show::points;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::receipt::event::show_income;

pub async fn run(
    context: &Context,
    loan: &Loan,
    amount: &str,
    min_taken: Option<&str>,
    max_loss: Option<Percent>,
    call: &Call,
) -> Outcome {
    let (usdm, date) = (of_token(context, amount, "usdm")?.value, loan.date.0);
    let (asset, borrower) = (context.asset_id(&loan.asset)?, loan.borrower(context, &call.tx)?);
    let collateral = Asset::from_key(&asset.to_string()).map_err(Failure::internal)?;
    let query = QueryMsg::SimulateLiquidate { date, asset: asset.clone(), borrower: borrower.clone(), usdm };
    let receipt: LiquidateReceipt = simulate(context, &query).await?;
    let usual = receipt.taken.saturating_sub(tolerated(receipt.taken));
    let min_taken = match min_taken {
        Some(text) => {
            let min = context.amount(text)?;
            if AssetUnchecked::from(&min.asset) != asset {
                return Err(Failure::usage(format!(
                    "--min-taken is {text}, expected an amount of {}",
                    loan.asset
                )));
            }
            context.subject.receives(&min.asset);
            min.value
        }
        None if is_auctioned(context, date, &asset, &borrower).await? => {
            let taken = context.show_amount(&collateral, receipt.taken);
            return Err(Failure::Guarded {
                message: format!(
                    "the collateral has no price, so this would be a bid in its auction, for {taken}"
                ),
                hint: "to bid, set the minimum collateral to receive with --min-taken".into(),
            });
        }
        None => usual,
    };
    let floor = check_loss(context, &collateral, &receipt, max_loss).await?;
    let min_taken = price::raise_minimum(context, min_taken, floor.min(usual), &asset);
    let deadline = call.deadline(context).await?;
    let hook = Cw20HookMsg::Liquidate { date, asset, borrower, min_taken, deadline, recipient: None };
    let expected = Output::new(json_of(&receipt)?, liquidate_receipt(context, &collateral, &receipt)?);
    send_usdm(context, &call.tx, usdm, &hook, Some(expected), Box::new(show_income::<events::Liquidated>))
        .await
}

/// In a crash, the speed limit keeps the contract's price above the one that the feeders report. Returns the least
/// collateral that the limit allows.
async fn check_loss(
    context: &Context,
    asset: &Asset,
    &LiquidateReceipt { paid, taken, .. }: &LiquidateReceipt,
    max_loss: Option<Percent>,
) -> Result<Uint128, Failure> {
    let prices = Prices::query(context, std::slice::from_ref(asset)).await?;
    let Some(value) = prices.value(&AssetAmount { asset: asset.clone(), amount: taken }) else {
        return Ok(Uint128::zero());
    };
    let floor = liquidation_floor(paid, taken, value, max_loss.map(Percent::fraction));
    let Some(loss) = liquidation_loss(paid, value) else { return Ok(floor) };
    let message = format!(
        "you would pay {} for collateral that is worth {} at the last reported price, and lose {}",
        context.show_token("usdm", paid)?,
        usd(value),
        points(Some(loss))
    );
    price::require_consent(context, loss, max_loss, message, "wait for a better price").map(|()| floor)
}

async fn is_auctioned(
    context: &Context,
    date: u64,
    asset: &AssetUnchecked,
    borrower: &str,
) -> Result<bool, Failure> {
    let auction = context.loans().simulate_auction(date, asset.clone(), borrower.into()).await?;
    Ok(auction.receipt.is_some())
}
