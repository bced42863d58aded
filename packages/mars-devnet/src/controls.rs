//! Client for the developer controls of a node run by `marsd start`.

use std::future::Future;
use std::time::Duration;

use mars_client::chain::rpc::{METHOD_NOT_FOUND, RpcClient, RpcError};
use mars_client::io::moment;
use mars_client::{AccountId, Error, Mars};
use mars_node::dev::NodeInfo;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

/// Dumps of large chains take long.
pub const TIMEOUT: Duration = Duration::from_secs(600);

/// Prefix of the node's messages about invalid arguments.
pub const IN_PARAMS: &str = "error converting json params to arguments: ";

pub struct DevClient {
    rpc: RpcClient,
    node: String,
}

impl DevClient {
    pub fn open(mars: &Mars) -> Result<Self, Error> {
        let node = mars.chain().node().to_string();
        Ok(Self { rpc: RpcClient::new(&node, TIMEOUT)?, node })
    }

    fn failure(&self, error: RpcError) -> Error {
        let node = self.node.clone();
        let (code, kind, data) = match error {
            RpcError::Unreachable(reason) => return Error::Unreachable { node, reason },
            RpcError::Protocol(reason) => return Error::Protocol { node, reason },
            RpcError::Refused { code, message, data } => (code, message, data),
        };
        match (code, kind.as_str()) {
            (METHOD_NOT_FOUND, _) if data.is_empty() => Error::config(format!(
                "{node} does not have this developer control; only nodes run by marsd start do"
            )),
            (METHOD_NOT_FOUND, _) => Error::config(data),
            (_, "no_snapshot" | "no_account" | "no_contract" | "no_code" | "no_tx" | "not_pending") => {
                Error::NotFound(data)
            }
            (-32_603, _) => Error::Internal(data),
            _ => Error::usage(data.strip_prefix(IN_PARAMS).unwrap_or(&data)),
        }
    }

    pub async fn call(&self, method: &str, params: Value) -> Result<Value, Error> {
        self.rpc.call(method, params).await.map_err(|error| self.failure(error))
    }

    /// Like [`DevClient::call`], with a typed response besides the JSON.
    pub async fn ask<T: DeserializeOwned>(&self, method: &str, params: Value) -> Result<(T, Value), Error> {
        let answer = self.call(method, params).await?;
        let reason = |error: serde_json::Error| format!("invalid response to {method}: {error}");
        let typed = T::deserialize(&answer)
            .map_err(|error| Error::Protocol { node: self.node.clone(), reason: reason(error) })?;
        Ok((typed, answer))
    }

    /// The state of the controls, typed and as JSON.
    pub async fn info(&self) -> Result<(NodeInfo, Value), Error> {
        self.ask("dev_nodeInfo", json!({})).await
    }

    /// The time that a block would have now, in nanoseconds since 1970.
    pub async fn next_time(&self) -> Result<u64, Error> {
        let (info, _) = self.info().await?;
        moment::date(&info.next_time).map_err(|error| self.failure(RpcError::Protocol(error.to_string())))
    }

    pub async fn dump(&self) -> Result<Vec<u8>, Error> {
        self.rpc.download("dev/dump").await.map_err(|error| self.failure(error))
    }

    pub async fn load(&self, bytes: Vec<u8>) -> Result<Value, Error> {
        self.rpc.upload("dev/load", bytes).await.map_err(|error| self.failure(error))
    }
}

/// Impersonates `account` while `sending` runs.
pub async fn impersonated<T>(
    mars: &Mars,
    account: &AccountId,
    sending: impl Future<Output = mars_client::Result<T>>,
) -> Result<T, Error> {
    let node = DevClient::open(mars)?;
    let (info, _) = node.info().await?;
    let already =
        info.everyone_impersonated || info.impersonated.iter().any(|address| address == account.as_ref());
    if !already {
        node.call("dev_impersonate", json!([account.as_ref(), true])).await?;
    }
    let sent = sending.await;
    if !already {
        node.call("dev_impersonate", json!([account.as_ref(), false])).await?;
    }
    sent
}

/// The value at a JSON pointer, or `null`.
pub fn part(value: &Value, pointer: &str) -> Value {
    value.pointer(pointer).cloned().unwrap_or_default()
}

/// The value at a JSON pointer as text, empty if there is none.
pub fn text_of(value: &Value, pointer: &str) -> String {
    match part(value, pointer) {
        Value::Null => String::new(),
        Value::String(text) => text,
        other => other.to_string(),
    }
}
