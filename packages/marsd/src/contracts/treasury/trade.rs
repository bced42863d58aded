//! Mints and redeems USDM.

use cosmwasm_std::Uint128;
use mars_client::Any;
use mars_client::io::json::json_of;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::trade::{self, Deal, PoolLoss, Purpose, Quote, trusted};
use mars_client::tx::message;
use mars_types::treasury::{MintReceipt, QueryMsg, RedeemReceipt};
use mars_types::{AssetAmount, Refusal, RefusalCode, Simulation};

use super::args::Trade;
use super::show::{mint_receipt, minted, redeem_receipt, redeemed};
use super::warn;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::price;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::Draft;
use crate::submit::max::submit_spending;

pub async fn mint(context: &Context, trade: Trade) -> Outcome {
    let draft = async |amount: &str| draft_mint(context, &trade, amount).await;
    submit_spending(context, &trade.terms.tx(), &trade.amount, draft).await
}

async fn draft_mint(context: &Context, trade: &Trade, amount: &str) -> Result<Draft, Failure> {
    let amount = context.amount(amount)?;
    context.subject.trades(&amount.asset, &token_asset(context, "usdm")?);
    let order = trade.terms.order(context).await?;
    let requested = trade.requested_min(context, "usdm")?;
    let query = QueryMsg::SimulateMint {
        asset: (&amount.asset).into(),
        amount: amount.value,
        min_out: requested,
        deadline: Some(order.deadline),
    };
    let simulation: Simulation<MintReceipt> = context.treasury().query(&query).await?;
    let mint = |min_out| order.mint(&(&amount.asset).into(), amount.value, min_out);
    let receipt = match simulation.result() {
        Ok(receipt) => receipt,
        Err(refusal) => {
            if let Some(min_out) = trade.blind_minimum(context, &amount, "usdm", requested).await? {
                return Ok(Draft::of(vec![mint(min_out)?]).with_receipt(minted));
            }
            trade.show_message(context, &mint(requested.unwrap_or_default())?);
            return Err(Failure::would_refuse(refusal));
        }
    };
    let deal = Deal::mint(context.network_file()?, &receipt)?;
    let (quote, min_out) = trade.check(context, deal, amount.value, requested, receipt.usdm).await?;
    let expected = Output::new(json_of(&receipt)?, mint_receipt(context, &receipt)?);
    let expected = Some(price::with_loss(expected, Some(&quote)));
    Ok(Draft::of(vec![mint(min_out)?]).expecting(expected).with_receipt(minted))
}

pub async fn redeem(context: &Context, trade: Trade, queue: bool) -> Outcome {
    let draft = async |amount: &str| draft_redemption(context, &trade, amount, queue).await;
    submit_spending(context, &trade.terms.tx(), &trade.amount, draft).await
}

async fn draft_redemption(
    context: &Context,
    trade: &Trade,
    amount: &str,
    queue: bool,
) -> Result<Draft, Failure> {
    let amount = of_token(context, amount, "usdm")?;
    context.subject.trades(&amount.asset, &token_asset(context, "xms")?);
    let order = trade.terms.order(context).await?;
    let requested = trade.requested_min(context, "xms")?;
    let query = QueryMsg::SimulateRedeem {
        usdm: amount.value,
        queue,
        min_out: requested,
        deadline: Some(order.deadline),
    };
    let simulation: Simulation<RedeemReceipt> = context.treasury().query(&query).await?;
    warn::of_redemption(context).await;
    let redeem = |min_out| order.redeem(amount.value, min_out, queue);
    let receipt = match simulation.result() {
        Ok(receipt) => receipt,
        Err(refusal) => {
            // A minimum does not protect what is queued.
            if !queue && let Some(min_out) = trade.blind_minimum(context, &amount, "xms", requested).await? {
                return Ok(Draft::of(vec![redeem(min_out)?]).with_receipt(redeemed));
            }
            let advice = budget_advice(context, amount.value, &refusal).await?;
            trade.show_message(context, &redeem(requested.unwrap_or_default())?);
            return Err(Failure::WouldRefuse { refusal: Box::new(refusal), advice });
        }
    };
    // The minimum is for the whole amount, even if only a part is paid immediately.
    let xms = receipt.xms.checked_multiply_ratio(amount.value, receipt.usdm).unwrap_or_default();
    let deal = Deal::redemption(context.network_file()?, &receipt)?;
    let (quote, min_out) = trade.check(context, deal, amount.value, requested, xms).await?;
    warn::of_claim(context, &receipt).await;
    let expected = Output::new(json_of(&receipt)?, redeem_receipt(context, &receipt)?);
    let expected = Some(price::with_loss(expected, Some(&quote)));
    Ok(Draft::of(vec![redeem(min_out)?]).expecting(expected).with_receipt(redeemed))
}

fn token_asset(context: &Context, contract: &str) -> Result<Asset, Failure> {
    context.asset(&format!("cw20:{}", context.contract(contract)?))
}

impl Trade {
    /// Applies the limit on loss, and returns the minimum to receive for the `whole` payment, of which the deal may be a
    /// part: the `requested` one as far as the limit allows, or else the `simulated` amount less slippage.
    async fn check(
        &self,
        context: &Context,
        deal: Deal,
        whole: Uint128,
        requested: Option<Uint128>,
        simulated: Uint128,
    ) -> Result<(Quote, Uint128), Failure> {
        let limits = self.loss.limits(Purpose::Trade);
        let quote = price::check(context, deal, limits).await?;
        let min_out = match (requested, limits.loss_floors(&quote).pop()) {
            (Some(own), Some(floor)) => {
                let least = floor.least.checked_multiply_ratio(whole, quote.pays.amount).unwrap_or_default();
                price::raise_minimum(context, own, least, &floor.asset)
            }
            _ => requested.unwrap_or_else(|| self.terms.limits.slippage.below(simulated)),
        };
        Ok((quote, min_out))
    }

    /// With a fixed gas limit and a `requested` minimum, a trade that the treasury refuses now is left to its block. It
    /// has no quote, so its minimum must keep it within the limit. The `wanted` token counts at the oracle's lowest price,
    /// which follows the pool while the feeders are silent.
    async fn blind_minimum(
        &self,
        context: &Context,
        pays: &Amount,
        wanted: &str,
        requested: Option<Uint128>,
    ) -> Result<Option<Uint128>, Failure> {
        let Some(own) = requested.filter(|_| !self.terms.tx.flags.simulates()) else { return Ok(None) };
        let pays = AssetAmount { asset: trusted((&pays.asset).into()), amount: pays.value };
        let (wanted, limits) =
            (trade::token(context.network_file()?, wanted)?, self.loss.limits(Purpose::Trade));
        let prices = price::prices(context, &[pays.asset.clone(), wanted.clone()], &limits).await?;
        // Like a value in µUSD, USDM and XMS have six decimals.
        let fair = || prices.value(&pays)?.checked_div_floor(prices.get(&wanted)?.low).ok();
        let least =
            limits.pool_floor(PoolLoss { distance: Some(0), impact: None }, fair().unwrap_or_default());
        Ok(Some(price::raise_minimum(context, own, least, &wanted.into())))
    }

    /// In a dry run, shows the message even if the contract would refuse it.
    fn show_message(&self, context: &Context, message: &Any) {
        if self.terms.tx.flags.dry_run {
            context.say(format!("{:#}", message::describe(message)));
        }
    }

    /// The minimum given by the caller.
    fn requested_min(&self, context: &Context, token: &str) -> Result<Option<Uint128>, Failure> {
        let requested_min = self.min_out.as_deref().map(|text| of_token(context, text, token)).transpose()?;
        Ok(requested_min.map(|amount| amount.value))
    }
}

/// What to do if a redemption is above a budget. Budgets refill, but only up to their capacity.
async fn budget_advice(
    context: &Context,
    usdm: Uint128,
    refusal: &Refusal,
) -> Result<Option<String>, Failure> {
    let (name, refills) = match refusal.code {
        RefusalCode::EpochBudget => ("an epoch", "within 3 minutes"),
        RefusalCode::DayBudget => ("a day", "over 24 hours"),
        _ => return Ok(None),
    };
    let epoch = context.treasury().epoch().await?;
    let budget = match refusal.code {
        RefusalCode::EpochBudget => epoch.epoch_budget,
        _ => epoch.day_budget,
    };
    let capacity = context.show_token("usdm", budget.capacity)?;
    let queue = "add --queue to put the rest into the redemption queue, which is paid as budgets refill";
    if budget.capacity.is_zero() {
        return Ok(Some(format!(
            "nothing can be redeemed before the next epoch, within 3 minutes: wait, or {queue}"
        )));
    }
    Ok(Some(if usdm > budget.capacity {
        format!(
            "at most {capacity} can be redeemed in {name}, so waiting does not help: redeem less at a time, or {queue}"
        )
    } else {
        format!("the budget of {capacity} refills {refills}: wait, redeem less, or {queue}")
    }))
}
