//! Shows pauses and their end.

use mars_client::chain::Included;
use mars_format::pauses::{stops, until};
use mars_types::events;

use crate::context::Context;
use crate::output::Output;
use crate::output::table::fields;
use crate::receipt::event;

/// Shows what a transaction paused in a contract and until when, or what it unpaused.
pub fn switched(context: &Context, contract: &str, tx: &Included) -> Option<Output> {
    if let Some(paused) = event::first::<events::Paused>(tx) {
        let rows = [
            ("paused", stops(context, contract, paused.text("switch"))),
            ("until", until(paused.text("until").parse().ok())),
        ];
        return Some(paused.with(fields(rows)));
    }
    let unpaused = event::first::<events::Unpaused>(tx)?;
    let rows = [("unpaused", stops(context, contract, unpaused.text("switch")))];
    Some(unpaused.with(fields(rows)))
}
