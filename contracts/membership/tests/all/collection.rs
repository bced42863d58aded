//! Collection queries of cw721 0.19 and later and of sg721, sent as raw JSON.

use cosmwasm_std::{from_json, to_json_string};
use mars_types::membership::{
    AllInfoResponse, CollectionAttribute, CollectionConfigResponse, CollectionInfoAndExtensionResponse,
    CollectionInfoResponse, OperatorsResponse, QueryMsg, TokensResponse,
};
use serde::de::DeserializeOwned;

use super::world::{World, NOW};

fn query_by_name<T: DeserializeOwned>(world: &World, name: &str) -> T {
    world.query(&from_json(format!(r#"{{"{name}":{{}}}}"#)).unwrap())
}

#[test]
fn collection_info_matches_the_cw721_and_sg721_formats() {
    let world = World::new();
    let info: CollectionInfoAndExtensionResponse = query_by_name(&world, "get_collection_info_and_extension");
    let (description, image) = (&info.extension.description, &info.extension.image);
    assert!(image.starts_with("data:image/svg+xml;base64,"));
    let fields = format!(
        r#""description":"{description}","image":"{image}","external_link":null,"explicit_content":null,"start_trading_time":null,"royalty_info":null"#
    );
    assert_eq!(
        to_json_string(&info).unwrap(),
        format!(
            r#"{{"name":"Mars Membership","symbol":"MARS","extension":{{{fields}}},"updated_at":"{NOW}000000000"}}"#
        )
    );
    let sg721: CollectionInfoResponse = query_by_name(&world, "collection_info");
    let owner = world.account("owner");
    assert_eq!(to_json_string(&sg721).unwrap(), format!(r#"{{"creator":"{owner}",{fields}}}"#));

    let attributes: Vec<CollectionAttribute> = query_by_name(&world, "get_collection_extension_attributes");
    assert_eq!(attributes.len(), 6);
    for CollectionAttribute { key, value } in attributes {
        assert!(fields.contains(&format!(r#""{key}":{}"#, String::from_utf8_lossy(&value))), "{key}");
    }
}

#[test]
fn collection_config_reports_the_owner_and_contract_info() {
    let mut world = World::new();
    world.mint("ada", 1).unwrap();
    let config: CollectionConfigResponse = query_by_name(&world, "get_config");
    assert_eq!(config.creator_ownership.owner, Some(world.account("owner")));
    assert_eq!(config.creator_ownership, query_by_name(&world, "get_creator_ownership"));
    assert_eq!(config.minter_ownership, query_by_name(&world, "get_minter_ownership"));
    assert_eq!(query_by_name::<Option<String>>(&world, "get_withdraw_address"), None);

    let all: AllInfoResponse = query_by_name(&world, "get_all_info");
    assert_eq!((all.num_tokens, all.collection_info), (1, config.collection_info));
    let on_chain = world.chain.app.wrap().query_wasm_contract_info(&world.contract).unwrap();
    assert_eq!(to_json_string(&all.contract_info).unwrap(), to_json_string(&on_chain).unwrap());
}

#[test]
fn an_empty_start_after_selects_the_first_page() {
    let mut world = World::new();
    let token = world.mint("ada", 1).unwrap();
    let (owner, empty) = (|| world.account("ada").into_string(), || Some(String::new()));
    for query in [
        QueryMsg::Tokens { owner: owner(), start_after: empty(), limit: None },
        QueryMsg::AllTokens { start_after: empty(), limit: None },
    ] {
        assert_eq!(world.query::<TokensResponse>(&query).tokens, [token.as_str()]);
    }
    let query =
        QueryMsg::AllOperators { owner: owner(), include_expired: None, start_after: empty(), limit: None };
    assert!(world.query::<OperatorsResponse>(&query).operators.is_empty());
}
