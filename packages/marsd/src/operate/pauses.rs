//! Pauses or unpauses everything at once.

use clap::Args;
use mars_client::chain::Included;
use mars_client::plan::Planned;
use mars_client::protocol::pauses::{PausedPrices, Switch};
use mars_format::pauses::{stopped_by, until};
use mars_types::events::Paused;
use serde_json::json;

use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::list;
use crate::receipt::event;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, submit};

#[derive(Debug, Args)]
pub struct PauseAll {
    /// Do not pause the oracle's prices, so that feeders can still move them
    ///
    /// A price that depends on a pool is still missing while that pool is paused.
    #[arg(long)]
    pub keep_prices: bool,
    /// Also pause the prices of loan collateral, which stops liquidations
    #[arg(long, conflicts_with = "keep_prices")]
    pub stop_liquidations: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl PauseAll {
    pub async fn run(self, context: &Context) -> Outcome {
        let prices = match (self.keep_prices, self.stop_liquidations) {
            (true, _) => PausedPrices::None,
            (_, true) => PausedPrices::All,
            _ => PausedPrices::ExceptCollateral,
        };
        send(context, &self.tx, "pause", context.pause_all(&self.tx.actor(context)?, prices).await).await
    }
}

pub async fn unpause_all(context: &Context, tx: &TxArgs) -> Outcome {
    send(context, tx, "unpause", context.unpause_all(&tx.actor(context)?).await).await
}

/// Submits the plan, and shows when its pauses then end.
async fn send(context: &Context, tx: &TxArgs, action: &str, planned: Planned<Vec<Switch>>) -> Outcome {
    if planned.as_ref().is_ok_and(|plan| plan.messages.is_empty()) {
        context.quoted(planned)?;
        if tx.flags.generate_only {
            context.say(format!("nothing to {action}"));
            return Ok(Output::nothing());
        }
        return Ok(Output::new(json!({"paused": []}), format!("nothing to {action}")));
    }
    let (draft, switches) = Draft::planned(context, planned)?;
    // The events are in the order of the messages.
    let receipt = move |context: &Context, tx: &Included| {
        let pauses = event::all::<Paused>(tx);
        let rows = switches.iter().zip(&pauses);
        let rows = rows
            .map(|(switch, pause)| [stopped_by(context, switch), until(pause.text("until").parse().ok())]);
        let table = list(&["paused", "until"], rows);
        Some(Output::new(pauses.into_iter().map(event::EventReceipt::into_json).collect(), table))
    };
    submit(context, tx, draft.with_receipt(receipt)).await
}
