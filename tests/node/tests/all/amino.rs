//! An Amino signature covers only one contract message, as on the Mars chain.

use mars_node::proto::cosmos::authz::v1beta1::MsgExec;
use mars_node::proto::cosmos::tx::v1beta1::TxRaw;
use mars_node::proto::wasm::MsgExecuteContract;
use mars_node::proto::{Any, TxBody, any};
use mars_node::tx::AMINO_JSON;
use mars_node::{Settings, address};
use prost::Message;

use crate::sender::Sender;
use crate::servers::{CHAIN, Servers};

/// What a transaction fails with once it has passed every check.
const ADMITTED: &str = "no such contract";

fn call(msg: &str) -> Any {
    let (sender, contract) = (Sender::new(CHAIN).address(), address::encode("mars", &[3; 32]));
    any(&MsgExecuteContract { sender, contract, msg: msg.into(), funds: vec![] })
}

fn through_authz(msg: &str) -> Any {
    any(&MsgExec { grantee: Sender::new(CHAIN).address(), msgs: vec![call(msg)] })
}

/// Keeps the signature.
fn with_message(tx: &[u8], message: Any) -> Vec<u8> {
    let body_bytes = TxBody { messages: vec![message], ..TxBody::default() }.encode_to_vec();
    TxRaw { body_bytes, ..TxRaw::decode(tx).unwrap() }.encode_to_vec()
}

#[tokio::test(flavor = "multi_thread")]
async fn whoever_broadcasts_cannot_change_a_contract_message() {
    let servers = Servers::open(Settings::default()).await;
    let mut sender = Sender::new(CHAIN);
    let deepest = "[".repeat(10_000) + &"]".repeat(10_000);
    for (signed, sent, reason) in [
        (
            r#"{"note":"\ufffd\n\ufffd"}"#,
            r#"{"note":"\ud83d\n\ude00"}"#,
            r"has the unpaired surrogate \ud83d",
        ),
        (r#"{"sum":"1"}"#, r#"{"sum":"9","sum":"1"}"#, r#"repeats the key "sum""#),
        (r#"{"note":"\ud83d\ude00"}"#, &deepest, "has more than 128 levels of nesting"),
    ] {
        for message in [call, through_authz] {
            let tx = sender.sign_in(AMINO_JSON, vec![message(signed)], 1_000_000);
            let (code, log) = servers.outcome(with_message(&tx, message(sent))).await;
            assert!(code == 18 && log.contains(reason), "{code} {log}");
            let (_, log) = servers.outcome(tx).await;
            assert!(log.contains(ADMITTED), "{log}");
        }
        // A direct signature covers every byte.
        let (_, log) = servers.outcome(sender.sign(vec![call(sent)])).await;
        assert!(log.contains(ADMITTED), "{log}");
    }
    servers.close().await;
}
