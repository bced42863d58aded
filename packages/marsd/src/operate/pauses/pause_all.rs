//! Pauses or unpauses everything at once.

use std::collections::BTreeMap;

use clap::Args;
use cosmwasm_std::{CosmosMsg, WasmMsg, from_json};
use mars_client::chain::Included;
use mars_client::network::names::{FIXED_INCOME, HYPERLANE, ORACLE, SWAP};
use mars_client::protocol::{older, pools};
use mars_client::tx::message;
use mars_format::figures::{count, length};
use mars_format::refusal::Readable;
use mars_inspect::switches::{self, Switch, until};
use mars_types::events::Paused;
use mars_types::governance::ProposalResponse;
use serde::de::IgnoredAny;
use serde_json::json;

use super::reach;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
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
    /// Sends one transaction, so that nobody can act between two pauses. Skips what can be neither paused
    /// nor renewed, because it would make the transaction fail. A broken contract fails the command, but only
    /// after the others are paused.
    pub async fn run(self, context: &Context) -> Outcome {
        let now = context.now().await?;
        let (all, broken) = switches::readable(context).await?;
        for (contract, failure) in &broken {
            context
                .warn(format!("{contract} is left out, because its pauses are unknown: {}", failure.text()));
        }
        if broken.iter().all(|(contract, _)| *contract != SWAP)
            && let Err(failure) = mention_other_pools(context, &all).await
        {
            context.warn(format!("pools may be left out: {}", failure.text()));
        }
        let spared = if self.stop_liquidations || self.keep_prices {
            Ok(vec![])
        } else {
            securing_loans(context).await
        };
        let spared = spared.unwrap_or_else(|failure| {
            context.warn(format!("this also pauses the prices that liquidations need: {}", failure.text()));
            vec![]
        });
        let wanted = all.into_iter().filter(|switch| !(self.keep_prices && switch.contract == ORACLE));
        let (spared, wanted): (Vec<Switch>, Vec<Switch>) = wanted.partition(|switch| {
            !switch.paused && switch.contract == ORACLE && spared.contains(&switches::name(&switch.id))
        });
        for switch in spared {
            let stops = switch.stops(context);
            context.say(format!(
                "{stops}: not paused, because liquidations need it; --stop-liquidations pauses it too"
            ));
        }
        let mut pausable = vec![];
        for switch in wanted {
            if switch.may_be_paused(context, now).await? {
                pausable.push(switch);
                continue;
            }
            let why = match switch.paused {
                true => format!("already paused until {}, and cannot be renewed", switch.until()),
                false => {
                    format!(
                        "not paused: a guardian can pause it again from {}",
                        until(Some(switch.state.guardian_rests_until))
                    )
                }
            };
            context.say(format!("{}: {why}", switch.stops(context)));
        }
        let outcome = send(context, &self.tx, "pause", &pausable).await;
        mention_unpausing_proposals(context).await;
        with_problems(outcome, broken.len())
    }
}

/// Fails a command that has left out broken contracts.
fn with_problems(outcome: Outcome, broken: usize) -> Outcome {
    match outcome {
        Ok(shown) if broken > 0 => Err(Failure::Problems { found: broken, shown: Box::new(shown) }),
        Err(Failure::Problems { found, shown }) => Err(Failure::Problems { found: found + broken, shown }),
        outcome => outcome,
    }
}

/// A proposal that is left over from an earlier alarm would lift the new pauses too.
async fn mention_unpausing_proposals(context: &Context) {
    // Parsed as the DAO does, so that an ignored field like `1e999` cannot hide the message.
    let unpauses = |message: &CosmosMsg| {
        matches!(message, CosmosMsg::Wasm(WasmMsg::Execute { msg, .. })
            if from_json::<BTreeMap<String, IgnoredAny>>(msg).is_ok_and(|call| call.contains_key("unpause")))
    };
    let open = context.governance().open().await.unwrap_or_else(|failure| {
        context.warn(format!("proposals that lift pauses were not checked: {}", failure.text()));
        vec![]
    });
    for ProposalResponse { proposal, .. } in open.iter().filter(|it| it.messages.iter().any(unpauses)) {
        context.warn(format!(
            "proposal {proposal} lifts a pause, and anyone can execute it once it is ready; \
             to stop it, run marsd tx gov veto {proposal} --reason TEXT"
        ));
    }
}

async fn mention_other_pools(context: &Context, covered: &[Switch]) -> Result<(), Failure> {
    let covered = covered.iter().filter(|switch| switch.contract == SWAP && switch.id.get("swap").is_some());
    let swap = context.contract(SWAP)?;
    let all = pools::count(context.chain(), swap).await?;
    let others = u64::from(all).saturating_sub(length(covered.count()));
    if others > 0 {
        let needs_both = older::paused_pools_take_deposits(context.chain(), swap).await?;
        let switches = if needs_both { "for swap:POOL and provide:POOL" } else { "swap:POOL" };
        context.warn(format!(
            "this leaves out {} with a token that neither the network file nor the oracle lists; \
             to stop one, run marsd tx swap pause {switches}",
            count(others, "pool")
        ));
    }
    Ok(())
}

/// Lifts every pause that the guardian can lift, except those of inbound transfers and returns.
pub async fn unpause_all(context: &Context, tx: &TxArgs) -> Outcome {
    let (mut liftable, mut has_fixed) = (vec![], false);
    for switch in switches::all(context).await?.into_iter().filter(|switch| switch.paused) {
        let why = if switch.end().is_none() {
            has_fixed = true;
            "the guardian cannot lift it"
        } else if !switch.is_inbound() {
            liftable.push(switch);
            continue;
        } else if switch.contract == HYPERLANE {
            "it keeps forged tokens from the escrow; marsd tx hyperlane unpause lifts it anyway"
        } else if switch.has_cooldown(context).await? {
            "it could not be paused again for weeks; marsd tx bridge unpause lifts it anyway"
        } else {
            "it keeps forged vouchers from the escrow; marsd tx bridge unpause lifts it anyway"
        };
        context.warn(format!(
            "{}: stays paused until {}, because {why}",
            switch.stops(context),
            switch.until()
        ));
    }
    if has_fixed && liftable.is_empty() {
        return Err(Failure::Guarded {
            message: "nothing was unpaused: the guardian cannot lift a pause that has no end".into(),
            hint: "the MarsDAO can lift these pauses by proposal".into(),
        });
    }
    send(context, tx, "unpause", &liftable).await
}

/// Sends the message `action` for all these switches, and shows when their pauses then end.
async fn send(context: &Context, tx: &TxArgs, action: &str, switches: &[Switch]) -> Outcome {
    if switches.is_empty() {
        if tx.flags.generate_only {
            context.say(format!("nothing to {action}"));
            return Ok(Output::nothing());
        }
        return Ok(Output::new(json!({"paused": []}), format!("nothing to {action}")));
    }
    let sender = tx.sender(context)?;
    let mut calls = vec![];
    for switch in reach::guarded_by(context, sender.as_ref(), switches).await? {
        let contract = context.contract(switch.contract)?;
        calls.push((switch, message::execute(sender.as_ref(), contract, &switch.message(action), vec![])?));
    }
    let broken = reach::drop_refused(context, &mut calls).await?;
    let (affected, messages): (Vec<String>, _) =
        calls.into_iter().map(|(switch, message)| (switch.stops(context), message)).unzip();
    // The events are in the order of the messages.
    let receipt = Box::new(move |_: &Context, tx: &Included| {
        let pauses = event::all::<Paused>(tx);
        let rows = affected.iter().zip(&pauses);
        let rows = rows.map(|(affected, pause)| [affected.clone(), until(pause.text("until").parse().ok())]);
        let table = list(&["paused", "until"], rows);
        Some(Output::new(pauses.into_iter().map(event::EventReceipt::into_json).collect(), table))
    });
    let outcome = submit(context, tx, Draft { messages, expected: None, receipt }).await;
    with_problems(outcome, broken)
}

/// Keys of the assets that secure any debt.
async fn securing_loans(context: &Context) -> Result<Vec<String>, Failure> {
    if !context.has(FIXED_INCOME) {
        return Ok(vec![]);
    }
    let listed = context.loans().collateral().await?;
    Ok(listed
        .collateral
        .iter()
        .filter(|entry| !entry.debt.is_zero())
        .map(|entry| entry.asset.key())
        .collect())
}
