//! Tests with cosmrs and the HTTP and websocket clients of tendermint-rpc.

use cosmrs::Any;
use cosmrs::cosmwasm::{MsgExecuteContract, MsgInstantiateContract, MsgStoreCode};
use cosmrs::proto::cosmos::auth::v1beta1::{BaseAccount, QueryAccountRequest, QueryAccountResponse};
use cosmrs::proto::cosmwasm::wasm::v1::{QuerySmartContractStateRequest, QuerySmartContractStateResponse};
use cosmrs::proto::traits::Message;
use cosmrs::tx::Msg;
use futures_util::StreamExt;
use serde_json::{Value, json};
use tendermint_rpc::event::EventData;
use tendermint_rpc::query::Query;
use tendermint_rpc::{Client, SubscriptionClient, WebSocketClient};

use crate::chain::{Account, CHAIN, Chain};

/// The contract of the embedded chain's own tests. A chain also accepts compressed code.
const PROBE: &[u8] = include_bytes!("../../../node/tests/golden/probe.wasm.gz");

/// Signs transactions, and looks up the account's number and sequence.
struct Wallet<'a, C> {
    client: &'a C,
    account: Account,
}

impl<'a, C: Client + Sync> Wallet<'a, C> {
    fn new(client: &'a C, number: u8) -> Self {
        Self { client, account: Account::numbered(number) }
    }

    async fn query<Q: Message, A: Message + Default>(&self, path: &str, request: &Q) -> A {
        let answer = self.client.abci_query(Some(path.to_owned()), request.encode_to_vec(), None, false);
        let answer = answer.await.unwrap();
        assert!(answer.code.is_ok() && answer.height.value() > 0, "{answer:?}");
        A::decode(answer.value.as_slice()).unwrap()
    }

    async fn sign(&self, msg: Any) -> Vec<u8> {
        let request = QueryAccountRequest { address: self.account.address.to_string() };
        let answer: QueryAccountResponse = self.query("/cosmos.auth.v1beta1.Query/Account", &request).await;
        let account = BaseAccount::decode(answer.account.unwrap().value.as_slice()).unwrap();
        assert_eq!(account.account_number, self.account.number);
        self.account.sign(msg, CHAIN, account.sequence)
    }

    /// Sends `msg`, and returns an attribute of its events.
    async fn commit(&self, msg: Any, event: &str, attribute: &str) -> String {
        let tx = self.sign(msg).await;
        let committed = self.client.broadcast_tx_commit(tx).await.unwrap();
        let result = committed.tx_result;
        assert!(committed.check_tx.code.is_ok() && result.code.is_ok(), "{result:?}");
        let event = result.events.iter().find(|known| known.kind == event).unwrap();
        let attribute = event.attributes.iter().find(|known| known.key_str().unwrap() == attribute).unwrap();
        attribute.value_str().unwrap().to_owned()
    }

    /// Deploys the probe contract, executes it and queries it.
    async fn deploy(&self) {
        let sender = self.account.address.clone();
        let msg = MsgStoreCode {
            sender: sender.clone(),
            wasm_byte_code: PROBE.to_vec(),
            instantiate_permission: None,
        };
        let code = self.commit(msg.to_any().unwrap(), "store_code", "code_id").await;
        let msg = MsgInstantiateContract {
            sender: sender.clone(),
            admin: Some(sender.clone()),
            code_id: code.parse().unwrap(),
            label: Some("probe".to_owned()),
            msg: br#"{"answer":{}}"#.to_vec(),
            funds: vec![],
        };
        let contract = self.commit(msg.to_any().unwrap(), "instantiate", "_contract_address").await;
        let write = json!({ "write": { "key": "YQ==", "value": "Yg==", "count": 1 } });
        let msg = MsgExecuteContract {
            sender,
            contract: contract.parse().unwrap(),
            msg: write.to_string().into_bytes(),
            funds: vec![],
        };
        assert_eq!(self.commit(msg.to_any().unwrap(), "execute", "_contract_address").await, contract);
        let walk = json!({ "walk": { "start": "YQ==", "end": "Yg==", "descending": false, "limit": 9 } });
        let request =
            QuerySmartContractStateRequest { address: contract, query_data: walk.to_string().into_bytes() };
        let path = "/cosmwasm.wasm.v1.Query/SmartContractState";
        let answer: QuerySmartContractStateResponse = self.query(path, &request).await;
        let found: Value = serde_json::from_slice(&answer.data).unwrap();
        assert_eq!(found, json!([["YQAAAAA=", "Yg=="]]));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cosmrs_works_over_http_and_websocket() {
    let chain = Chain::start();
    let http = chain.http();
    let (socket, driver) = WebSocketClient::new(chain.websocket_url().as_str()).await.unwrap();
    let driver = tokio::spawn(driver.run());
    let minter = Wallet::new(&http, 0);
    let trader = Wallet::new(&socket, 1);
    let mut events = socket
        .subscribe(
            Query::from(tendermint_rpc::query::EventType::Tx)
                .and_eq("transfer.sender", minter.account.address.as_ref()),
        )
        .await
        .unwrap();

    // Use both clients.
    minter.deploy().await;
    trader.deploy().await;
    // The subscription only covers the three transactions of the minter.
    for _ in 0..3 {
        let event = events.next().await.unwrap().unwrap();
        let EventData::Tx { tx_result } = event.data else { panic!("{event:?}") };
        assert!(tx_result.result.gas_used.is_some());
        assert_eq!(event.events.unwrap()["transfer.sender"], [minter.account.address.to_string()]);
    }

    // Find a transaction by its hash.
    let sent = http.broadcast_tx_sync(minter.sign(minter.account.send(7)).await).await.unwrap();
    assert!(sent.code.is_ok(), "{sent:?}");
    let found = socket.tx(sent.hash, true).await.unwrap();
    assert_eq!(found.tx_result.gas_wanted, 20_000_000);
    found.proof.unwrap();

    // Errors have the code and codespace.
    let stale = minter.account.sign(minter.account.send(1), CHAIN, 0);
    let refused = socket.broadcast_tx_sync(stale).await.unwrap();
    assert_eq!((refused.code.value(), refused.codespace.as_str()), (32, "sdk"), "{refused:?}");
    let broke = trader.sign(trader.account.send(10_000_000_000)).await;
    let failed = http.broadcast_tx_commit(broke).await.unwrap().tx_result;
    assert_eq!((failed.code.value(), failed.codespace.as_str()), (5, "sdk"), "{failed:?}");
    socket.close().unwrap();
    driver.await.unwrap().unwrap();
}
