//! The origins of web pages, as browsers write them in the header `Origin`.

use std::fmt;
use std::net::{Ipv4Addr, Ipv6Addr};
use std::str::FromStr;

const EXTENSION_SCHEMES: [&str; 3] = ["chrome-extension", "moz-extension", "safari-web-extension"];

/// A host in lower case, and its port if one is given.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Authority {
    pub host: String,
    port: Option<u16>,
}

impl Authority {
    pub fn parse(text: &str) -> Option<Self> {
        let (host, port) = match text.rsplit_once(':') {
            Some((host, port)) if !text.ends_with(']') => (host, Some(port.parse().ok()?)),
            _ => (text, None),
        };
        let is_name = !host.is_empty()
            && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte));
        (is_name || ipv6(host).is_some()).then(|| Self { host: host.to_ascii_lowercase(), port })
    }

    /// Leaves out `0.0.0.0` and `[::ffff:127.0.0.1]`. They reach this machine too, but browsers do not mark
    /// cross-site requests to them.
    pub fn is_loopback(&self) -> bool {
        self.host == "localhost"
            || self.host.ends_with(".localhost")
            || self.host.parse::<Ipv4Addr>().is_ok_and(|address| address.is_loopback())
            || ipv6(&self.host).is_some_and(|address| address.is_loopback())
    }
}

fn ipv6(host: &str) -> Option<Ipv6Addr> {
    host.strip_prefix('[')?.strip_suffix(']')?.parse().ok()
}

/// The scheme, host and port of a web page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin {
    scheme: String,
    pub(super) authority: Authority,
}

impl Origin {
    pub(super) fn is_extension(&self) -> bool {
        EXTENSION_SCHEMES.contains(&self.scheme.as_str())
    }
}

impl FromStr for Origin {
    type Err = InvalidOrigin;

    fn from_str(text: &str) -> Result<Self, InvalidOrigin> {
        let invalid = || InvalidOrigin(text.to_owned());
        let (scheme, rest) =
            text.split_once("://").filter(|(scheme, _)| !scheme.is_empty()).ok_or_else(invalid)?;
        let scheme = scheme.to_ascii_lowercase();
        let mut authority = Authority::parse(rest.strip_suffix('/').unwrap_or(rest)).ok_or_else(invalid)?;
        // Browsers leave out the default port.
        authority.port.take_if(|port| matches!((scheme.as_str(), *port), ("http", 80) | ("https", 443)));
        Ok(Self { scheme, authority })
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}://{}", self.scheme, self.authority.host)?;
        self.authority.port.map_or(Ok(()), |port| write!(f, ":{port}"))
    }
}

/// A text that is not an origin.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidOrigin(String);

impl fmt::Display for InvalidOrigin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{:?} is not an origin like https://app.example.org or http://10.0.0.5:3000, with no path",
            self.0
        )
    }
}

impl std::error::Error for InvalidOrigin {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn origins_are_written_as_browsers_send_them() {
        for (text, expected) in [
            ("HTTPS://App.Example:443/", "https://app.example"),
            ("http://app.example:80", "http://app.example"),
            ("http://app.example:443", "http://app.example:443"),
            ("http://[fd00::1]:3000", "http://[fd00::1]:3000"),
            ("http://[fd00::1]", "http://[fd00::1]"),
        ] {
            assert_eq!(text.parse::<Origin>().unwrap().to_string(), expected);
        }
    }

    #[test]
    fn other_texts_are_named_in_the_error() {
        for text in [
            "",
            "null",
            "app.example",
            "://app.example",
            "http://",
            "http://app.example/page",
            "http://*.example",
            "http://user@localhost",
            "http://localhost:65536",
            "http://localhost:80.news.example",
            "http://::1",
            "http://[localhost]",
        ] {
            let error = text.parse::<Origin>().unwrap_err().to_string();
            assert!(error.starts_with(&format!("{text:?} is not an origin")), "{error}");
        }
    }
}
