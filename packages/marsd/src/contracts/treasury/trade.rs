//! Mints and redeems USDM.

use mars_client::Any;
use mars_client::network::amount::Amount;
use mars_client::plan::{Planned, Reason};
use mars_client::trade::{Limits, Priced};
use mars_client::tx::message;

use super::args::Trade;
use super::show::{mint_receipt, minted, redeem_receipt, redeemed};
use crate::context::Context;
use crate::context::assets::{of_token, token_asset};
use crate::contracts::price::with_loss;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::Draft;
use crate::submit::max::submit_spending;

pub async fn mint(context: &Context, trade: Trade) -> Outcome {
    let draft = async |amount: &str| {
        let pays = context.amount(amount)?;
        let (order, limits) = (trade.terms.order(context).await?, trade.limits(context, &pays, "usdm")?);
        let planned = context.treasury().mint(order.clone(), &(&pays).into(), &limits).await;
        trade.show_refused(context, &planned, || {
            order.mint(&(&pays.asset).into(), pays.value, limits.min_out.unwrap_or_default())
        });
        let (draft, Priced { receipt, quote, .. }) = Draft::planned(context, planned)?;
        let expected = Output::of(&receipt, mint_receipt(context, &receipt)?)?;
        Ok(draft.expecting(with_loss(expected, Some(&quote))).with_receipt(minted))
    };
    submit_spending(context, &trade.terms.tx(), &trade.amount, draft).await
}

pub async fn redeem(context: &Context, trade: Trade, queue: bool) -> Outcome {
    let draft = async |amount: &str| {
        let pays = of_token(context, amount, "usdm")?;
        let (order, limits) = (trade.terms.order(context).await?, trade.limits(context, &pays, "xms")?);
        let planned = context.treasury().redeem(order.clone(), pays.value, queue, &limits).await;
        trade.show_refused(context, &planned, || {
            order.redeem(pays.value, limits.min_out.unwrap_or_default(), queue)
        });
        let (draft, Priced { receipt, quote, .. }) = Draft::planned(context, planned)?;
        let expected = Output::of(&receipt, redeem_receipt(context, &receipt)?)?;
        Ok(draft.expecting(with_loss(expected, Some(&quote))).with_receipt(redeemed))
    };
    submit_spending(context, &trade.terms.tx(), &trade.amount, draft).await
}

impl Trade {
    /// For a trade of `pays` for the token whose contract is called `wanted`.
    fn limits(&self, context: &Context, pays: &Amount, wanted: &str) -> Result<Limits, Failure> {
        context.subject.trades(&pays.asset, &token_asset(context, wanted)?);
        let mut limits = self.loss.limits(self.terms.limits.slippage);
        limits.min_out = self
            .min_out
            .as_deref()
            .map(|text| of_token(context, text, wanted))
            .transpose()?
            .map(|it| it.value);
        Ok(limits)
    }

    /// A dry run shows the message even if the contract would refuse it.
    fn show_refused<T>(
        &self,
        context: &Context,
        planned: &Planned<T>,
        message: impl FnOnce() -> mars_client::Result<Any>,
    ) {
        if self.terms.tx.flags.dry_run
            && planned.as_ref().is_err_and(|declined| matches!(*declined.reason, Reason::Refused { .. }))
            && let Ok(message) = message()
        {
            context.say(format!("{:#}", message::describe(&message)));
        }
    }
}
