use mars_client::chain::Included;
use mars_types::events;

use crate::context::Context;
use crate::output::Output;
use crate::output::table::fields;
use crate::receipt::event;

pub fn converted(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::FeesConverted>(tx)?;
    let rows = [
        ("sold", receipt.amount(context, "amount", "asset")),
        ("value at average prices", receipt.token(context, "fair", "xms")),
        ("bought", receipt.token(context, "xms", "xms")),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn distributed(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::FeesDistributed>(tx)?;
    let rows = [
        ("to stakers, over a day", receipt.token(context, "to_stakers", "xms")),
        ("burned", receipt.token(context, "burned", "xms")),
        ("retained", receipt.token(context, "retained", "xms")),
    ];
    Some(receipt.with(fields(rows)))
}
