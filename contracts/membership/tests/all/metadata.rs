//! Token metadata.

use mars_types::membership::{Class, Drop, NftInfoResponse, QueryMsg};
use sha2::{Digest, Sha256};

use super::world::{free, World, ART};

fn info(world: &World, token_id: &str) -> NftInfoResponse {
    world.query(&QueryMsg::NftInfo { token_id: token_id.into() })
}

#[test]
fn a_token_uri() {
    let mut world = World::new();
    let captains: Vec<String> = (0..7).map(|_| world.mint("ada", 2).unwrap()).collect();
    let response = info(&world, &captains[6]);
    assert_eq!(response.extension.name, "Captain #7");
    let uri = response.token_uri.unwrap();
    let hash = cosmwasm_std::HexBinary::from(Sha256::digest(&uri).as_slice()).to_hex();
    assert_eq!(
        (uri.len(), hash.as_str()),
        (469, "d5bfb421ef8048f0c8f792558e045c8e0e0a907a441debbba423e5aac8b5236c")
    );
}

#[test]
fn artwork_placeholders_are_filled_in() {
    let mut world = World::new();
    let art = ART.replace("</svg>", "<text>{number} of level {level}</text></svg>");
    world.create(Drop { art, ..free(Class::Item) }).unwrap();
    world.mint("ada", 4).unwrap();
    let token = world.mint("ada", 4).unwrap();
    let image = info(&world, &token).extension.image;
    let svg =
        cosmwasm_std::Binary::from_base64(image.strip_prefix("data:image/svg+xml;base64,").unwrap()).unwrap();
    assert!(String::from_utf8(svg.to_vec()).unwrap().contains("<text>2 of level 1</text>"));
}

#[test]
fn a_trait_shows_that_a_token_is_worn() {
    let mut world = World::new();
    let token = world.mint("ada", 2).unwrap();
    let worn = |world: &World| {
        info(world, &token).extension.attributes.iter().any(|entry| entry.trait_type == "worn")
    };
    world.wear("ada", &token).unwrap();
    assert!(worn(&world));
    world.take_off("ada", &token).unwrap();
    assert!(!worn(&world));
}
