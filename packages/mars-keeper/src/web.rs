//! HTTP requests to the servers of a keeper file, with a time and a size limit.

use std::collections::BTreeMap;
use std::time::Duration;

use mars_client::chain::rpc::is_local;
use mars_client::io::http;
use reqwest::{Client, StatusCode, Url};
use serde_json::Value;
use tokio::time::{Instant, timeout};

use crate::environment;

const TIMEOUT: Duration = Duration::from_secs(5);
/// The backoff after a 429 without `Retry-After`, and the maximum backoff with one.
const DEFAULT_BACKOFF: Duration = Duration::from_secs(30);
const MAX_BACKOFF: Duration = Duration::from_secs(3_600);

/// Its address and headers can name variables of the environment.
#[derive(Debug)]
pub struct Request {
    pub url: String,
    pub headers: BTreeMap<String, String>,
    /// Names the server without any secret. Requests to the same service share its `Retry-After`.
    pub service: String,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WebError {
    #[error("no response within {} s", TIMEOUT.as_secs())]
    Timeout,
    #[error("HTTP status {}", .0.status)]
    Throttled(Backoff),
    #[error("HTTP status {0}; name the final address")]
    Redirected(StatusCode),
    #[error("HTTP status {0}")]
    Status(StatusCode),
    /// The request could not be sent, or its response could not be received.
    #[error("{0}")]
    Transport(String),
}

/// A server's request to be left alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backoff {
    pub status: StatusCode,
    pub until: Instant,
}

impl Backoff {
    pub fn remaining(self) -> Option<Duration> {
        self.until.checked_duration_since(Instant::now())
    }
}

/// Follows no redirects, so a server cannot send the keeper and its keys to another host.
pub struct Web {
    remote: Client,
    /// Without the system's proxy, which cannot reach servers on this machine.
    local: Client,
}

impl Web {
    pub fn new() -> reqwest::Result<Self> {
        let builder =
            || Client::builder().user_agent(http::USER_AGENT).redirect(reqwest::redirect::Policy::none());
        Ok(Self { remote: builder().build()?, local: builder().no_proxy().build()? })
    }

    /// Makes a GET request, or posts the body. Wrap it in [`in_time`].
    pub async fn send(
        &self,
        request: &Request,
        body: Option<&Value>,
        max_bytes: usize,
    ) -> Result<Vec<u8>, WebError> {
        let response = self.open(request, body).await.map_err(WebError::Transport)?;
        let status = response.status();
        if status.is_success() {
            return http::body(response, max_bytes).await.map_err(WebError::Transport);
        }
        let default = (status == StatusCode::TOO_MANY_REQUESTS).then_some(DEFAULT_BACKOFF);
        Err(match http::retry_after(response.headers()).or(default) {
            Some(wait) => {
                WebError::Throttled(Backoff { status, until: Instant::now() + wait.min(MAX_BACKOFF) })
            }
            None if status.is_redirection() => WebError::Redirected(status),
            None => WebError::Status(status),
        })
    }

    async fn open(
        &self,
        Request { url, headers, .. }: &Request,
        body: Option<&Value>,
    ) -> Result<reqwest::Response, String> {
        let url = secure_url(&environment::expand(url)?)?;
        let client = if is_local(&url) { &self.local } else { &self.remote };
        let mut request = match body {
            Some(body) => client.post(url).json(body),
            None => client.get(url),
        };
        for (name, value) in headers {
            request = request.header(name, environment::expand(value)?);
        }
        request.send().await.map_err(http::cause)
    }
}

pub async fn in_time<T>(fetch: impl Future<Output = T>) -> Result<T, WebError> {
    timeout(TIMEOUT, fetch).await.map_err(|_| WebError::Timeout)
}

/// Parses a URL, and rejects it if responses could be altered in transit.
pub fn secure_url(url: &str) -> Result<Url, String> {
    let url = Url::parse(url).map_err(|error| format!("the address is not valid: {error}"))?;
    match url.scheme() {
        "https" => Ok(url),
        "http" if is_local(&url) => Ok(url),
        _ => Err("expected https://, or http:// to this machine".into()),
    }
}
