//! Fills in the proposal templates for drops that exist.

use std::collections::BTreeSet;
use std::path::Path;

use cosmwasm_std::Uint128;
use mars_client::network::amount::decimal_text;
use mars_client::network::names::MEMBERSHIP;
use mars_client::proposal::{Action, Proposal};
use mars_client::protocol::decode::Form;
use mars_client::protocol::drop_list::DropList;
use mars_format::figures::{count, decimal, length};
use mars_types::membership::{Cw20HookMsg, DropResponse, Price};
use serde_json::json;

use super::tx::drop_of;
use crate::context::Context;
use crate::contracts::gov::template::in_units;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

/// How long a reward can be claimed, counted from the draft.
const CLAIM_SECONDS: u64 = 180 * 86_400;
/// Of both USDM and XMS.
const DECIMALS: u32 = 6;

/// Sets the allowlists in `files`, which are separated by commas.
pub async fn lists(context: &Context, template: &str, files: &str) -> Outcome {
    let network = context.network_file()?;
    let chain_id = context.chain_id().unwrap_or(&network.chain_id);
    let contract = context.contract(MEMBERSHIP)?;
    let (mut summary, mut messages, mut seen) = (vec![], vec![], BTreeSet::new());
    for file in files.split(',').map(str::trim) {
        let list = DropList::load(Path::new(file))?;
        if list.chain_id != chain_id || list.contract != *contract {
            return Err(Failure::usage(format!(
                "{file} was built for {:?} on {:?}, not for {contract} on {chain_id}",
                list.contract, list.chain_id
            )));
        }
        let DropResponse { drop, details, .. } = drop_of(context, list.drop).await?;
        if !seen.insert(drop) {
            return Err(Failure::usage(format!(
                "{file} is a second list for drop {drop}, which can have one"
            )));
        }
        let tokens: u64 = list.limits.values().copied().map(u64::from).sum();
        summary.push(format!(
            "- Drop {drop}, {:?}: {} for {}, from a supply of {}",
            details.name,
            count(tokens, "token"),
            count(length(list.limits.len()), "account"),
            decimal(details.supply.into(), 0)
        ));
        let msg = json!({"update_drop": {"drop": drop, "list": {"root": list.root, "start": 0}}});
        messages.push(Action::Execute { contract: MEMBERSHIP.into(), msg, funds: None });
    }
    filled(template, &summary, messages)
}

/// Rewards the drops in `ids`, which are separated by commas, with 1 XMS for each USDM of their price. Funds the
/// whole supply, so that mints during the vote cannot dilute the reward.
pub async fn rewards(context: &Context, template: &str, ids: &str) -> Outcome {
    let parse = |id: &str| {
        id.trim().parse::<u32>().map_err(|_| {
            Failure::usage(format!("{id:?} is not the id of a drop; marsd query membership drops lists them"))
        })
    };
    let ids = ids.split(',').map(parse).collect::<Result<BTreeSet<_>, _>>()?;
    let until = context.now().await?.saturating_add(CLAIM_SECONDS);
    let (mut summary, mut messages, mut total) = (vec![], vec![], Uint128::zero());
    for drop in ids {
        let DropResponse { details, reward, .. } = drop_of(context, drop).await?;
        let name = format!("{drop}, {:?}", details.name);
        let Some(Price::Usdm(each)) = details.price else {
            return Err(Failure::usage(format!(
                "drop {name}, has no price in USDM; to choose its reward, edit the template without ids"
            )));
        };
        let amount = each.saturating_mul(details.supply.into());
        total = total.saturating_add(amount);
        summary.push(format!(
            "- Drop {name}: {} XMS each for up to {}{}",
            decimal(each, DECIMALS),
            count(details.supply.into(), "token"),
            if reward.is_some() { ", on top of an earlier reward" } else { "" }
        ));
        let hook = json!(Cw20HookMsg::Reward { drop, each, until });
        messages.push(Action::Send {
            to: MEMBERSHIP.into(),
            amount: format!("{}XMS", decimal_text(amount, DECIMALS)),
            msg: Some(in_units(context, MEMBERSHIP, Form::Hook, &hook)?),
        });
    }
    summary.push(format!(
        "\nAt most {} XMS in total. This reward exceeds a token's price if XMS is worth more than 1 USDM.",
        decimal(total, DECIMALS)
    ));
    filled(template, &summary, messages)
}

/// The template with these messages, and with their summary below its description.
fn filled(template: &str, summary: &[String], messages: Vec<Action>) -> Outcome {
    let Proposal { title, description, .. } = toml::from_str(template).map_err(Failure::internal)?;
    let description = format!("{description}\n\n{}", summary.join("\n"));
    Ok(Output::plain(Proposal { title, description, messages }.to_toml()?))
}
