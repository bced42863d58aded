//! The cw721 messages and queries that marketplaces use.

use cosmwasm_std::{from_json, to_json_binary};
use cw20::Expiration;
use mars_sandbox::refused;
use mars_types::membership::{
    ExecuteMsg, NumTokensResponse, OperatorsResponse, OwnerOfResponse, QueryMsg, TokensResponse,
};
use mars_types::{InvariantsResponse, RefusalCode};

use super::world::{code, World, NOW};

fn owner(world: &World, token_id: &str) -> OwnerOfResponse {
    world.query(&QueryMsg::OwnerOf { token_id: token_id.into(), include_expired: None })
}

#[test]
fn an_approval_allows_one_transfer_of_one_token() {
    let mut world = World::new();
    let [token, other] = [0; 2].map(|_| world.mint("ada", 1).unwrap());
    let market = world.account("market").into_string();
    assert_eq!(code(world.transfer("market", "bo", &token)), RefusalCode::Unauthorized);
    let approve = |expires| ExecuteMsg::Approve { spender: market.clone(), token_id: token.clone(), expires };
    let past = Some(Expiration::AtTime(cosmwasm_std::Timestamp::from_seconds(NOW)));
    assert_eq!(code(world.execute("ada", &approve(past))), RefusalCode::InvalidInput);
    assert_eq!(code(world.execute("market", &approve(None))), RefusalCode::Unauthorized);
    world.execute("ada", &approve(None)).unwrap();
    assert_eq!(owner(&world, &token).approvals[0].spender, market);
    assert_eq!(code(world.transfer("market", "bo", &other)), RefusalCode::Unauthorized);
    world.transfer("market", "bo", &token).unwrap();
    assert_eq!(
        (owner(&world, &token).owner, owner(&world, &token).approvals.len()),
        (world.account("bo").into_string(), 0)
    );
    assert_eq!(code(world.transfer("market", "ada", &token)), RefusalCode::Unauthorized);
}

#[test]
fn approvals_expire_and_are_capped() {
    let mut world = World::new();
    let token = world.mint("ada", 1).unwrap();
    let approve = |world: &World, who: &str, expires| ExecuteMsg::Approve {
        spender: world.account(who).into_string(),
        token_id: token.clone(),
        expires,
    };
    let soon = Some(Expiration::AtTime(cosmwasm_std::Timestamp::from_seconds(NOW + 10)));
    for number in 0..10 {
        let msg = approve(&world, &format!("market{number}"), soon);
        world.execute("ada", &msg).unwrap();
    }
    let more = approve(&world, "market", None);
    refused(world.execute("ada", &more), RefusalCode::TooMany, 11, 10);
    world.chain.set_time(NOW + 10);
    assert_eq!(code(world.transfer("market0", "bo", &token)), RefusalCode::Unauthorized);
    world.execute("ada", &more).unwrap();
    let spender = world.account("market").into_string();
    world.execute("ada", &ExecuteMsg::Revoke { spender, token_id: token.clone() }).unwrap();
    assert_eq!(code(world.transfer("market", "bo", &token)), RefusalCode::Unauthorized);
}

#[test]
fn an_operator_can_transfer_any_of_the_owners_tokens() {
    let mut world = World::new();
    let tokens = [0; 3].map(|_| world.mint("ada", 1).unwrap());
    let operator = world.account("market").into_string();
    world.execute("ada", &ExecuteMsg::ApproveAll { operator: operator.clone(), expires: None }).unwrap();
    let response: OperatorsResponse = world.query(&QueryMsg::AllOperators {
        owner: world.account("ada").into_string(),
        include_expired: None,
        start_after: None,
        limit: None,
    });
    assert_eq!(response.operators[0].spender, operator);
    world.transfer("market", "bo", &tokens[0]).unwrap();
    world.execute("ada", &ExecuteMsg::RevokeAll { operator }).unwrap();
    assert_eq!(code(world.transfer("market", "bo", &tokens[1])), RefusalCode::Unauthorized);
    let of = |who: &str, start_after: Option<&str>| {
        let (owner, start_after) = (world.account(who).into_string(), start_after.map(Into::into));
        world.query::<TokensResponse>(&QueryMsg::Tokens { owner, start_after, limit: None }).tokens
    };
    assert_eq!((of("ada", None), of("bo", None)), (tokens[1..].to_vec(), tokens[..1].to_vec()));
    assert_eq!(of("ada", Some(&tokens[1])), tokens[2..]);
    assert_eq!(world.query::<NumTokensResponse>(&QueryMsg::NumTokens {}).count, 3);
    assert_eq!(code(world.transfer("bo", "ada", "01")), RefusalCode::NotFound);
    world.assert_invariants();
}

/// Wallets send the JSON that the cw721 0.18 crate produces.
#[test]
fn messages_match_the_cw721_format() {
    for text in [
        r#"{"transfer_nft":{"recipient":"a","token_id":"1"}}"#,
        r#"{"send_nft":{"contract":"a","token_id":"1","msg":"e30="}}"#,
        r#"{"approve":{"spender":"a","token_id":"1","expires":null}}"#,
        r#"{"approve_all":{"operator":"a","expires":{"never":{}}}}"#,
        r#"{"revoke":{"spender":"a","token_id":"1"}}"#,
        r#"{"revoke_all":{"operator":"a"}}"#,
        r#"{"burn":{"token_id":"1"}}"#,
    ] {
        let msg: ExecuteMsg = from_json(text).unwrap();
        assert_eq!(to_json_binary(&msg).unwrap().as_slice(), text.as_bytes());
    }
    for text in
        [r#"{"all_nft_info":{"token_id":"1"}}"#, r#"{"tokens":{"owner":"a"}}"#, r#"{"num_tokens":{}}"#]
    {
        from_json::<QueryMsg>(text).unwrap();
    }
}

/// Pagination keeps the query within a node's limits.
#[test]
fn the_invariants_query_is_paginated() {
    let mut world = World::new();
    let ids = ["ada", "bo", "ada"].map(|owner| world.mint(owner, 1).unwrap());
    let count = |start_after: Option<&String>, limit| {
        let start_after = start_after.cloned();
        let response: InvariantsResponse = world.query(&QueryMsg::Invariants { start_after, limit });
        assert!(response.hold, "{response:?}");
        let invariant = &response.invariants[0];
        assert_eq!(invariant.name, "tokens_of_drop_1_are_counted");
        [&invariant.left, &invariant.relation, &invariant.right].map(String::clone)
    };
    assert_eq!(count(None, None), ["3", "=", "3"]);
    assert_eq!(count(None, Some(2)), ["2", "<=", "3"]);
    assert_eq!(count(Some(&ids[1]), None), ["1", "<=", "3"]);
}
