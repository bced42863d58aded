//! Regression tests for former differences between wasmd and this chain.

use cosmos_sdk_proto::cosmos::bank::v1beta1::SendAuthorization;
use mars_node::proto::cosmos::authz::v1beta1::{GenericAuthorization, Grant, MsgGrant};
use mars_node::proto::cosmos::bank::v1beta1::MsgSend;
use mars_node::proto::cosmos::base::v1beta1::Coin;
use mars_node::proto::cosmos::crypto::ed25519;
use mars_node::proto::cosmos::feegrant::v1beta1::{BasicAllowance, MsgGrantAllowance, PeriodicAllowance};
use mars_node::proto::cosmos::tx::v1beta1::mode_info::{Single, Sum};
use mars_node::proto::cosmos::tx::v1beta1::{AuthInfo, Fee, ModeInfo, SignDoc, SignerInfo, TxRaw};
use mars_node::proto::wasm::{MsgExecuteContract, MsgInstantiateContract};
use mars_node::proto::{Any, Timestamp, TxBody, any};
use mars_node::tx::{AMINO_JSON, PubKey, SignerData, Tx};
use mars_node::{Chain, Memory, Node, Retention, Settings, address};
use prost::Message;
use serde_json::{Value, json};

use crate::http;
use crate::sender::{DENOM, Sender};
use crate::servers::{CHAIN, Limits, Servers, genesis};

fn coin(denom: &str, amount: &str) -> Coin {
    Coin { denom: denom.to_owned(), amount: amount.to_owned() }
}

fn grant(granter: &Sender, grantee: &str, authorization: Any, seconds: Option<i64>) -> Any {
    let expiration = seconds.map(|seconds| Timestamp { seconds, nanos: 0 });
    any(&MsgGrant {
        granter: granter.address(),
        grantee: grantee.to_owned(),
        grant: Some(Grant { authorization: Some(authorization), expiration }),
    })
}

fn any_message(msg: &str) -> Any {
    any(&GenericAuthorization { msg: msg.to_owned() })
}

impl Servers {
    async fn get(&self, path: &str) -> (u16, Value) {
        self.get_at(path, None).await
    }

    async fn get_at(&self, path: &str, height: Option<&str>) -> (u16, Value) {
        let mut request = http::client().get(format!("http://{}{path}", self.rest));
        if let Some(height) = height {
            request = request.header("x-cosmos-block-height", height);
        }
        let response = request.send().await.unwrap();
        (response.status().as_u16(), response.json().await.unwrap())
    }

    /// The result of a transaction, or of its check if it was rejected.
    pub async fn outcome(&self, tx: Vec<u8>) -> (u32, String) {
        let sent = self.node.broadcast(tx).await.unwrap();
        let result = sent.included.as_ref().and_then(mars_node::Included::result).unwrap_or(&sent.check);
        (result.code, result.log.clone())
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn times_must_be_between_the_years_1_and_9999() {
    let servers = Servers::open(Settings::default()).await;
    let (mut granter, grantee) = (Sender::new(CHAIN), Sender::numbered(CHAIN, 1).address());
    let send = || any_message("/cosmos.bank.v1beta1.MsgSend");
    let last = 253_402_300_799;
    let tx = granter.sign(vec![grant(&granter, &grantee, send(), Some(last))]);
    // The amino sign document has the same time.
    let data = SignerData { chain_id: CHAIN.to_owned(), ..SignerData::default() };
    let signed = Tx::read(&tx).unwrap().sign_bytes(AMINO_JSON, &data).unwrap();
    assert!(String::from_utf8(signed).unwrap().contains(r#""expiration":"9999-12-31T23:59:59Z""#));
    servers.include(tx).await;
    let path = format!("/cosmos/authz/v1beta1/grants?granter={}&grantee={grantee}", granter.address());
    let (status, response) = servers.get(&path).await;
    assert_eq!((status, &response["grants"][0]["expiration"]), (200, &json!("9999-12-31T23:59:59Z")));

    // Milliseconds instead of seconds, and before the year 1.
    for (seconds, reason) in
        [(1_795_561_995_073, "after 10000-01-01"), (-62_135_596_801, "before 0001-01-01")]
    {
        let tx = granter.clone().sign(vec![grant(&granter, &grantee, send(), Some(seconds))]);
        let (code, log) = servers.outcome(tx).await;
        assert!(code == 2 && log.contains(reason), "{code} {log}");
    }
    let tx = granter.clone().sign(vec![grant(&granter, &grantee, send(), Some(-62_135_596_800))]);
    let (code, log) = servers.outcome(tx).await;
    assert!(code == 3 && log.contains("got 0001-01-01T00:00:00Z"), "{code} {log}");
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn allowances_match_wasmd() {
    let servers = Servers::open(Settings::default()).await;
    let (mut granter, grantee) = (Sender::new(CHAIN), Sender::numbered(CHAIN, 1).address());
    let allow = |granter: &Sender, limit: Vec<Coin>| {
        let allowance = PeriodicAllowance {
            basic: Some(BasicAllowance::default()),
            period_can_spend: limit.clone(),
            period_spend_limit: limit,
            ..PeriodicAllowance::default()
        };
        let (granter, grantee) = (granter.address(), grantee.clone());
        any(&MsgGrantAllowance { granter, grantee, allowance: Some(any(&allowance)) })
    };
    let (code, log) = servers.outcome(granter.sign(vec![allow(&granter, vec![])])).await;
    assert!(code == 10 && log.contains("spend limit must be positive"), "{code} {log}");
    servers.include(granter.sign(vec![allow(&granter, vec![coin(DENOM, "5")])])).await;
    let path = format!("/cosmos/feegrant/v1beta1/allowance/{}/{grantee}", granter.address());
    let (_, response) = servers.get(&path).await;
    let allowance = &response["allowance"]["allowance"];
    assert_eq!(
        (&allowance["period_reset"], &allowance["period"]),
        (&json!("0001-01-01T00:00:00Z"), &json!("0s"))
    );
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn spend_limits_need_not_be_sorted() {
    let servers = Servers::open(Settings::default()).await;
    let (mut granter, grantee) = (Sender::new(CHAIN), Sender::numbered(CHAIN, 1).address());
    let limit = |coins: Vec<Coin>| any(&SendAuthorization { spend_limit: coins, allow_list: vec![] });
    let unsorted = limit(vec![coin("uusdc", "5"), coin(DENOM, "5")]);
    servers.include(granter.sign(vec![grant(&granter, &grantee, unsorted, None)])).await;
    let nothing = limit(vec![coin(DENOM, "0")]);
    let (code, log) = servers.outcome(granter.sign(vec![grant(&granter, &grantee, nothing, None)])).await;
    assert!(code == 10 && log.contains("spend limit must be positive"), "{code} {log}");
    servers.close().await;
}

/// Signs a transaction with an ed25519 key.
fn sign_ed25519(key: &ed25519_consensus::SigningKey, number: u64, message: &impl prost::Name) -> Vec<u8> {
    let body_bytes = TxBody { messages: vec![any(message)], ..TxBody::default() }.encode_to_vec();
    let public = ed25519::PubKey { key: key.verification_key().to_bytes().to_vec() };
    let signer = SignerInfo {
        public_key: Some(any(&public)),
        mode_info: Some(ModeInfo { sum: Some(Sum::Single(Single { mode: 1 })) }),
        sequence: 0,
    };
    let fee = Fee { gas_limit: 200_000, ..Fee::default() };
    #[allow(deprecated)]
    let auth_info = AuthInfo { signer_infos: vec![signer], fee: Some(fee), tip: None }.encode_to_vec();
    let document = SignDoc {
        body_bytes: body_bytes.clone(),
        auth_info_bytes: auth_info.clone(),
        chain_id: CHAIN.to_owned(),
        account_number: number,
    };
    let signature = key.sign(&document.encode_to_vec()).to_bytes().to_vec();
    TxRaw { body_bytes, auth_info_bytes: auth_info, signatures: vec![signature] }.encode_to_vec()
}

#[tokio::test(flavor = "multi_thread")]
async fn accounts_can_have_ed25519_keys() {
    let key = ed25519_consensus::SigningKey::from([5; 32]);
    let account = PubKey::Ed25519(key.verification_key().to_bytes().to_vec()).address();
    let account = address::encode("mars", &account);
    let code = tempfile::tempdir().unwrap();
    let genesis = genesis().with_account(&account, "100umars");
    let chain = Chain::new(genesis, code.path(), Box::new(Memory), Retention::default()).unwrap();
    let node = Node::start(chain, Settings::default()).unwrap();
    let servers = Servers::of(node, Limits::default(), Some(code)).await;
    let to_address = Sender::new(CHAIN).address();
    let send = MsgSend { from_address: account, to_address, amount: vec![coin(DENOM, "1")] };
    servers.include(sign_ed25519(&key, 8, &send)).await;
    let (code, _) =
        servers.outcome(sign_ed25519(&ed25519_consensus::SigningKey::from([6; 32]), 8, &send)).await;
    assert_ne!(code, 0);
    servers.close().await;
}

#[test]
fn numbers_in_contract_messages_are_signed_like_in_go() {
    let execute = MsgExecuteContract {
        sender: Sender::new(CHAIN).address(),
        contract: address::encode("mars", &[3; 32]),
        msg: br#"{"b":1.0,"a":[1e3,9007199254740993,0.5]}"#.to_vec(),
        funds: vec![],
    };
    let tx = Sender::new(CHAIN).sign(vec![any(&execute)]);
    let signed = Tx::read(&tx).unwrap().sign_bytes(AMINO_JSON, &SignerData::default()).unwrap();
    let signed = String::from_utf8(signed).unwrap();
    assert!(signed.contains(r#""msg":{"a":[1000,9007199254740992,0.5],"b":1}"#), "{signed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn labels_only_have_visible_characters() {
    let servers = Servers::open(Settings::default()).await;
    let sender = Sender::new(CHAIN);
    for (label, code) in [("a\u{200b}b", 14), ("a\u{202e}b", 14), ("a\u{a0}b", 14), ("Zoë’s pool 🚀", 28)]
    {
        let instantiate = MsgInstantiateContract {
            sender: sender.address(),
            code_id: 1,
            label: label.to_owned(),
            msg: b"{}".to_vec(),
            ..MsgInstantiateContract::default()
        };
        // There is no code 1, but the label is checked first.
        let (found, log) = servers.outcome(sender.clone().sign(vec![any(&instantiate)])).await;
        assert_eq!(found, code, "{label:?}: {log}");
    }
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn features_removed_from_the_sdk_are_rejected() {
    let servers = Servers::open(Settings::default()).await;
    let (status, refused) = servers.get("/cosmos/tx/v1beta1/txs?events=tx.height=1").await;
    assert_eq!((status, &refused["message"]), (500, &json!("query cannot be empty")));
    let body = json!({ "tx_bytes": "AAAA", "mode": "BROADCAST_MODE_BLOCK" });
    let url = format!("http://{}/cosmos/tx/v1beta1/txs", servers.rest);
    let refused: Value = http::client().post(url).json(&body).send().await.unwrap().json().await.unwrap();
    assert_eq!(refused["message"], "unsupported return type unspecified; supported types: sync, async");
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_last_page_has_no_next_key() {
    let servers = Servers::open(Settings::default()).await;
    let (mut granter, grantee) = (Sender::new(CHAIN), Sender::numbered(CHAIN, 1).address());
    let other = Sender::numbered(CHAIN, 2).address();
    let grants = [
        (&grantee, "/cosmos.bank.v1beta1.MsgSend"),
        (&grantee, "/cosmos.bank.v1beta1.MsgMultiSend"),
        (&other, "/cosmos.bank.v1beta1.MsgSend"),
    ];
    for (grantee, message) in grants {
        servers.include(granter.sign(vec![grant(&granter, grantee, any_message(message), None)])).await;
    }
    for (limit, has_next) in [(1, true), (2, false), (3, false)] {
        let path = format!("/cosmos/authz/v1beta1/grants/grantee/{grantee}?pagination.limit={limit}");
        let (_, page) = servers.get(&path).await;
        assert_eq!(page["grants"].as_array().unwrap().len(), limit.min(2));
        assert_eq!(page["pagination"]["next_key"].is_string(), has_next, "{page}");
    }
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn block_queries_ignore_the_height_header() {
    let servers = Servers::open(Settings::default()).await;
    servers.node.mine(4, None).await.unwrap();
    let height = |block: &Value| block["block"]["header"]["height"].clone();
    let latest = "/cosmos/base/tendermint/v1beta1/blocks/latest";
    assert_eq!(height(&servers.get_at(latest, Some("2")).await.1), "5");
    assert_eq!(height(&servers.get_at("/cosmos/base/tendermint/v1beta1/blocks/4", Some("2")).await.1), "4");
    let (status, _) = servers.get_at(latest, Some("99")).await;
    assert_eq!(status, 500, "invalid heights are still rejected");
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_modules_have_valid_responses() {
    let servers = Servers::open(Settings::default()).await;
    let height = json!({ "revision_number": "1", "revision_height": "1" });
    let none = json!({ "next_key": null, "total": "0" });
    for (path, expected) in [
        ("/ibc/core/channel/v1/channels", json!({ "channels": [], "pagination": none, "height": height })),
        ("/ibc/core/client/v1/client_states", json!({ "client_states": [], "pagination": none })),
        ("/ibc/apps/transfer/v1/denoms", json!({ "denoms": [], "pagination": none })),
        (
            "/ibc/apps/transfer/v1/params",
            json!({ "params": { "send_enabled": true, "receive_enabled": true } }),
        ),
        ("/cosmos/group/v1/groups", json!({ "groups": [], "pagination": none })),
        ("/cosmos/nft/v1beta1/classes", json!({ "classes": [], "pagination": none })),
        ("/cosmos/circuit/v1/disable_list", json!({ "disabled_list": [] })),
        ("/cosmos/protocolpool/v1/community_pool", json!({ "pool": [] })),
    ] {
        assert_eq!(servers.get(path).await, (200, expected), "{path}");
    }
    let (status, refused) = servers.get("/ibc/core/channel/v1/channels/channel-0/ports/transfer").await;
    let text = "port-id: transfer, channel-id channel-0: channel not found";
    assert_eq!((status, &refused["message"]), (404, &json!(text)));
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn there_is_a_single_validator() {
    let servers = Servers::open(Settings::default()).await;
    let (_, page) = servers.get("/cosmos/staking/v1beta1/validators?status=BOND_STATUS_BONDED").await;
    assert_eq!(page["pagination"]["total"], "1");
    let validator = &page["validators"][0];
    let operator = validator["operator_address"].as_str().unwrap();
    assert!(operator.starts_with("marsvaloper1"), "{operator}");
    assert_eq!(
        servers.get(&format!("/cosmos/staking/v1beta1/validators/{operator}")).await.1["validator"],
        *validator
    );
    let (_, set) = servers.get("/cosmos/base/tendermint/v1beta1/validatorsets/latest").await;
    assert_eq!(validator["consensus_pubkey"]["key"], set["validators"][0]["pub_key"]["key"]);
    let (_, none) = servers.get("/cosmos/staking/v1beta1/validators?status=BOND_STATUS_UNBONDED").await;
    assert_eq!(none["validators"], json!([]));
    servers.close().await;
}

/// A contract that passes its queries on to the chain.
const QUERY_PROXY: &str = r#"(module
    (import "env" "query_chain" (func $query_chain (param i32) (result i32)))
    (memory (export "memory") 1)
    (data (i32.const 4) "\10\00\00\00\32\00\00\00\32\00\00\00")
    (data (i32.const 16) "{\"ok\":{\"messages\":[],\"attributes\":[],\"events\":[]}}")
    (global $region (mut i32) (i32.const 0))
    (func (export "interface_version_8"))
    (func (export "allocate") (param $size i32) (result i32)
        (global.set $region (i32.add (global.get $region) (i32.const 4096)))
        (i32.store (global.get $region) (i32.add (global.get $region) (i32.const 12)))
        (i32.store offset=4 (global.get $region) (local.get $size))
        (global.get $region))
    (func (export "deallocate") (param i32))
    (func (export "instantiate") (param i32 i32 i32) (result i32) i32.const 4)
    (func (export "query") (param i32) (param $msg i32) (result i32) (local $answer i32)
        (local.set $answer (call $query_chain (local.get $msg)))
        ;; Without the outer `ok`.
        (i32.store (local.get $answer) (i32.add (i32.load (local.get $answer)) (i32.const 6)))
        (i32.store offset=8 (local.get $answer) (i32.sub (i32.load offset=8 (local.get $answer)) (i32.const 7)))
        (local.get $answer)))"#;

#[tokio::test(flavor = "multi_thread")]
async fn all_modules_and_contracts_know_the_validator() {
    use base64::Engine;
    use base64::engine::general_purpose::URL_SAFE;
    let servers = Servers::open(Settings::default()).await;
    let mut sender = Sender::new(CHAIN);
    servers.include(sender.store(wat::parse_str(QUERY_PROXY).unwrap())).await;
    let contract = crate::sender::contract_of(&servers.include(sender.instantiate(1)).await.block);
    let get =
        async |module: &str, path: &str| servers.get(&format!("/cosmos/{module}/v1beta1/{path}")).await.1;
    let validator = &get("staking", "validators").await["validators"][0];
    let operator = validator["operator_address"].as_str().unwrap();

    let history = &get("staking", "historical_info/2").await["hist"];
    assert_eq!((&history["header"]["height"], &history["valset"]), (&json!("2"), &json!([validator])));

    let set = get("base/tendermint", "validatorsets/latest").await;
    let signer = set["validators"][0]["address"].as_str().unwrap();
    let signing = &get("slashing", &format!("signing_infos/{signer}")).await["val_signing_info"];
    assert_eq!(signing["address"], signer);
    assert_eq!(get("slashing", "signing_infos").await["info"], json!([signing]));

    let info = get("distribution", &format!("validators/{operator}")).await;
    let account = info["operator_address"].as_str().unwrap();
    let delegations = get("staking", &format!("validators/{operator}/delegations")).await;
    assert_eq!(delegations["delegation_responses"][0]["balance"]["amount"], validator["tokens"]);
    assert_eq!(get("staking", &format!("delegations/{account}")).await, delegations);
    let rewards = async |of: &str| get("distribution", &format!("delegators/{of}/rewards/{operator}")).await;
    assert_eq!(rewards(account).await, json!({ "rewards": [] }));
    let refusal = "codespace staking code 19: no delegation for (address, validator) tuple";
    assert_eq!(rewards(&sender.address()).await["message"], refusal);

    for query in [json!({ "all_validators": {} }), json!({ "validator": { "address": operator } })] {
        let query = URL_SAFE.encode(json!({ "staking": query }).to_string());
        let (_, answer) = servers.get(&format!("/cosmwasm/wasm/v1/contract/{contract}/smart/{query}")).await;
        assert!(answer.to_string().contains(&format!(r#""address":"{operator}""#)), "{answer}");
    }
    servers.close().await;
}

/// Splits a gRPC-Web response into the message and the trailers.
fn parts(body: &[u8]) -> (Vec<u8>, String) {
    let length = |part: &[u8]| usize::try_from(u32::from_be_bytes(part[1..5].try_into().unwrap())).unwrap();
    let (message, rest) = body.split_at(5 + length(body));
    assert_eq!((message[0], rest[0], rest.len()), (0, 0x80, 5 + length(rest)));
    (message[5..].to_vec(), String::from_utf8(rest[5..].to_vec()).unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn the_rest_server_supports_grpc_web() {
    use base64::Engine;
    use base64::engine::general_purpose::STANDARD;
    let servers = Servers::open(Settings::default()).await;
    let call = async |kind: &str, method: &str, body: Vec<u8>| {
        let url = format!("http://{}/{method}", servers.rest);
        let request = http::client().post(url).header("content-type", kind).body(body);
        let response = request.send().await.unwrap();
        assert_eq!(response.headers()["content-type"], kind);
        (response.headers().get("grpc-status").cloned(), response.bytes().await.unwrap().to_vec())
    };
    let method = "cosmos.base.tendermint.v1beta1.Service/GetSyncing";
    let (_, body) = call("application/grpc-web+proto", method, vec![0; 5]).await;
    let (message, trailers) = parts(&body);
    assert!(message.is_empty() && trailers.contains("grpc-status: 0\r\n"), "{message:?} {trailers}");
    let (_, text) = call("application/grpc-web-text", method, STANDARD.encode([0; 5]).into_bytes()).await;
    assert_eq!(parts(&STANDARD.decode(text).unwrap()).0, message);
    let (status, _) = call("application/grpc-web", "cosmos.bank.v1beta1.Query/None", vec![0; 5]).await;
    assert_eq!(status.unwrap(), "12");
    servers.close().await;
}
