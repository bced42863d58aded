//! HTTP helpers shared by the node and price service clients.

use std::time::{Duration, SystemTime};

use reqwest::header::{HeaderMap, RETRY_AFTER};
use reqwest::{Response, Url};

/// Some services refuse requests without a `User-Agent`.
pub const USER_AGENT: &str = concat!("marsd/", env!("CARGO_PKG_VERSION"));

/// An address for logs and errors: without user, path and query, where providers put API keys.
pub fn redact(address: &str) -> String {
    let Some(url) = Url::parse(address).ok().filter(Url::has_host) else {
        return "an invalid address".into();
    };
    let port = url.port().map(|port| format!(":{port}")).unwrap_or_default();
    let rest = if url.path().len() > 1 || url.query().is_some() { "/…" } else { "" };
    format!("{}://{}{port}{rest}", url.scheme(), url.host_str().unwrap_or_default())
}

/// Why a request failed, without its address.
pub fn cause(error: reqwest::Error) -> String {
    let error = error.without_url();
    let first = std::error::Error::source(&error);
    let causes: Vec<String> =
        std::iter::successors(first, |cause| cause.source()).map(ToString::to_string).collect();
    if causes.is_empty() { error.to_string() } else { causes.join(": ") }
}

/// How long the server asks to wait, in seconds or until a date.
pub fn retry_after(headers: &HeaderMap) -> Option<Duration> {
    let text = headers.get(RETRY_AFTER)?.to_str().ok()?.trim();
    match text.parse() {
        Ok(seconds) => Some(Duration::from_secs(seconds)),
        Err(_) => httpdate::parse_http_date(text).ok()?.duration_since(SystemTime::now()).ok(),
    }
}

/// Reads a body of at most `max` bytes.
pub async fn body(mut response: Response, max: usize) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(cause)? {
        bytes.extend_from_slice(&chunk);
        if bytes.len() > max {
            return Err(format!("the response has more than {max} bytes"));
        }
    }
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_removed_wherever_they_are_in_an_address() {
        for (address, shown) in [
            ("tcp://127.0.0.1:26657", "tcp://127.0.0.1:26657"),
            ("https://me:KEY@rpc.example.org/#KEY", "https://rpc.example.org"),
            ("https://rpc.example.org/KEY/", "https://rpc.example.org/…"),
            ("https://rpc.example.org?key=KEY", "https://rpc.example.org/…"),
            ("me:KEY@rpc.example.org", "an invalid address"),
        ] {
            assert_eq!(redact(address), shown);
        }
    }

    #[test]
    fn retry_after_is_a_number_or_a_date() {
        let of = |text: &str| retry_after(&HeaderMap::from_iter([(RETRY_AFTER, text.parse().unwrap())]));
        assert_eq!(of("7"), Some(Duration::from_secs(7)));
        let later = httpdate::fmt_http_date(SystemTime::now() + Duration::from_secs(3_600));
        assert!((3_000..=3_600).contains(&of(&later).unwrap().as_secs()));
        assert_eq!(["-1", "soon", "Sun, 06 Nov 1994 08:49:37 GMT"].map(of), [None; 3]);
    }
}
