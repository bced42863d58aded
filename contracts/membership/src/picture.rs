//! Token metadata and images, generated on chain at query time.

use cosmwasm_std::{to_json_binary, Binary, Deps, Env};
use mars_types::membership::{Drop, Metadata, NftInfoResponse, Trait};

use crate::error::ContractError;
use crate::state::{Token, ART};
use crate::{drops, reward};

pub fn info(deps: Deps, env: &Env, token: &Token) -> Result<NftInfoResponse, ContractError> {
    let art = ART.load(deps.storage, token.drop)?;
    let details = Drop { art, ..drops::load(deps.storage, token.drop)? };
    let extension = metadata(&details, token, reward::waiting(deps.storage, env, token)? > 0);
    let token_uri = Some(data_uri("application/json", &to_json_binary(&extension)?));
    Ok(NftInfoResponse { token_uri, extension })
}

/// Builds a token's metadata. Only numbers are substituted into the SVG, so no escaping is needed.
fn metadata(details: &Drop, token: &Token, has_reward: bool) -> Metadata {
    let image = details
        .art
        .replace("{number}", &token.number.to_string())
        .replace("{level}", &token.level.to_string());
    let entry = |name: &str, value: String| Trait { trait_type: name.into(), value };
    let mut attributes =
        vec![entry("class", details.class.to_string()), entry("level", token.level.to_string())];
    if token.worn {
        // Show buyers that the token cannot currently be transferred.
        attributes.push(entry("worn", "yes".into()));
    }
    if has_reward {
        attributes.push(entry("reward", "waiting".into()));
    }
    Metadata {
        name: format!("{} #{}", details.name, token.number),
        description: details.text.clone(),
        image: svg_uri(&image),
        attributes,
    }
}

pub fn svg_uri(svg: &str) -> String {
    data_uri("image/svg+xml", &Binary::from(svg.as_bytes()))
}

fn data_uri(mime_type: &str, data: &Binary) -> String {
    format!("data:{mime_type};base64,{}", data.to_base64())
}
