//! Burns USDM for a share of the treasury's assets.

use mars_client::protocol::treasury::Basket;
use mars_client::trade::Priced;
use mars_types::treasury::AssetFloor;

use super::args::{BasketArgs, ClaimBasket, Exit};
use super::exit_quote::{ExpectedExit, basket_receipt, claimed, expected_exit};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::price::with_loss;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::max::submit_spending;
use crate::submit::terms::LossArgs;
use crate::submit::{Draft, submit};

pub async fn exit(context: &Context, Exit { amount, basket: args }: Exit) -> Outcome {
    let draft = async |amount: &str| {
        let (usdm, order) = (of_token(context, amount, "usdm")?.value, args.terms.order(context).await?);
        let (draft, exit) =
            Draft::planned(context, context.treasury().exit(order, usdm, &args.basket(context)?).await)?;
        let draft = draft.with_receipt(claimed);
        let Some(Priced { receipt, quote, .. }) = exit else { return Ok(draft) };
        let exit = ExpectedExit::query(context, receipt, quote).await?;
        Ok(draft.expecting(Output::of(&exit, expected_exit(context, &exit)?)?))
    };
    submit_spending(context, &args.terms.tx(), &amount, draft).await
}

pub async fn claim_basket(
    context: &Context,
    ClaimBasket { claim, amount, basket: args }: ClaimBasket,
) -> Outcome {
    let amount = amount.map(|text| of_token(context, &text, "usdm")).transpose()?.map(|it| it.value);
    let (order, basket) = (args.terms.order(context).await?, args.basket(context)?);
    let planned = match claim {
        Some(id) => context.treasury().exit_claim(order, id, amount, &basket).await,
        None => context.treasury().exit(order, amount.unwrap_or_default(), &basket).await,
    };
    let (mut draft, exit) = Draft::planned(context, planned)?;
    if let Some(Priced { receipt, quote, .. }) = exit {
        draft = draft
            .expecting(with_loss(Output::of(&receipt, basket_receipt(context, &receipt)?)?, Some(&quote)));
    }
    submit(context, &args.terms.tx(), draft.with_receipt(claimed)).await
}

impl BasketArgs {
    fn basket(&self, context: &Context) -> Result<Basket, Failure> {
        let mut min_out = Vec::new();
        for text in &self.min_out {
            let min = context.amount(text)?;
            if self.min_out.len() == 1 {
                context.subject.receives(&min.asset);
            }
            min_out.push(AssetFloor { asset: (&min.asset).into(), least: min.value });
        }
        let skip = self.skip.iter().map(|asset| context.asset_id(asset)).collect::<Result<_, _>>()?;
        let limits = LossArgs { max_loss: self.max_loss }.limits(self.terms.limits.slippage);
        Ok(Basket { min_out, skip, limits, simulates: self.terms.tx.flags.simulates() })
    }
}
