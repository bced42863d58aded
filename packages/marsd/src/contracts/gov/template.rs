//! Templates of proposal files.

use clap::ValueEnum;
use mars_client::Error;
use mars_client::chain::together;
use mars_client::network::names::{DAO, TREASURY};
use mars_client::proposal::{Action, Proposal, TEMPLATES, Units, current_params};
use mars_client::protocol::decode::Form;
use mars_client::protocol::{guardian, older};
use mars_inspect::describe::parameters::Parameter;
use mars_inspect::describe::settings::at;
use mars_inspect::describe::values::leaves;
use mars_inspect::oracle::reports::sources;
use mars_types::AssetUnchecked;
use mars_types::collector::RoutesResponse;
use serde_json::{Value, json};

use super::args::{FundsArgs, Kind, SaleArgs};
use super::propose::names;
use super::{payroll, sale};
use crate::context::Context;
use crate::contracts::{hyperlane, membership};
use crate::cosmos::ibc::origin::direct_origin;
use crate::cosmos::ibc::show::client;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::payroll::PayrollArgs;

/// Prints a template. The one for parameters can be filled with the current parameters of a contract, the one for
/// a foreign asset with a coin of another chain, the one for fees with the asset to pay, and the one for the
/// guardian with its successor.
pub async fn template(context: &Context, kind: Kind, about: Option<String>, funds: &FundsArgs) -> Outcome {
    let sells = matches!(kind, Kind::SellXms) || funds.sell_xms;
    if !matches!(kind, Kind::Payroll) && (funds.sell_xms || funds.payroll != PayrollArgs::default()) {
        return Err(Failure::usage(
            "--sell-xms and the options of a table are only for the template payroll",
        ));
    }
    if !sells && funds.sale != SaleArgs::default() {
        return Err(Failure::usage(
            "--slippage and --max-loss are only for the template sell-xms, or with --sell-xms",
        ));
    }
    match (kind, about) {
        (Kind::Payroll, Some(file)) => payroll::template(context, file.as_ref(), funds).await,
        (Kind::Payroll, None) => Err(Failure::usage(
            "name the table of addresses and amounts, like: template payroll june.csv --total 30000USDM",
        )),
        (Kind::SellXms, Some(minimum)) => sale::template(context, &minimum, &funds.sale).await,
        (Kind::SellXms, None) => {
            Err(Failure::usage("name the least that the sale must bring, like: template sell-xms 30000USDM"))
        }
        // Without a network, the template has the contracts that fit into any DAO's proposal.
        (Kind::Guardian, None) => for_guarded_contracts(context).await.or_else(|_| blank(kind)),
        (Kind::HyperlaneRoute, chain) => {
            hyperlane::template::route(context, blank(kind)?.text(), chain.as_deref()).await
        }
        (_, None) => blank(kind),
        (Kind::Params, Some(contract)) => with_params(context, &contract).await,
        (Kind::ForeignAsset, Some(denom)) => with_coin(context, &denom).await,
        (Kind::Guardian, Some(successor)) => with_guardian(context, &context.address(&successor)?).await,
        (Kind::Fees, Some(asset)) => paid_in(context, &asset).await,
        (Kind::Stage2, Some(asset)) => with_backing(context, &asset).await,
        (Kind::DropList, Some(files)) => {
            membership::template::lists(context, blank(kind)?.text(), &files).await
        }
        (Kind::DropReward, Some(ids)) => {
            membership::template::rewards(context, blank(kind)?.text(), &ids).await
        }
        (Kind::DelegatorVote, Some(id)) => {
            let id: u64 =
                id.parse().map_err(|_| Failure::usage(format!("{id:?} is not the id of a proposal")))?;
            Ok(Output::plain(blank(kind)?.text().replace("proposal = 1", &format!("proposal = {id}"))))
        }
        (Kind::Hyperlane, Some(domain)) => {
            hyperlane::template::creation(context, blank(kind)?.text(), &domain).await
        }
        _ => Err(Failure::usage(
            "an argument is only allowed for the templates params, payroll, sell-xms, guardian, stage-2, foreign-asset, fees, drop-list, drop-reward, delegator-vote, hyperlane and hyperlane-route, like: template params treasury",
        )),
    }
}

/// A message with its numbers in units.
pub fn in_units(context: &Context, contract: &str, form: Form, message: &Value) -> Result<Value, Failure> {
    Ok(Units::new(&names(context), context.assets()).written(contract, form, message)?)
}

async fn with_coin(context: &Context, denom: &str) -> Outcome {
    let (found, origin) = direct_origin(context.chain(), denom).await?;
    let now = context.chain().status().await?.block_time;
    let template = blank(Kind::ForeignAsset)?;
    let text = template.text().replace(&format!("ibc/{}", "0".repeat(64)), denom);
    Ok(Output::plain(format!("# {}, over {}\n{text}", found.base, client(&origin, now))))
}

async fn paid_in(context: &Context, name: &str) -> Outcome {
    let asset = context.asset_id(name)?;
    let RoutesResponse { routes } = context.collector().routes().await?;
    if routes.into_iter().all(|route| AssetUnchecked::from(route.asset) != asset) {
        return Err(Failure::usage(format!(
            "the collector has no route from {name} to XMS, so stakers would get nothing"
        )));
    }
    let asset = toml::Value::try_from(asset).map_err(Failure::internal)?;
    Ok(Output::plain(blank(Kind::Fees)?.text().replace(r#"{ native = "uusdc" }"#, &asset.to_string())))
}

/// Gives the feeders of the added asset to the one coin whose price is fixed.
async fn with_backing(context: &Context, name: &str) -> Outcome {
    let added = context.asset_id(name)?;
    let sources = sources(context).await?.sources;
    let fixed: Vec<_> = sources.iter().filter(|entry| entry.source.is_fixed()).collect();
    let [coin] = fixed.as_slice() else {
        return Err(Failure::usage(format!(
            "this network is not in stage 1: {} assets have a fixed price, instead of one",
            fixed.len()
        )));
    };
    let (feeders, _) = sources
        .iter()
        .find(|entry| AssetUnchecked::from(entry.asset.clone()) == added)
        .and_then(|entry| entry.source.feeders())
        .ok_or_else(|| Failure::usage(format!("{name} has no feeders; name an asset that does, like BTC")))?;
    let mut text = blank(Kind::Stage2)?.text().to_string();
    let update = json!({"update_asset": {"asset": added, "cap": "15000000"}});
    let update = in_units(context, TREASURY, Form::Execute, &update)?;
    for (example, value) in [
        (r#""0.15BTC""#, at(&update, "update_asset.cap").clone()),
        (r#"{ native = "sats" }"#, json!(added)),
        (r#"{ native = "uusdc" }"#, json!(coin.asset)),
        (r#"["${feeder1}", "${feeder2}", "${feeder3}", "${feeder4}", "${feeder5}"]"#, json!(feeders)),
    ] {
        text = text.replace(example, &toml::Value::try_from(value).map_err(Failure::internal)?.to_string());
    }
    Ok(Output::plain(text))
}

/// The guardian's template, with its first message repeated for this network's contracts.
async fn for_guarded_contracts(context: &Context) -> Outcome {
    const START: &str = "\n[[messages]]\n";
    let (template, network) = (blank(Kind::Guardian)?, context.network_file()?);
    let mut parts = template.text().split(START);
    let (head, message) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    let guarded = guardian::contracts().filter(|name| network.contract(name).is_ok()).map(|name| (name, ()));
    let (next, note) = next_replacements(context, guarded.collect()).await?;
    let messages = next.iter().map(|(name, ())| format!("{START}{}", message.replace(DAO, name)));
    Ok(Output::plain(format!("{note}{head}{}", messages.collect::<String>())))
}

/// Leaves out the contracts that have this guardian already, so a second run covers those that did not fit.
async fn with_guardian(context: &Context, address: &str) -> Outcome {
    let (network, now) = (context.network_file()?, context.now().await?);
    let deployed = guardian::contracts().filter_map(|name| Some((name, network.contract(name).ok()?)));
    let deployed = Vec::from_iter(deployed);
    let guardians = deployed.iter().map(|(_, contract)| guardian::query(context.chain(), &contract.address));
    let mut sunsets = vec![];
    for (old, (name, _)) in together(guardians).await?.into_iter().zip(deployed) {
        sunsets.extend(
            old.filter(|old| old.address != address && now < old.sunset).map(|old| (name, old.sunset)),
        );
    }
    let (next, note) = next_replacements(context, sunsets).await?;
    let mut messages = vec![];
    for (name, sunset) in next {
        let msg = json!({"set_guardian": {"guardian": {"address": address, "sunset": sunset}}});
        let msg = in_units(context, name, Form::Execute, &msg)?;
        messages.push(Action::Execute { contract: name.into(), msg, funds: None });
    }
    if messages.is_empty() {
        return Err(Failure::usage(format!("no contract has an active guardian other than {address}")));
    }
    let text = format!("# Add no other kind of message, or the old guardian can veto the proposal.\n{note}");
    let (title, description) = ("Replace the guardian".into(), "Explain your proposal here.".into());
    Ok(Output::plain(format!("{text}\n{}", Proposal { title, description, messages }.to_toml()?)))
}

/// Those of these contracts whose guardian one proposal can replace beyond a veto, and a comment on any that do not
/// fit.
async fn next_replacements<T>(
    context: &Context,
    contracts: Vec<(&'static str, T)>,
) -> Result<(Vec<(&'static str, T)>, String), Failure> {
    let dao = context.contract(DAO)?;
    let max = older::max_messages(context.chain(), dao).await?;
    let (mut next, mut rest) = (vec![], vec![]);
    let beyond_veto = contracts.iter().map(|(name, _)| async move {
        guardian::is_replaced_beyond_veto(context.chain(), dao, context.contract(name)?).await
    });
    for (is_beyond_veto, (name, detail)) in together(beyond_veto).await?.into_iter().zip(contracts) {
        if !is_beyond_veto {
            context.warn(format!(
                "{name} is left out: until the MarsDAO registers it, including it would allow a veto"
            ));
        } else if next.len() < max {
            next.push((name, detail));
        } else {
            rest.push(name);
        }
    }
    let note = match rest.as_slice() {
        [] => String::new(),
        rest => format!(
            "# Once it has been executed, run marsd tx gov template guardian ADDRESS for {}.\n",
            rest.join(", ")
        ),
    };
    Ok((next, note))
}

pub fn blank(kind: Kind) -> Outcome {
    let name = kind.to_possible_value().map(|value| value.get_name().to_string()).unwrap_or_default();
    let text = TEMPLATES.iter().find(|(of, _)| *of == name).map(|(_, text)| text);
    text.map(Output::plain).ok_or_else(|| Error::Internal(format!("no template {name:?}")).into())
}

async fn with_params(context: &Context, contract: &str) -> Outcome {
    let mut params = current_params(context.chain(), context.contract(contract)?).await?;
    let describe = |name: &str| Parameter::find(contract, &format!("params.{name}"));
    if let Some(fields) = params.as_object_mut() {
        fields.retain(|name, _| !describe(name).is_some_and(Parameter::is_unused));
    }
    let params = &params;
    let mut text = format!(
        "# Edit the parameters that should change. Only values that differ from the baseline are proposed.\n\
         # Current parameters of {contract}:\n"
    );
    for (name, value) in leaves(context, contract, params) {
        let comment = match describe(&name) {
            Some(parameter) => parameter.explain(&name, Some(value.as_str())),
            None => format!("{name}: {value}"),
        };
        text.extend(comment.lines().map(|line| format!("#   {line}\n")));
    }
    let written = in_units(context, contract, Form::Params, params)?;
    let proposal = json!({
        "title": format!("Change the parameters of {contract}"),
        "description": "Explain your proposal here.",
        "messages": [{"patch_params": {"contract": contract, "baseline": params.to_string(), "params": written}}],
    });
    let proposal = toml::to_string(&proposal).map_err(|error| Error::Internal(error.to_string()))?;
    Ok(Output::plain(format!("{text}\n{proposal}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_has_a_template() {
        // These are made from a table and from today's price.
        let has_blank = |kind: &&Kind| !matches!(kind, Kind::Payroll | Kind::SellXms);
        let kinds = || Kind::value_variants().iter().filter(has_blank);
        for kind in kinds() {
            assert!(blank(*kind).is_ok(), "{kind:?}");
        }
        assert_eq!(kinds().count(), TEMPLATES.len());
    }
}
