use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::time::Duration;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmrs::proto::cosmos::auth::v1beta1::{BaseAccount, QueryAccountResponse};
use cosmrs::proto::cosmos::tx::v1beta1::{AuthInfo, TxBody};
use serde_json::{Value, json};

use super::*;
use crate::Kind;
use crate::chain::Validity;
use crate::vectors::{cases, field};

const SEQUENCE: u64 = 7;
const LAST_BLOCK: u64 = 1_001;

fn key(seed: u8) -> Any {
    crypto::secp256k1::SigningKey::from_slice(&[seed; 32]).unwrap().public_key().into()
}

fn validity() -> Validity {
    let (sender, public_key) = ("mars1me".into(), Some(key(1)));
    Validity { sender, public_key, sequence: SEQUENCE, signed_after: 1, last_block: Some(LAST_BLOCK) }
}

fn signed(name: &str) -> Vec<u8> {
    let memo = if name == "other" { "food" } else { "rent" }.into();
    let body = TxBody { memo, timeout_height: LAST_BLOCK + u64::from(name == "alike"), ..TxBody::default() };
    let signer = SignerInfo { public_key: Some(key(1)), sequence: SEQUENCE, mode_info: None };
    let auth_info = AuthInfo { signer_infos: vec![signer], ..AuthInfo::default() };
    Tx { body: Some(body), auth_info: Some(auth_info), signatures: vec![] }.encode_to_vec()
}

/// Height, transaction, code, and whether it paid its fee.
type Listing = (u64, String, u32, bool);

fn result((_, _, code, paid): &Listing) -> Value {
    let events = Vec::from_iter(paid.then(|| json!({"type": "tx", "attributes": []})));
    let log = if *code == 11 { "no block gas left".into() } else { format!("reason {code}") };
    json!({"code": code, "codespace": "sdk", "log": log, "gas_used": "1", "gas_wanted": "1", "events": events})
}

/// A node with the blocks of a case.
struct Node {
    case: Value,
    has_index: bool,
    broadcasts: usize,
}

impl Node {
    fn start(case: &Value, has_index: bool) -> Chain {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let chain = Chain::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
        let mut node = Self { case: case.clone(), has_index, broadcasts: 0 };
        std::thread::spawn(move || listener.incoming().for_each(|stream| node.serve(&stream.unwrap())));
        chain
    }

    fn serve(&mut self, mut stream: &TcpStream) {
        let mut reader = BufReader::new(stream);
        let head = (&mut reader).lines().map(Result::unwrap).take_while(|line| !line.is_empty());
        let length = head.filter_map(|line| line.strip_prefix("content-length: ")?.parse::<u64>().ok()).sum();
        let response = self.reply(&serde_json::from_reader(reader.take(length)).unwrap());
        stream.write_all(format!("HTTP/1.0 200 OK\r\n\r\n{response}").as_bytes()).unwrap();
    }

    fn reply(&mut self, call: &Value) -> Value {
        if let Some(batch) = call.as_array() {
            return batch.iter().map(|call| self.reply(call)).collect();
        }
        match self.respond(call["method"].as_str().unwrap(), &call["params"]) {
            Ok(result) => json!({"id": call["id"], "result": result}),
            Err(data) => json!({"id": call["id"], "error": {"code": -32_603, "message": "", "data": data}}),
        }
    }

    fn respond(&mut self, method: &str, params: &Value) -> Result<Value, &'static str> {
        let listings: Vec<Listing> = field(&self.case, "listings");
        let asked = params["height"].as_str().map_or(0, |height| height.parse().unwrap());
        let height = if asked == 0 { listings.last().map_or(2, |last| last.0) } else { asked };
        let block = listings.iter().filter(|listing| listing.0 == height);
        let bytes = |listing: &Listing| BASE64_STANDARD.encode(signed(&listing.1));
        Ok(match method {
            "broadcast_tx_sync" => {
                self.broadcasts += 1;
                let code = self.case["resent"].as_u64().filter(|_| self.broadcasts > 1).unwrap_or(0);
                json!({"code": code, "codespace": "sdk", "log": format!("reason {code}")})
            }
            "tx" if !self.has_index => return Err("transaction indexing is disabled"),
            "tx" => {
                let last = listings.iter().rfind(|listing| listing.1 == "own").ok_or("tx not found")?;
                json!({"height": last.0.to_string(), "tx": bytes(last), "tx_result": result(last)})
            }
            "block" => {
                let header = json!({"height": height.to_string(), "time": "2027-01-01T00:00:00Z"});
                json!({"block": {"header": header, "data": {"txs": Vec::from_iter(block.map(bytes))}}})
            }
            "blockchain" => return Err("Method not found"),
            "block_results" if self.case["discards_results"] == true => return Err("not persisting"),
            "block_results" => json!({"txs_results": Vec::from_iter(block.map(result))}),
            _ => {
                let is_used = listings.iter().any(|listing| listing.0 <= height && listing.3);
                json!({"response": query(params["path"].as_str().unwrap(), height, is_used)})
            }
        })
    }
}

fn query(path: &str, height: u64, is_used: bool) -> Value {
    let value = match path.rsplit('/').next().unwrap() {
        "Params" => vec![],
        "Bech32Prefix" => Bech32PrefixResponse { bech32_prefix: "mars".into() }.encode_to_vec(),
        "Account" => {
            let account = BaseAccount { sequence: SEQUENCE + u64::from(is_used), ..BaseAccount::default() };
            QueryAccountResponse { account: Any::from_msg(&account).ok() }.encode_to_vec()
        }
        _ => return json!({"code": 6, "codespace": "sdk", "log": "unknown query path: unknown request"}),
    };
    json!({"value": BASE64_STANDARD.encode(value), "height": height.to_string()})
}

fn outcome(found: Result<Included>) -> String {
    match found {
        Ok(tx) if tx.code == 0 => format!("succeeded in {}", tx.height),
        Ok(tx) => format!("failed: {}", tx.log),
        Err(Error::NotIncluded { reason, .. }) if reason.contains("expired") => "expired".into(),
        Err(Error::NotIncluded { .. }) => "replaced".into(),
        Err(Error::Lookalike { .. }) => "lookalike".into(),
        Err(error) if error.kind() == Kind::TimedOut => "unknown".into(),
        Err(error) => error.to_string(),
    }
}

fn assert_unknown(error: &Error, refusal: &str) {
    let text = error.to_string();
    assert_eq!(error.kind(), Kind::TimedOut, "{text}");
    assert!(text.contains(refusal) && text.ends_with("until block 1001"), "{text}");
}

#[tokio::test]
async fn a_sender_learns_the_outcome_at_the_first_look() {
    for case in cases("retries", "listings") {
        for validity in [Some(validity()), None] {
            let chain = Node::start(&case, true);
            let txhash = chain.deliver(signed("own"), validity, None).await.unwrap();
            assert_eq!(case["outcome"], outcome(chain.wait(&txhash, Duration::ZERO).await), "{case}");
        }
    }
}

#[tokio::test]
async fn a_dropped_transaction_stays_unknown_and_only_an_impatient_client_stops_waiting() {
    let wait = async |chain: Chain, seconds| {
        let txhash = chain.deliver(signed("own"), Some(validity()), None).await.unwrap();
        let start = std::time::Instant::now();
        let error = chain.wait(&txhash, Duration::from_secs(seconds)).await.unwrap_err();
        assert_unknown(&error, "a node has refused a copy of it (reason 5)");
        start.elapsed().as_secs()
    };
    let node = || Node::start(&json!({"listings": [], "resent": 5}), true);
    let (patient, impatient) = tokio::join!(wait(node(), 6), wait(node().impatient(), 60));
    assert!(patient >= 6 && impatient < 60, "{patient} s and {impatient} s");
}

#[tokio::test]
async fn a_lookup_finds_the_listing_that_paid() {
    for case in cases("retries", "listings") {
        for has_index in [true, case["discards_results"] == true] {
            let found = Node::start(&case, has_index).tx(&tx::hash(&signed("own"))).await;
            let found = found.transpose().map_or("missing".into(), outcome);
            assert_eq!(*case.get("lookup").unwrap_or(&case["outcome"]), found, "{case}");
        }
    }
}

#[tokio::test]
async fn an_unknown_outcome_names_the_refusal() {
    let chain = Node::start(&json!({"listings": [[2, "own", 32, false]]}), true);
    let (txhash, refusal) =
        (tx::hash(&signed("own")), "block 2 refused a copy of it without a fee (reason 32)");
    assert_unknown(&chain.wait(&txhash, Duration::ZERO).await.unwrap_err(), refusal);
    assert_unknown(&chain.tx(&txhash).await.unwrap_err(), refusal);
}

#[tokio::test]
async fn a_node_that_cannot_simulate_is_told_its_setting() {
    let chain = Node::start(&json!({"listings": [[2, "own", 0, true]]}), true);
    let error = chain.simulate(signed("own")).await.unwrap_err();
    assert!(error.kind() == Kind::Rejected && error.to_string().contains("grpc.enable"), "{error}");
}

#[test]
fn a_multisig_has_the_address_that_cosmjs_gives_it() {
    let value = LegacyAminoPubKey { threshold: 2, public_keys: vec![key(1), key(2)] }.encode_to_vec();
    let address = address(&Any { type_url: MULTISIG.into(), value }, "mars").unwrap();
    assert_eq!(address.as_ref(), "mars1khjs35k9kyaefzcw74kknc6tc96qkru0rr06vc");
}

#[test]
fn an_unordered_transaction_claims_no_sequence() {
    let mut raw = TxRaw::decode(signed("own").as_slice()).unwrap();
    assert!(claims(&raw.encode_to_vec(), Some(&key(1)), SEQUENCE));
    raw.body_bytes.extend(Ordering { unordered: true }.encode_to_vec());
    assert!(!claims(&raw.encode_to_vec(), Some(&key(1)), SEQUENCE));
}
