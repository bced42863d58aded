//! Shows orders for the gateway, and refunds.

use mars_client::amount::Amount;
use mars_client::chain::Included;
use mars_client::message;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_types::events::OutboxWithdrawn;
use mars_types::gateway::{Action, Memo, Order, OutboxResponse};
use serde_json::json;

use crate::context::Context;
use crate::context::assets::amount_text;
use crate::describe::quoted;
use crate::failure::{Failure, Outcome};
use crate::output::event::{all, listed};
use crate::output::figures::utc;
use crate::output::table::fields;
use crate::output::{Output, escape_json};

/// The receiver and the memo are outside the table, which would break their lines.
pub fn memo(memo: &Memo, offer: &Amount, expected: &Amount) -> Outcome {
    let Order { action: Action::Mint { min_out } | Action::Sell { min_out, .. }, deadline, owner, forward } =
        &memo.mars;
    let mut rows = vec![
        ("transfer", amount_text(offer.value, &offer.asset)),
        ("expected", amount_text(expected.value, &expected.asset)),
        ("minimum", amount_text(*min_out, &expected.asset)),
        ("deadline", utc(*deadline)),
    ];
    match forward {
        Some(forward) => {
            rows.extend([("forwarded to", quoted(&forward.receiver)), ("if that fails, to", owner.clone())])
        }
        None => rows.push(("paid to", owner.clone())),
    }
    let receiver = &memo.dest_callback.address;
    // Printing would escape the same characters, but not as JSON does.
    let memo = escape_json(&serde_json::to_string(memo).map_err(Failure::internal)?);
    let text = format!("{}\nreceiver: {receiver}\nmemo: {memo}", fields(rows));
    let json = json!({"receiver": receiver, "memo": memo, "expected": expected.value, "min_out": min_out, "deadline": deadline});
    Ok(Output::new(json, text).with_brief(memo))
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
    listed(all::<OutboxWithdrawn>(tx), [">refund", "paid to"], |paid| {
        [context.show_coin(paid.text("denom"), paid.text("amount")), paid.text("owner").into()]
    })
}
