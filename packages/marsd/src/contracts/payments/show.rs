use cosmwasm_std::Uint128;
use mars_client::chain::Included;
use mars_client::checkout::{Funding, Payment};
use mars_format::figures::utc;
use mars_types::events;
use mars_types::payments::{Invoice, MerchantResponse, PaymentResponse};
use serde_json::json;

use super::shop_name;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields, list};
use crate::receipt::event;

pub fn merchants(context: &Context, merchants: &[MerchantResponse]) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for merchant in merchants {
        rows.push([
            merchant.merchant.to_string(),
            merchant.details.payout.to_string(),
            context.show_token("usdm", merchant.paid)?,
            shop_name::shown(context, &merchant.details.name),
        ]);
    }
    Ok(list(&[">merchant", "payout", ">paid", "name"], rows))
}

pub fn merchant_set(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::MerchantSet>(tx)?;
    let rows = ["merchant", "owner", "payout"].map(|name| (name, receipt.text(name).to_string()));
    let name = ("name", shop_name::shown(context, receipt.text("name")));
    Some(receipt.with(fields(rows.into_iter().chain([name]))))
}

pub fn payments(context: &Context, payments: &[PaymentResponse]) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for payment in payments {
        rows.push([
            payment.payment.to_string(),
            payment.invoice.clone(),
            context.show_token("usdm", payment.usdm)?,
            context.show_token("usdm", payment.refunded)?,
            utc(payment.time),
        ]);
    }
    Ok(list(&[">payment", "invoice", ">paid", ">refunded", "time"], rows))
}

/// The payment preview. `cost` is the simulated cost, without the margin for slippage.
pub fn payment_expected(
    context: &Context,
    shop: &MerchantResponse,
    invoice: &Invoice,
    cost: Uint128,
    payment: &Payment,
) -> Result<Output, Failure> {
    let (name, payout) = (&shop.details.name, &shop.details.payout);
    let Payment { funding, asset, amount: max, .. } = payment;
    let (costs, sent) = (context.show_amount(asset, cost), context.show_amount(asset, *max));
    let (way, limit) = match funding {
        Funding::Usdm => (None, ("at most", sent)),
        Funding::Swap(_) => (Some("swap"), ("at most", sent)),
        Funding::Mint if *max == cost => (Some("mint"), ("mints with", sent)),
        Funding::Mint => (Some("mint"), ("mints with", format!("{sent}; the change is in USDM"))),
    };
    let table = fields([
        ("shop", shop_name::shown(context, name)),
        ("merchant", shop.merchant.to_string()),
        ("payout", payout.to_string()),
        ("invoice", invoice.id.clone()),
        ("amount", context.show_token("usdm", invoice.usdm)?),
        ("costs", costs),
        limit,
    ]);
    let json = json!({"merchant": shop.merchant, "name": name, "payout": payout, "invoice": invoice.id,
        "usdm": invoice.usdm, "asset": asset, "cost": cost, "max_cost": max, "way": way});
    Ok(Output::new(json, table))
}

/// The receipt of a payment. The contract sees only the USDM of one that mints first, so this adds the mint.
pub fn paid(context: &Context, tx: &Included) -> Option<Output> {
    let paid = event::show_income::<events::Paid>(context, tx)?;
    let Some(mint) = event::first::<events::Mint>(tx) else { return Some(paid) };
    let (usdm, deposit) = (mint.token(context, "usdm", "usdm"), mint.amount(context, "amount", "asset"));
    let text = format!("{}\nminted {usdm} with {deposit}", paid.text().trim_end());
    Some(Output::new(paid.json().clone(), text).with_field("mint", mint.into_json()))
}
