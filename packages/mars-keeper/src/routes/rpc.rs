//! JSON-RPC to a node of the other chain.

use mars_client::interchain::hyperlane::address;
use mars_client::io::http;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::error::{RequestError, RouteError};
use crate::environment;
use crate::web::{Request, Web, in_time, secure_url};

/// Room for more dispatches than fit in a block.
const MAX_BYTES: usize = 4 << 20;

pub struct Node {
    web: Web,
    request: Request,
}

impl Node {
    /// Fails with what is wrong with the URL.
    pub fn new(url: &str, web: Web) -> Result<Self, String> {
        let service = http::redact(secure_url(&environment::expand(url)?)?.as_str());
        Ok(Self { web, request: Request { url: url.into(), headers: [].into(), service } })
    }

    /// Never backs off: a guard that waits out a rate limit is blind meanwhile.
    pub async fn ask<T: DeserializeOwned>(
        &self,
        method: &'static str,
        params: Value,
    ) -> Result<T, RouteError> {
        let body = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        let response =
            async { result(&in_time(self.web.send(&self.request, Some(&body), MAX_BYTES)).await??) };
        response.await.map_err(|cause| self.failed(method, cause))
    }

    pub fn failed(&self, method: &'static str, cause: RequestError) -> RouteError {
        RouteError::Request { method, node: self.request.service.clone(), cause }
    }

    pub fn lacks(&self, what: &'static str, at: &[u8]) -> RouteError {
        RouteError::Missing { node: self.request.service.clone(), what, address: address::show(at) }
    }

    pub fn require_domain(&self, found: u128, expected: u32) -> Result<(), RouteError> {
        if found == u128::from(expected) {
            return Ok(());
        }
        Err(RouteError::WrongDomain { node: self.request.service.clone(), found, expected })
    }
}

fn result<T: DeserializeOwned>(response: &[u8]) -> Result<T, RequestError> {
    #[derive(Deserialize)]
    struct Response<T> {
        result: Option<T>,
        error: Option<Failure>,
    }
    #[derive(Deserialize)]
    struct Failure {
        code: i64,
    }
    match serde_json::from_slice(response).map_err(|_| RequestError::Malformed)? {
        Response { error: Some(Failure { code }), .. } => Err(RequestError::Rpc(code)),
        Response { result, .. } => result.ok_or(RequestError::NoResult),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_do_not_quote_the_node() {
        for (response, expected) in [
            (r#"{"error":{"code":-32005,"message":"bad key SECRET"}}"#, "JSON-RPC error -32005"),
            (r#"{"result":null}"#, "the response has no result"),
            (r#"{"result":"SECRET"}"#, "the response is malformed"),
            ("<html>SECRET", "the response is malformed"),
        ] {
            assert_eq!(result::<u64>(response.as_bytes()).unwrap_err().to_string(), expected);
        }
    }
}
