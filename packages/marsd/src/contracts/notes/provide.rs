//! Adds liquidity to a maturity's pool, with a limit on the sender's own notes that go with it.

use cosmwasm_std::Uint128;
use mars_client::io::json::json_of;
use mars_client::network::names::FIXED_INCOME;
use mars_client::trade::Purpose;
use mars_types::events;
use mars_types::fixed_income::{Cw20HookMsg, ProvideReceipt, QueryMsg};

use super::args::{Call, PoolLimits};
use super::bad_debt;
use super::date::NoteDate;
use super::limits::{Side, Trade};
use super::show::provide_receipt;
use super::tx::{simulate, tolerated};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::failure::Outcome;
use crate::output::Output;
use crate::receipt::event::show_income;
use crate::submit::{Draft, send_token, submit};

pub async fn run(
    context: &Context,
    NoteDate(date): NoteDate,
    amount: &str,
    limits: &PoolLimits,
    call: &Call,
) -> Outcome {
    let tx = &call.tx;
    let (usdm, sender) = (of_token(context, amount, "usdm")?.value, tx.sender(context)?.to_string());
    let buying = |buy| QueryMsg::SimulateProvide { date, address: sender.clone(), usdm, buy };
    let needed: ProvideReceipt = simulate(context, &buying(None)).await?;
    // Others may sell first, so it buys slightly more notes than it needs. That leaves less USDM for the pool's shares.
    let buy = needed.bought.saturating_add(tolerated(needed.bought.min(needed.usdm)));
    let receipt: ProvideReceipt = simulate(context, &buying(Some(buy))).await?;
    limits
        .check(
            context,
            Purpose::Trade,
            &[Trade { date, side: Side::Buy, notes: receipt.bought, usdm: receipt.cost }],
        )
        .await?;
    bad_debt::check(context, date, limits.price.loss.max_loss).await?;

    let margin = |value: Uint128| match limits.slippage {
        Some(slippage) => value.saturating_sub(slippage.below(value)),
        None => tolerated(value).saturating_mul(Uint128::new(2)),
    };
    let own = needed.notes.saturating_sub(needed.bought);
    let max_notes = own.saturating_add(margin(own));
    let (min_units, deadline) =
        (receipt.units.saturating_sub(margin(receipt.units)), call.deadline(context).await?);

    let (token, contract) = (context.contract("usdm")?, context.contract(FIXED_INCOME)?);
    let hook = Cw20HookMsg::ProvideUpTo { date, buy, max_notes, min_units, deadline };
    let messages = vec![send_token(context, tx, token, contract, usdm, &hook)?];
    let mut json = json_of(&receipt)?;
    if let Some(fields) = json.as_object_mut() {
        fields.insert("max_notes".into(), json_of(&max_notes)?);
    }
    let expected = Some(Output::new(json, provide_receipt(context, &receipt, own, max_notes)?));
    submit(context, tx, Draft { messages, expected, receipt: Box::new(show_income::<events::TermProvided>) })
        .await
}
