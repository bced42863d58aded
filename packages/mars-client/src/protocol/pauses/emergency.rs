//! Pauses or unpauses everything at once. A failed query never stops either: what it concerns is left out.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{CosmosMsg, WasmMsg, from_json};
use futures_util::future::join_all;
use futures_util::join;
use serde::de::IgnoredAny;

use super::switches::{self, Switch};
use crate::network::names::{HYPERLANE, ORACLE, SWAP};
use crate::plan::{Notice, Planned, Planner, Reason, Sender};
use crate::protocol::{guardian, older, pools};
use crate::tx::{message, simulate_for_contract};
use crate::{Any, Error, Mars, Result};

/// Which of the oracle's prices are paused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PausedPrices {
    None,
    /// Liquidations go on.
    ExceptCollateral,
    All,
}

/// Why a pause is not lifted with the others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unlifted {
    /// Only the owner can lift a pause without an end.
    Endless,
    /// It keeps forged tokens from a Hyperlane route's escrow.
    Returns,
    /// It keeps forged vouchers from the bridge's escrow.
    Inbound,
    /// Like `Inbound`, on a bridge that could not be paused again for weeks.
    InboundWithCooldown,
}

impl Mars {
    /// Pauses or renews all that the sender can, in one transaction, so that nobody can act between two pauses. Expects
    /// one switch for each message.
    pub async fn pause_all(&self, sender: &Sender, prices: PausedPrices) -> Planned<Vec<Switch>> {
        let mut plan = Planner::new(self, &sender.address);
        let (now, all, unpausing) = join!(self.now(), readable(&mut plan), unpausing_proposals(self));
        let (now, all) = (now?, all?);
        if all.iter().any(|switch| switch.contract == SWAP) {
            let others = other_pools(self, &all).await;
            plan.notices.extend(
                others.unwrap_or_else(|error| Some(Notice::OtherPoolsUnknown { cause: error.to_string() })),
            );
        }
        let mut collateral = vec![];
        if prices == PausedPrices::ExceptCollateral {
            match self.loans().collateral_in_use().await {
                Ok(found) => collateral.extend(found.iter().map(|entry| entry.asset.key())),
                Err(error) => plan.notice(Notice::NothingSpared { cause: error.to_string() }),
            }
        }
        let mut pausable = vec![];
        for switch in
            all.into_iter().filter(|switch| switch.contract != ORACLE || prices != PausedPrices::None)
        {
            if !switch.paused && switch.contract == ORACLE && collateral.contains(&switches::name(&switch.id))
            {
                plan.notice(Notice::Spared(switch));
            } else if switch.may_be_paused(self, now).await? {
                pausable.push(switch);
            } else {
                plan.notice(if switch.paused {
                    Notice::NotRenewable(switch)
                } else {
                    Notice::Resting(switch)
                });
            }
        }
        match unpausing {
            Ok(found) => plan.notices.extend(found.into_iter().map(Notice::UnpausingProposal)),
            Err(error) => plan.notice(Notice::UnpausingProposalsUnknown { cause: error.to_string() }),
        }
        switch_all(plan, "pause", pausable).await
    }

    /// Lifts every pause that the guardian can lift, except those of inbound transfers and returns.
    pub async fn unpause_all(&self, sender: &Sender) -> Planned<Vec<Switch>> {
        let mut plan = Planner::new(self, &sender.address);
        let (mut liftable, mut has_endless) = (vec![], false);
        for switch in readable(&mut plan).await?.into_iter().filter(|switch| switch.paused) {
            let why = if switch.end().is_none() {
                has_endless = true;
                Unlifted::Endless
            } else if !switch.is_inbound() {
                liftable.push(switch);
                continue;
            } else if switch.contract == HYPERLANE {
                Unlifted::Returns
            } else if switch.has_cooldown(self).await? {
                Unlifted::InboundWithCooldown
            } else {
                Unlifted::Inbound
            };
            plan.notice(Notice::StaysPaused(switch, why));
        }
        if has_endless && liftable.is_empty() {
            return Err(plan.decline(Reason::EndlessPauses));
        }
        switch_all(plan, "unpause", liftable).await
    }
}

/// The switches of the contracts that answer. If none does, the node is at fault.
async fn readable(plan: &mut Planner<'_>) -> Result<Vec<Switch>> {
    let (all, mut broken) = switches::readable(plan.mars).await?;
    if all.is_empty()
        && let Some((_, error)) = broken.pop()
    {
        return Err(error);
    }
    let notice =
        |(contract, error): (_, Error)| Notice::UnreadableSwitches { contract, cause: error.to_string() };
    plan.notices.extend(broken.into_iter().map(notice));
    Ok(all)
}

async fn other_pools(mars: &Mars, covered: &[Switch]) -> Result<Option<Notice>> {
    let covered = covered.iter().filter(|switch| switch.contract == SWAP && switch.id.get("swap").is_some());
    let swap = mars.contract(SWAP)?;
    let all = u64::from(pools::count(mars.chain(), swap).await?);
    Ok(match all.saturating_sub(covered.count().try_into().unwrap_or(u64::MAX)) {
        0 => None,
        count => Some(Notice::OtherPools {
            count,
            needs_both: older::paused_pools_take_deposits(mars.chain(), swap).await?,
        }),
    })
}

/// A proposal that is left over from an earlier alarm would lift the new pauses too.
async fn unpausing_proposals(mars: &Mars) -> Result<Vec<u64>> {
    // Parsed as the DAO does, so that an ignored field like `1e999` cannot hide the message.
    let unpauses = |message: &CosmosMsg| {
        matches!(message, CosmosMsg::Wasm(WasmMsg::Execute { msg, .. })
            if from_json::<BTreeMap<String, IgnoredAny>>(msg).is_ok_and(|call| call.contains_key("unpause")))
    };
    let open = mars.governance().open().await?;
    Ok(open.iter().filter(|it| it.messages.iter().any(unpauses)).map(|it| it.proposal).collect())
}

/// Sends `action` for these switches, but not for those that would fail the whole transaction.
async fn switch_all(mut plan: Planner<'_>, action: &str, mut switches: Vec<Switch>) -> Planned<Vec<Switch>> {
    let foreign = guarded_by_others(&mut plan, &switches).await?;
    switches.retain(|switch| !foreign.contains(&switch.contract));
    let mut calls = vec![];
    for switch in switches {
        let call = message::execute(
            &plan.sender,
            plan.mars.contract(switch.contract)?,
            &switch.message(action),
            vec![],
        )?;
        calls.push((switch, call));
    }
    let kept;
    (kept, plan.messages) = without_refused(&mut plan, calls).await.into_iter().unzip();
    Ok(plan.finish(kept))
}

/// While a replacement of the guardian is incomplete, some contracts have another. A sender that guards none of them
/// may be their owner, so the chain decides.
async fn guarded_by_others(plan: &mut Planner<'_>, switches: &[Switch]) -> Result<Vec<&'static str>> {
    let contracts: BTreeSet<&str> = switches.iter().map(|switch| switch.contract).collect();
    let mut foreign = vec![];
    let addresses = contracts.iter().map(|name| plan.mars.contract(name)).collect::<Result<Vec<_>>>()?;
    let guardians = join_all(addresses.into_iter().map(|it| guardian::query(plan.mars.chain(), it))).await;
    for (&name, found) in contracts.iter().zip(guardians) {
        if found.is_ok_and(|guardian| guardian.is_none_or(|guardian| guardian.address != plan.sender)) {
            foreign.push(name);
        }
    }
    if foreign.len() == contracts.len() {
        foreign.clear();
    }
    let notices =
        foreign.iter().map(|&contract| Notice::OtherGuardian { contract, sender: plan.sender.clone() });
    plan.notices.extend(notices);
    Ok(foreign)
}

/// Removes the messages that their contracts refuse. If all are refused, the sender is at fault, so the chain decides.
async fn without_refused(plan: &mut Planner<'_>, mut calls: Vec<(Switch, Any)>) -> Vec<(Switch, Any)> {
    let chain = plan.mars.chain();
    let refusal = async |messages: Vec<Any>| match simulate_for_contract(chain, &messages).await {
        Err(Error::Rejected(refused)) if refused.is_of_a_message() => Some(refused),
        _ => None,
    };
    if calls.is_empty() || refusal(calls.iter().map(|(_, message)| message.clone()).collect()).await.is_none()
    {
        return calls;
    }
    let mut refused = vec![];
    // Most contracts refuse nothing, so one simulation for each saves many.
    for name in calls.iter().map(|(switch, _)| switch.contract).collect::<BTreeSet<_>>() {
        let own = || calls.iter().filter(|(switch, _)| switch.contract == name);
        if refusal(own().map(|(_, message)| message.clone()).collect()).await.is_some() {
            for (switch, message) in own() {
                refused.extend(refusal(vec![message.clone()]).await.map(|reason| (switch.clone(), reason)));
            }
        }
    }
    if refused.len() < calls.len() {
        for (switch, refused) in refused {
            calls.retain(|(kept, _)| (kept.contract, &kept.id) != (switch.contract, &switch.id));
            plan.notice(Notice::SwitchRefused { switch, refused });
        }
    }
    calls
}
