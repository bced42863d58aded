//! A protocol for tests, whose contracts answer as the test says. The contract NAME is at `mars1NAME`.

use std::sync::Arc;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmrs::proto::cosmwasm::wasm::v1::{
    ContractInfo, QueryContractInfoRequest, QueryContractInfoResponse, QuerySmartContractStateRequest,
    QuerySmartContractStateResponse,
};
use mars_types::Contract;
use prost::Message;
use serde_json::{Value, json};

use crate::Mars;
use crate::chain::Chain;
use crate::chain::rpc::{Responder, RpcError};
use crate::network::{Asset, Network};

/// Takes a contract's address and the name of a query. The query `exists` stands for that of the contract's info.
type Answer = dyn Fn(&str, &str) -> Option<Value> + Send + Sync;

struct Node(Box<Answer>);

impl std::fmt::Debug for Node {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Node")
    }
}

impl Responder for Node {
    fn respond(&self, _: &str, params: &Value) -> Result<Value, RpcError> {
        let request = hex::decode(params["data"].as_str().unwrap()).unwrap();
        let found = match params["path"].as_str().unwrap().rsplit('/').next().unwrap() {
            "SmartContractState" => {
                let QuerySmartContractStateRequest { address, query_data } =
                    Message::decode(&request[..]).unwrap();
                let query: Value = serde_json::from_slice(&query_data).unwrap();
                let data = self.0(&address, crate::tx::message::name_of(&query).unwrap());
                let data = data.ok_or("query wasm contract failed").map(|data| data.to_string().into());
                data.map(|data| QuerySmartContractStateResponse { data }.encode_to_vec())
            }
            "ContractInfo" => {
                let QueryContractInfoRequest { address } = Message::decode(&request[..]).unwrap();
                let contract_info = self.0(&address, "exists").map(|_| ContractInfo::default());
                Ok(QueryContractInfoResponse { address, contract_info }.encode_to_vec())
            }
            _ => Ok(vec![]),
        };
        let (code, log, value) = found.map_or_else(|log| (9, log, vec![]), |value| (0, "", value));
        let value = BASE64_STANDARD.encode(value);
        Ok(
            json!({"response": {"code": code, "codespace": "wasm", "log": log, "value": value, "height": "1"}}),
        )
    }
}

pub fn network() -> Network {
    let names =
        Contract::ALL.map(|contract| contract.info().key).into_iter().chain(["bond", "delegator-name"]);
    let contracts: Value = names
        .map(|name| (name, json!({"address": format!("mars1{name}"), "code_id": 1, "checksum": ""})))
        .collect();
    let assets = [
        Asset::native("uusdc", "USDC", 6),
        Asset::native("sats", "BTC", 8),
        Asset::cw20("mars1usdm", "USDM", 6),
    ];
    let network = json!({"chain_id": "test", "bech32_prefix": "mars", "assets": assets, "mars": {"contracts": contracts}});
    serde_json::from_value(network).unwrap()
}

pub fn mars(answer: impl Fn(&str, &str) -> Option<Value> + Send + Sync + 'static) -> Mars {
    Mars::new(Chain::in_process("memory://mock", Arc::new(Node(Box::new(answer)))), network())
}
