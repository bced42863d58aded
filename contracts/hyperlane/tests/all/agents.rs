//! The JSON that Hyperlane's agents send and expect.

use cosmwasm_std::{to_hex, HexBinary};
use mars_testing::hyperlane::{keccak, Validator, ETHEREUM, VALIDATORS};
use mars_testing::Actor::{Minter, Stranger};
use mars_testing::{attribute, event, refused, Mars};
use mars_types::hyperlane::{ExecuteMsg, Word};
use mars_types::Refusal;
use mars_types::RefusalCode::{Duplicate, InvalidInput, TooMany};
use serde_json::{json, Value};

use crate::{opened, used_for, ONE};

fn ask(mars: &Mars, query: Value) -> Value {
    mars.app.wrap().query_wasm_smart(&mars.hyperlane, &query).unwrap()
}

/// Hashes the whole tree, level by level.
fn root(mut nodes: Vec<Word>) -> Word {
    let mut empty = [0; 32];
    for _ in 0..32 {
        nodes = nodes.chunks(2).map(|pair| keccak(&[&pair[0], pair.get(1).unwrap_or(&empty)])).collect();
        empty = keccak(&[&empty, &empty]);
    }
    nodes[0]
}

#[test]
fn responses_have_the_names_of_hyperlane() {
    let mars = used_for(2);
    let burn = mars.burn_remotely(ETHEREUM, 0, Stranger, ONE);
    let message = to_hex(&burn.message);
    let verify = |signers| json!({"ism": {"verify": {"metadata": to_hex(burn.metadata(signers)), "message": message}}});
    for (query, response) in [
        (json!({"mailbox": {"nonce": {}}}), json!({"nonce": 2})),
        (json!({"mailbox": {"message_delivered": {"id": burn.id()}}}), json!({"delivered": false})),
        (json!({"mailbox": {"default_ism": {}}}), json!({"default_ism": mars.hyperlane})),
        (json!({"mailbox": {"recipient_ism": {"recipient_addr": "any"}}}), json!({"ism": mars.hyperlane})),
        (json!({"merkle_hook": {"count": {}}}), json!({"count": 2})),
        (json!({"ism": {"module_type": {}}}), json!({"type": "message_id_multisig"})),
        (
            json!({"ism": {"verify_info": {"message": message}}}),
            json!({"threshold": 3, "validators": VALIDATORS.map(Validator::address)}),
        ),
        (verify(&VALIDATORS[..3]), json!({"verified": true})),
        (verify(&VALIDATORS[..2]), json!({"verified": false})),
        (
            json!({"token_default": {"token_type": {}}}),
            json!({"type": {"native": {"fungible": {"denom": "uusdm"}}}}),
        ),
    ] {
        assert_eq!(ask(&mars, query), response);
    }
}

#[test]
fn each_checkpoint_has_the_root_of_all_messages_so_far() {
    let (mut mars, mut leaves) = (opened(), vec![]);
    for index in 0..35 {
        let response = mars.send_to_remote(Minter, ETHEREUM, ONE).unwrap();
        let id = attribute(event(&response, "mailbox_dispatch_id"), "message_id");
        leaves.push(HexBinary::from_hex(id).unwrap().to_array().unwrap());
        let checkpoint = ask(&mars, json!({"merkle_hook": {"check_point": {}}}));
        assert_eq!(checkpoint, json!({"root": to_hex(root(leaves.clone())), "count": index}));
    }
    let tree = ask(&mars, json!({"merkle_hook": {"tree": {}}}));
    let branch = tree["branch"].as_array().unwrap();
    assert_eq!((&tree["count"], branch.len()), (&json!(35), 32));
    assert_eq!(branch[..2], [leaves[34], keccak(&[&leaves[32], &leaves[33]])].map(to_hex));
}

#[test]
fn a_validator_announces_up_to_sixteen_distinct_locations() {
    let (mut mars, [first, second, ..]) = (opened(), VALIDATORS);
    let mut announce = |location: &str| mars.tell_hyperlane(Stranger, &mars.announcement(first, location));
    refused(announce(&"x".repeat(257)), InvalidInput, 257, "1 to 256");
    let locations: Vec<_> = (0..16).map(|number| format!("s3://bucket-{number}/us-east-1")).collect();
    for location in &locations {
        announce(location).unwrap();
    }
    refused(announce(&locations[0]), Duplicate, first.address(), "once");
    refused(announce("s3://another/us-east-1"), TooMany, 17, 16);
    assert_eq!(
        ask(
            &mars,
            json!({"get_announce_storage_locations": {"validators": [second.address(), first.address()]}})
        ),
        json!({"storage_locations": [[second.address(), []], [first.address(), locations]]})
    );
}

#[test]
fn nobody_announces_for_another_validator() {
    let (mut mars, [first, second, ..]) = (opened(), VALIDATORS);
    let mut announcement = mars.announcement(first, "s3://bucket/us-east-1");
    if let ExecuteMsg::Announce { validator, .. } = &mut announcement {
        *validator = second.address();
    }
    refused(mars.tell_hyperlane(Stranger, &announcement), InvalidInput, first.address(), second.address());
}

#[test]
fn one_query_returns_the_locations_of_at_most_twenty_validators() {
    let mars = opened();
    let locations = |count| {
        let query = json!({"get_announce_storage_locations": {"validators": vec![to_hex([1; 20]); count]}});
        let answer = mars.app.wrap().query_wasm_smart::<Value>(&mars.hyperlane, &query);
        answer.map_err(|error| Refusal::find(&error.to_string()).unwrap())
    };
    locations(20).unwrap();
    refused(locations(21), TooMany, 21, 20);
}
