//! Templates of proposal files.

use clap::ValueEnum;
use mars_client::Error;
use mars_client::proposal::{TEMPLATES, current_params};
use mars_types::AssetUnchecked;
use mars_types::collector::{QueryMsg, RoutesResponse};
use serde_json::json;

use super::args::Kind;
use crate::context::names::COLLECTOR;
use crate::context::{Context, ask};
use crate::contracts::bridge::show::client;
use crate::cosmos::ibc::origin::direct_origin;
use crate::describe::parameters::Parameter;
use crate::describe::values::leaves;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

/// Prints a template. The one for parameters can be filled with the current parameters of a contract, the one for
/// a foreign asset with a coin of another chain, and the one for fees with the asset to pay.
pub async fn template(context: &Context, kind: Kind, about: Option<String>) -> Outcome {
    match (kind, about) {
        (_, None) => blank(kind),
        (Kind::Params, Some(contract)) => with_params(context, &contract).await,
        (Kind::ForeignAsset, Some(denom)) => with_coin(context, &denom).await,
        (Kind::Fees, Some(asset)) => paid_in(context, &asset).await,
        _ => Err(Failure::usage(
            "an argument is only allowed for the templates params, foreign-asset and fees, like: template params treasury",
        )),
    }
}

async fn with_coin(context: &Context, denom: &str) -> Outcome {
    let chain = context.chain()?;
    let (found, origin) = direct_origin(&chain, denom).await?;
    let now = chain.status().await?.block_time;
    let template = blank(Kind::ForeignAsset)?;
    let text = template.text().replace(&format!("ibc/{}", "0".repeat(64)), denom);
    Ok(Output::plain(format!("# {}, over {}\n{text}", found.base, client(&origin, now))))
}

async fn paid_in(context: &Context, name: &str) -> Outcome {
    let asset = context.asset_id(name)?;
    let RoutesResponse { routes } = ask(context, &context.chain()?, COLLECTOR, &QueryMsg::Routes {}).await?;
    if routes.into_iter().all(|route| AssetUnchecked::from(route.asset) != asset) {
        return Err(Failure::usage(format!(
            "the collector has no route from {name} to XMS, so stakers would get nothing"
        )));
    }
    let asset = toml::Value::try_from(asset).map_err(Failure::internal)?;
    Ok(Output::plain(blank(Kind::Fees)?.text().replace(r#"{ native = "uusdc" }"#, &asset.to_string())))
}

fn blank(kind: Kind) -> Outcome {
    let name = kind.to_possible_value().map(|value| value.get_name().to_string()).unwrap_or_default();
    let text = TEMPLATES.iter().find(|(of, _)| *of == name).map(|(_, text)| text);
    text.map(Output::plain).ok_or_else(|| Error::Internal(format!("no template {name:?}")).into())
}

async fn with_params(context: &Context, contract: &str) -> Outcome {
    let params = &current_params(&context.chain()?, &context.network()?.contract(contract)?.address).await?;
    let mut text = format!(
        "# Edit the parameters that should change. Only values that differ from the baseline are proposed.\n\
         # Current parameters of {contract}:\n"
    );
    for (name, value) in leaves(context, contract, params) {
        let comment = match Parameter::find(contract, &format!("params.{name}")) {
            Some(parameter) => parameter.explain(&name, Some(value.as_str())),
            None => format!("{name}: {value}"),
        };
        text.extend(comment.lines().map(|line| format!("#   {line}\n")));
    }
    let proposal = json!({
        "title": format!("Change the parameters of {contract}"),
        "description": "Explain your proposal here.",
        "messages": [{"patch_params": {"contract": contract, "baseline": params.to_string(), "params": params}}],
    });
    let proposal = toml::to_string(&proposal).map_err(|error| Error::Internal(error.to_string()))?;
    Ok(Output::plain(format!("{text}\n{proposal}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_has_a_template() {
        for kind in Kind::value_variants() {
            assert!(blank(*kind).is_ok(), "{kind:?}");
        }
        assert_eq!(Kind::value_variants().len(), TEMPLATES.len());
    }
}
