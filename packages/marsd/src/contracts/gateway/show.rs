//! Shows orders for the gateway, and refunds.

use mars_client::chain::Included;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::network::names::GATEWAY;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::protocol::gateway::Ordered;
use mars_client::trade::Offer;
use mars_client::tx::message;
use mars_format::escape::escape_json;
use mars_format::figures::{amount_text, utc};
use mars_inspect::describe;
use mars_types::events::OutboxWithdrawn;
use mars_types::gateway::{Memo, Order, OutboxResponse};
use serde_json::json;

use crate::context::Context;
use crate::contracts::price;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::fields;
use crate::receipt::event::{all, listed};

pub fn terms(context: &Context, pays: &Amount, wanted: &Asset, ordered: &Ordered) -> Output {
    let Ordered { order, quote, gets, min_out, .. } = ordered;
    let Order { deadline, owner, forward, .. } = order;

    let Offer { way, forfeits, .. } = &quote.offer;
    let mut rows = vec![
        ("transfer", amount_text(pays.value, &pays.asset)),
        ("way", way.to_string()),
        ("expected", amount_text(*gets, wanted)),
        ("minimum", amount_text(*min_out, wanted)),
    ];
    rows.extend(forfeits.iter().map(|each| ("forfeited", context.show_amount(&each.asset, each.amount))));
    rows.push(("deadline", utc(*deadline)));
    match forward {
        Some(forward) => rows.extend([
            ("forwarded to", describe::quoted(&forward.receiver)),
            ("if that fails, to", owner.clone()),
        ]),
        None => rows.push(("recipient", owner.clone())),
    }
    let json =
        json!({"way": way, "expected": gets, "min_out": min_out, "forfeits": forfeits, "deadline": deadline});
    price::with_loss(Output::new(json, fields(rows)), Some(quote))
}

/// Adds the receiver and the memo below the terms, whose table would break their lines.
pub fn memo(context: &Context, order: Order, terms: &Output) -> Outcome {
    let receiver = context.contract(GATEWAY)?;
    // Printing would escape the same characters, but not as JSON does.
    let memo = escape_json(&serde_json::to_string(&Memo::new(receiver, order)).map_err(Failure::internal)?);
    let text = format!(
        "{}\nreceiver: {receiver}\nmemo: {memo}\n\n\
         Put this memo in a MsgTransfer. Do not paste it into a wallet, whose memo field never reaches the gateway.",
        terms.text()
    );
    let mut json = terms.json().as_object().cloned().unwrap_or_default();
    json.extend([("receiver".into(), json!(receiver)), ("memo".into(), json!(memo))]);
    Ok(Output::new(json.into(), text).with_brief(memo))
}

pub fn outbox(context: &Context, outbox: &OutboxResponse, refunds: &[Coin]) -> Output {
    let OutboxResponse { owner, address, exists } = outbox;
    let mut rows = vec![("owner", owner.to_string()), ("outbox", address.to_string())];
    rows.extend((!exists).then(|| ("state", "not created yet".into())));
    rows.extend(refunds.iter().map(|coin| ("refund", context.show_coin(&coin.denom, &coin.amount))));
    let json =
        json!({"owner": owner, "address": address, "exists": exists, "refunds": message::coins(refunds)});
    Output::new(json, fields(rows)).with_brief(address)
}

pub fn withdrawn(context: &Context, tx: &Included) -> Option<Output> {
    listed(all::<OutboxWithdrawn>(tx), [">refund", "recipient"], |paid| {
        [context.show_coin(paid.text("denom"), paid.text("amount")), paid.text("owner").into()]
    })
}
