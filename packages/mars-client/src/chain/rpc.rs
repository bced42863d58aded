//! Client for a node's JSON-RPC over HTTP, as served by CometBFT.

use std::net::IpAddr;
use std::time::Duration;

use rand::Rng;
use reqwest::{Client, RequestBuilder, StatusCode, Url};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::io::http;
use crate::{Error, Result};

/// JSON-RPC's error code for unknown methods.
pub const METHOD_NOT_FOUND: i64 = -32_601;
/// Error codes with which providers throttle inside a response.
const RATE_LIMITED: [i64; 2] = [-32_005, 429];
/// Enough for the largest block of CometBFT.
const MAX_RESPONSE_BYTES: usize = 160 << 20;

/// A client for a node's RPC that sends each request once. Clones share its connections.
#[derive(Debug, Clone)]
pub struct RpcClient {
    http: Client,
    url: Url,
    timeout: Duration,
}

/// A node in this process, which answers calls without listening on a port.
pub trait Responder: std::fmt::Debug + Send + Sync {
    /// The `result` of a JSON-RPC call.
    fn respond(&self, method: &str, params: &Value) -> Result<Value, RpcError>;
}

/// Errors of RPC calls.
#[derive(Debug, Clone, thiserror::Error)]
pub enum RpcError {
    /// The node is unreachable or did not respond in time.
    #[error("{0}")]
    Unreachable(String),
    /// The response is not from a node's RPC.
    #[error("{0}")]
    Protocol(String),
    /// The node returned an error.
    #[error("{message}: {data}")]
    Refused { code: i64, message: String, data: String },
}

/// A request that got no response from the node itself.
#[derive(Debug, Clone)]
pub(crate) struct Fault {
    pub kind: FaultKind,
    pub error: RpcError,
    pub retry_after: Option<Duration>,
    /// The percentage of a full backoff to wait. It is random, so that clients do not return in step, and the same for
    /// the calls of a batch, so that they do.
    pub jitter: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FaultKind {
    /// There was no connection, so nothing was sent.
    Offline,
    /// The server takes no requests for now.
    Throttled,
    /// The server does not take this request.
    Denied,
    /// The request or its response was lost on the way.
    Lost,
    /// The response cannot be read.
    Garbled,
}

impl Fault {
    pub fn new(kind: FaultKind, error: RpcError) -> Self {
        Self { kind, error, retry_after: None, jitter: rand::thread_rng().gen_range(50..=100) }
    }
}

impl RpcClient {
    /// Creates a client for the RPC at `node` (`http://…`, `https://…` or `tcp://…`) without connecting.
    ///
    /// # Errors
    /// `Usage` if `node` is not such an address.
    pub fn new(node: &str, timeout: Duration) -> Result<Self> {
        Self::sharing(node, timeout, std::iter::empty())
    }

    /// Like [`RpcClient::new`], but reuses the certificates that one of `others` has loaded.
    pub(crate) fn sharing<'a>(
        node: &str,
        timeout: Duration,
        mut others: impl Iterator<Item = &'a Self>,
    ) -> Result<Self> {
        let wrong = |reason: &dyn std::fmt::Display| {
            Error::Usage(format!(
                "node address {node:?} is not valid; expected one like http://127.0.0.1:26657: {reason}"
            ))
        };
        let address =
            node.strip_prefix("tcp://").map_or_else(|| node.into(), |rest| format!("http://{rest}"));
        let url: Url = address.parse().map_err(|e| wrong(&e))?;
        if !matches!(url.scheme(), "http" | "https") || !url.has_host() {
            return Err(wrong(&"there is no http:// or https://"));
        }
        let route = |url: &Url| (url.scheme() == "https", is_local(url));
        if let Some(other) = others.find(|other| route(&other.url) == route(&url)) {
            return Ok(Self { http: other.http.clone(), url, timeout });
        }
        let (secure, local) = route(&url);
        // Loading the system's certificates takes longer than a query.
        let http =
            Client::builder().user_agent(http::USER_AGENT).timeout(timeout).tls_built_in_root_certs(secure);
        // A proxy cannot reach servers on this machine.
        let http = if local { http.no_proxy() } else { http };
        Ok(Self { http: http.build().map_err(|e| Error::Internal(e.to_string()))?, url, timeout })
    }

    /// Calls a method with named or listed parameters.
    pub async fn call<T: DeserializeOwned>(&self, method: &str, params: Value) -> Result<T, RpcError> {
        let result = self.attempt(method, &params, self.timeout).await.map_err(|fault| fault.error)??;
        read_result(method, &result)
    }

    /// Like [`RpcClient::call`], but tells faults on the way from the node's response, which is the inner result.
    pub(crate) async fn attempt(&self, method: &str, params: &Value, timeout: Duration) -> Attempt {
        let reply = self.post(&request(1, method, params), timeout).await?;
        reply.judge(parse_response(reply.status, &reply.bytes))
    }

    /// Sends several calls in one request. None if the server does not take such a batch.
    pub(crate) async fn attempt_batch(
        &self,
        calls: &[(&str, &Value)],
        timeout: Duration,
    ) -> Option<Vec<Attempt>> {
        let requests = calls.iter().enumerate().map(|(id, (method, params))| request(id, method, params));
        let attempts = self.post(&requests.collect(), timeout).await.and_then(|it| it.split(calls.len()));
        attempts.unwrap_or_else(|fault| Some(vec![Err(fault); calls.len()]))
    }

    async fn post(&self, body: &Value, timeout: Duration) -> Result<Reply, Fault> {
        let request = self.http.post(self.url.clone()).header("content-type", "application/json");
        let response = request.timeout(timeout).body(body.to_string()).send().await.map_err(|error| {
            Fault::new(
                if error.is_connect() { FaultKind::Offline } else { FaultKind::Lost },
                unreachable(error),
            )
        })?;
        let (status, retry_after) = (response.status(), http::retry_after(response.headers()));
        let bytes = http::body(response, MAX_RESPONSE_BYTES).await;
        let bytes = bytes.map_err(|reason| Fault::new(FaultKind::Lost, RpcError::Unreachable(reason)))?;
        Ok(Reply { status, retry_after, bytes })
    }

    /// Downloads a file from a path next to the RPC.
    pub async fn download(&self, path: &str) -> Result<Vec<u8>, RpcError> {
        let (status, bytes) = exchange(self.http.get(self.url_of(path)?)).await?;
        if status.is_success() {
            return Ok(bytes);
        }
        match parse_response(status, &bytes) {
            Err(refused @ RpcError::Refused { .. }) => Err(refused),
            _ if status == StatusCode::NOT_FOUND => Err(RpcError::Refused {
                code: METHOD_NOT_FOUND,
                message: "Not Found".into(),
                data: String::new(),
            }),
            _ => Err(unexpected(status)),
        }
    }

    /// Uploads a file to a path next to the RPC, and returns the node's result.
    pub async fn upload(&self, path: &str, bytes: Vec<u8>) -> Result<Value, RpcError> {
        let (status, bytes) = exchange(self.http.post(self.url_of(path)?).body(bytes)).await?;
        parse_response(status, &bytes)
    }

    fn url_of(&self, path: &str) -> Result<Url, RpcError> {
        let url = format!("{}/{path}", self.url.as_str().trim_end_matches('/'));
        url.parse().map_err(|error| RpcError::Protocol(format!("{url}: {error}")))
    }
}

/// The inner result is the node's response.
pub(crate) type Attempt = Result<Result<Value, RpcError>, Fault>;

/// What came back over HTTP.
struct Reply {
    status: StatusCode,
    retry_after: Option<Duration>,
    bytes: Vec<u8>,
}

impl Reply {
    fn judge(&self, response: Result<Value, RpcError>) -> Attempt {
        let Err(error) = response else { return Ok(response) };
        match fault_kind(self.status, &error) {
            Some(kind) => Err(Fault { retry_after: self.retry_after, ..Fault::new(kind, error) }),
            None => Ok(Err(error)),
        }
    }

    /// The responses to the calls of a batch, which can come in any order. None if the batch was refused.
    fn split(&self, calls: usize) -> Result<Option<Vec<Attempt>>, Fault> {
        let responses = serde_json::from_slice::<Vec<Value>>(&self.bytes).ok();
        let Some(mut responses) = responses.filter(|_| self.status.is_success()) else {
            return match self.judge(parse_response(self.status, &self.bytes)) {
                Err(fault) if matches!(fault.kind, FaultKind::Throttled | FaultKind::Lost) => Err(fault),
                _ => Ok(None),
            };
        };
        // A gateway can refuse a batch by giving each of its calls the same error.
        let first = responses.first().and_then(|it| it.get("error")).filter(|error| error.is_object());
        if first.is_some() && responses.iter().all(|it| it.get("error") == first) {
            return Ok(None);
        }
        let attempts = (0..calls).map(|id| {
            let response = responses.iter_mut().find(|it| it.get("id").is_some_and(|its| *its == id))?;
            Some(self.judge(result_of(self.status, response.take())))
        });
        Ok(attempts.collect())
    }
}

fn request(id: usize, method: &str, params: &Value) -> Value {
    json!({ "jsonrpc": "2.0", "id": id, "method": method, "params": params })
}

pub(crate) fn read_result<T: DeserializeOwned>(method: &str, result: &Value) -> Result<T, RpcError> {
    T::deserialize(result)
        .map_err(|error| RpcError::Protocol(format!("invalid response to {method}: {error}")))
}

async fn exchange(request: RequestBuilder) -> Result<(StatusCode, Vec<u8>), RpcError> {
    let response = request.send().await.map_err(unreachable)?;
    let status = response.status();
    let bytes = response.bytes().await.map_err(unreachable)?;
    Ok((status, bytes.into()))
}

/// Extracts the result from a response. Errors have an HTTP error status too, but their content is more
/// useful.
fn parse_response(status: StatusCode, bytes: &[u8]) -> Result<Value, RpcError> {
    match serde_json::from_slice(bytes) {
        Ok(response) => result_of(status, response),
        Err(_) if !status.is_success() => Err(unexpected(status)),
        Err(error) => Err(RpcError::Protocol(format!("the response is not JSON: {error}"))),
    }
}

fn result_of(status: StatusCode, mut response: Value) -> Result<Value, RpcError> {
    if let Some(error) = response.get("error").filter(|error| error.is_object()) {
        let text = |name: &str| match error.get(name) {
            Some(Value::String(text)) => text.clone(),
            None | Some(Value::Null) => String::new(),
            Some(other) => other.to_string(),
        };
        let code = error.get("code").and_then(Value::as_i64).unwrap_or_default();
        return Err(RpcError::Refused { code, message: text("message"), data: text("data") });
    }
    let result = response.get_mut("result").map(Value::take);
    result.ok_or_else(|| match status.as_u16() {
        401 | 403 | 429 | 502.. => unexpected(status),
        _ => {
            RpcError::Protocol("the response has neither a result nor an error; is this the RPC port?".into())
        }
    })
}

fn unexpected(status: StatusCode) -> RpcError {
    RpcError::Protocol(crate::error::http_status(status))
}

fn unreachable(error: reqwest::Error) -> RpcError {
    RpcError::Unreachable(http::cause(error))
}

/// None if the error is the node's own response.
fn fault_kind(status: StatusCode, error: &RpcError) -> Option<FaultKind> {
    match (status.as_u16(), error) {
        (429, _) => Some(FaultKind::Throttled),
        (408 | 499 | 502.., _) => Some(FaultKind::Lost),
        (401 | 403, _) => Some(FaultKind::Denied),
        (_, RpcError::Refused { code, .. }) if RATE_LIMITED.contains(code) => Some(FaultKind::Throttled),
        (_, RpcError::Refused { .. }) => None,
        (500, _) => Some(FaultKind::Lost),
        (400.., _) => Some(FaultKind::Denied),
        _ => Some(FaultKind::Garbled),
    }
}

pub fn is_local(url: &Url) -> bool {
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    host == "localhost" || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_addresses_of_cosmos_tools() {
        let url = |node: &str| RpcClient::new(node, Duration::from_secs(1)).map(|rpc| rpc.url.to_string());
        assert_eq!(url("tcp://127.0.0.1:26657").unwrap(), "http://127.0.0.1:26657/");
        assert_eq!(url("https://rpc.example.org/mars").unwrap(), "https://rpc.example.org/mars");
        for wrong in ["", "not a url", "127.0.0.1:26657", "ftp://127.0.0.1"] {
            assert!(matches!(url(wrong), Err(Error::Usage(_))), "{wrong}");
        }
    }

    #[test]
    fn only_loopback_addresses_are_local() {
        for (node, local) in [
            ("http://127.0.0.1:26657", true),
            ("http://localhost:26657", true),
            ("http://[::1]:26657", true),
            ("http://10.0.0.1:26657", false),
            ("https://localhost.example.org", false),
        ] {
            assert_eq!(is_local(&node.parse().unwrap()), local, "{node}");
        }
    }

    #[test]
    fn errors_of_gateways_are_told_from_those_of_the_node() {
        use FaultKind::*;
        let own = r#"{"error": {"code": -32603, "message": "Internal error"}}"#;
        for (status, body, kind) in [
            (200, own, None),
            (500, own, None),
            (504, own, Some(Lost)),
            (500, r#"{"error": "upstream"}"#, Some(Lost)),
            (429, own, Some(Throttled)),
            (200, r#"{"error": {"code": -32005}}"#, Some(Throttled)),
            (413, "<html>", Some(Denied)),
            (200, r#"{"result": {"co"#, Some(Garbled)),
        ] {
            let status = StatusCode::from_u16(status).unwrap();
            let error = parse_response(status, body.as_bytes()).unwrap_err();
            assert_eq!(fault_kind(status, &error), kind, "{status} {body}");
        }
    }

    #[test]
    fn errors_are_parsed_regardless_of_the_status() {
        let of = |status, body: &str| {
            parse_response(StatusCode::from_u16(status).unwrap(), body.as_bytes()).map_err(|e| e.to_string())
        };
        assert_eq!(of(200, r#"{"result": {"height": "7"}}"#), Ok(json!({"height": "7"})));
        let refused = r#"{"error": {"code": -32603, "message": "Internal error", "data": "no such tx"}}"#;
        assert_eq!(of(500, refused), Err("Internal error: no such tx".into()));
        assert_eq!(of(502, "<html>"), Err("HTTP status 502 Bad Gateway".into()));
        assert!(of(200, "<html>").unwrap_err().starts_with("the response is not JSON"));
        assert_eq!(
            of(200, "{}"),
            Err("the response has neither a result nor an error; is this the RPC port?".into())
        );
    }
}
