//! Burns USDM for a share of the treasury's assets.

use cosmwasm_std::Uint128;
use mars_client::io::json::json_of;
use mars_client::network::names::TREASURY;
use mars_client::trade::{Deal, Order, Purpose, Quote, Shortfall, floors};
use mars_types::Simulation;
use mars_types::treasury::{AssetFloor, BasketReceipt, BasketTerms, ExecuteMsg, QueryMsg};

use super::args::{BasketArgs, ClaimBasket, Exit};
use super::call::{send, simulate};
use super::exit_quote::{ExpectedExit, basket_receipt, claimed, expected_exit};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::price;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::flags::TxArgs;
use crate::submit::max::submit_spending;
use crate::submit::terms::LossArgs;
use crate::submit::{Draft, submit};

pub async fn exit(context: &Context, args: Exit) -> Outcome {
    let draft = async |amount: &str| draft_exit(context, &args, amount).await;
    submit_spending(context, &args.basket.terms.tx(), &args.amount, draft).await
}

async fn draft_exit(context: &Context, args: &Exit, amount: &str) -> Result<Draft, Failure> {
    let usdm = of_token(context, amount, "usdm")?.value;
    let (mut basket, receipt) = args.basket.simulate(context, None, Some(usdm)).await?;
    let expected = match receipt {
        Some(receipt) => {
            let quote = args.basket.check(context, &mut basket, &receipt).await?;
            let exit = ExpectedExit::query(context, receipt, quote).await?;
            Some(Output::new(json_of(&exit)?, expected_exit(context, &exit)?))
        }
        None => None,
    };
    draft_claim(context, &args.basket.terms.tx, usdm, basket, expected)
}

pub async fn claim_basket(context: &Context, args: ClaimBasket) -> Outcome {
    let amount = match &args.amount {
        Some(text) => Some(of_token(context, text, "usdm")?.value),
        None => None,
    };
    let (mut basket, receipt) = args.basket.simulate(context, args.claim, amount).await?;
    let expected = match &receipt {
        Some(receipt) => {
            let quote = args.basket.check(context, &mut basket, receipt).await?;
            Some(price::with_loss(
                Output::new(json_of(receipt)?, basket_receipt(context, receipt)?),
                Some(&quote),
            ))
        }
        None => None,
    };
    let tx = &args.basket.terms.tx();
    match args.claim {
        Some(id) => {
            let claim = ExecuteMsg::ClaimBasket { id, amount, basket };
            send(context, tx, &claim, expected, Box::new(claimed)).await
        }
        None => {
            let draft = draft_claim(context, tx, amount.unwrap_or_default(), basket, expected)?;
            submit(context, tx, draft).await
        }
    }
}

/// Sends USDM to the treasury to claim the basket.
fn draft_claim(
    context: &Context,
    tx: &TxArgs,
    amount: Uint128,
    basket: BasketTerms,
    expected: Option<Output>,
) -> Result<Draft, Failure> {
    let mut order = Order::new(context.network_file()?, tx.sender(context)?.as_ref(), basket.deadline);
    order.recipient = basket.recipient;
    let message = order.exit(amount, basket.min_out, basket.skip)?;
    Ok(Draft::of(vec![message]).expecting(expected).with_receipt(claimed))
}

impl BasketArgs {
    /// Applies `--max-loss` to the quote, and to minimums that the caller gave.
    async fn check(
        &self,
        context: &Context,
        terms: &mut BasketTerms,
        receipt: &BasketReceipt,
    ) -> Result<Quote, Failure> {
        let limits = LossArgs { max_loss: self.max_loss }.limits(Purpose::Exit);
        let quote =
            price::check(context, Deal::exit(context.network_file()?, terms, receipt)?, limits).await?;
        if !self.min_out.is_empty() {
            for floor in limits.loss_floors(&quote) {
                match terms.min_out.iter_mut().find(|own| own.asset == floor.asset) {
                    Some(own) => own.least = own.least.max(floor.least),
                    None => terms.min_out.push(floor),
                }
            }
        }
        Ok(quote)
    }

    /// Simulates the claim. Returns its terms and the expected receipt, from which minimums are derived
    /// unless they are given.
    async fn simulate(
        &self,
        context: &Context,
        id: Option<u64>,
        amount: Option<Uint128>,
    ) -> Result<(BasketTerms, Option<BasketReceipt>), Failure> {
        let deadline = context.time(self.terms.limits.deadline).await?;
        let mut min_out = Vec::new();
        for text in &self.min_out {
            let min = context.amount(text)?;
            if self.min_out.len() == 1 {
                context.subject.receives(&min.asset);
            }
            min_out.push(AssetFloor { asset: (&min.asset).into(), least: min.value });
        }
        let skip = self.skip.iter().map(|asset| context.asset_id(asset)).collect::<Result<_, _>>()?;
        let mut basket = BasketTerms { min_out, skip, deadline, recipient: self.terms.recipient(context)? };
        let query = QueryMsg::SimulateClaimBasket { id, amount, basket: basket.clone() };
        let receipt: Option<BasketReceipt> = if basket.min_out.is_empty() || self.max_loss.is_some() {
            // Even with a fixed gas limit, or nothing would limit the slippage or the loss.
            let simulation: Simulation<_> = context.ask(TREASURY, &query).await?;
            Some(simulation.result().map_err(Failure::would_refuse)?)
        } else {
            simulate(context, &self.terms.tx, &query).await?
        };
        if let Some(receipt) = receipt.as_ref().filter(|_| basket.min_out.is_empty()) {
            let shortfall = Shortfall::of(context.network_file()?, receipt)?;
            basket.min_out = floors(&receipt.paid, shortfall.as_ref(), self.terms.limits.slippage.fraction());
        }
        Ok((basket, receipt))
    }
}
