//! Keeps foreign web pages away from the servers. CORS alone would not: it only hides the response, while the
//! request could erase the chain, or have code compiled by a simulation.

use std::fmt;

use axum::http::{HeaderMap, HeaderValue, Uri, header};

use super::origin::{Authority, Origin};

/// The web pages that a server answers. Clients other than browsers need no entry.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Origins {
    /// Pages on loopback or on the server's own host, and browser extensions.
    #[default]
    Local,
    /// Those and the listed ones. The server may then be called by any name, as behind a proxy.
    LocalAnd(Vec<Origin>),
    All,
}

/// The check that every request to a server passes first.
#[derive(Debug, Clone)]
pub(crate) struct Check {
    pub origins: Origins,
    pub listens_on_loopback: bool,
    /// Whether links on other sites may lead here, which is safe if a GET only reads a file.
    pub admits_links: bool,
}

impl Check {
    pub fn admit(&self, uri: &Uri, headers: &HeaderMap) -> Result<(), Rejection> {
        let listed = match &self.origins {
            Origins::All => return Ok(()),
            Origins::Local => None,
            Origins::LocalAnd(listed) => Some(listed),
        };
        // HTTP/2 has the host in the URI. Only non-browser clients omit it.
        let host = uri.authority().map(ToString::to_string).or_else(|| headers.get(header::HOST).map(text));
        let authority = host.as_deref().and_then(Authority::parse);
        // A site can point its own name to this machine (DNS rebinding), and then calls it as its own origin.
        if self.listens_on_loopback
            && listed.is_none()
            && !authority.as_ref().is_some_and(Authority::is_loopback)
            && let Some(host) = host
        {
            return Err(Rejection::Host(host));
        }
        let Some(origin) = headers.get(header::ORIGIN).map(text) else {
            return if self.admits_links { Ok(()) } else { require_not_cross_site(headers) };
        };
        let origin: Origin = origin.parse().map_err(|_| Rejection::OpaqueOrigin(origin))?;
        // On loopback, any other name could be a rebound one.
        let own_host = authority.filter(|_| !self.listens_on_loopback).map(|authority| authority.host);
        let is_admitted = origin.authority.is_loopback()
            || origin.is_extension()
            || own_host.as_ref() == Some(&origin.authority.host)
            || listed.is_some_and(|listed| listed.contains(&origin));
        if is_admitted { Ok(()) } else { Err(Rejection::Origin(origin)) }
    }
}

/// Images, links and forms with the method GET send no `Origin`.
fn require_not_cross_site(headers: &HeaderMap) -> Result<(), Rejection> {
    let is_cross_site = headers.get("sec-fetch-site").is_some_and(|site| site == "cross-site");
    // Chromium marks the prefetch of a page's speculation rules like an address that the user typed.
    let is_prefetch = headers.contains_key("sec-purpose");
    if is_cross_site || is_prefetch { Err(Rejection::CrossSite) } else { Ok(()) }
}

fn text(value: &HeaderValue) -> String {
    String::from_utf8_lossy(value.as_bytes()).into_owned()
}

/// Why a request is not answered.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Rejection {
    Host(String),
    Origin(Origin),
    /// Such as `null`, which files and sandboxed frames send.
    OpaqueOrigin(String),
    CrossSite,
}

impl fmt::Display for Rejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Host(host) => write!(
                f,
                "the host {host:?} is not localhost or a loopback address; call the chain by one of those, or \
                 start it with --allow-origin ORIGIN, which admits any host name"
            ),
            Self::Origin(origin) => {
                write!(f, "pages of {origin} may not call this chain; start it with --allow-origin {origin}")
            }
            Self::OpaqueOrigin(origin) => write!(
                f,
                "a page with the origin {origin:?} may not call this chain; serve the page from localhost, or \
                 start the chain with --allow-origin '*'"
            ),
            Self::CrossSite => f.write_str(
                "links, images and prefetches of other sites may not call this chain; type the address \
                 yourself, or start the chain with --allow-origin '*'",
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderName;

    use super::*;

    const ON_LOOPBACK: Check =
        Check { origins: Origins::Local, listens_on_loopback: true, admits_links: false };
    const EXPOSED: Check = Check { origins: Origins::Local, listens_on_loopback: false, admits_links: false };
    const LOCALHOST: (&str, &str) = ("host", "localhost:26657");
    const CROSS_SITE: (&str, &str) = ("sec-fetch-site", "cross-site");

    fn admit(check: &Check, headers: &[(&'static str, &str)]) -> Result<(), Rejection> {
        let headers =
            headers.iter().map(|(name, value)| (HeaderName::from_static(name), value.parse().unwrap()));
        check.admit(&Uri::from_static("/"), &headers.collect())
    }

    fn foreign(origin: &str) -> Result<(), Rejection> {
        Err(Rejection::Origin(origin.parse().unwrap()))
    }

    #[test]
    fn local_pages_and_extensions_are_admitted_even_across_sites() {
        for origin in [
            "http://localhost:8180",
            "https://app.localhost",
            "http://127.0.0.1",
            "http://127.8.0.1:3000",
            "http://[::1]:8180",
            "chrome-extension://dmkamcknogkgcdfhhbddcghachkejeap",
            "moz-extension://0f6c1e5a-52c4-4b9e-8d0e-3f1b7a9c2d44",
            "safari-web-extension://0F6C1E5A-52C4-4B9E-8D0E-3F1B7A9C2D44",
        ] {
            assert_eq!(admit(&ON_LOOPBACK, &[LOCALHOST, CROSS_SITE, ("origin", origin)]), Ok(()), "{origin}");
        }
    }

    #[test]
    fn look_alike_and_opaque_origins_are_refused() {
        for origin in [
            "https://news.example",
            "http://localhost.news.example",
            "http://notlocalhost",
            "http://127.0.0.1.news.example",
            "https://chrome-extension",
            "http://[fd00::1]",
        ] {
            assert_eq!(admit(&ON_LOOPBACK, &[LOCALHOST, ("origin", origin)]), foreign(origin));
        }
        for origin in ["null", "", "file://", "http://localhost@news.example"] {
            let refusal = Rejection::OpaqueOrigin(origin.into());
            assert_eq!(admit(&ON_LOOPBACK, &[LOCALHOST, ("origin", origin)]), Err(refusal));
        }
    }

    #[test]
    fn requests_without_an_origin_must_not_come_from_another_site() {
        for site in ["none", "same-origin", "same-site"] {
            assert_eq!(admit(&ON_LOOPBACK, &[LOCALHOST, ("sec-fetch-site", site)]), Ok(()));
        }
        assert_eq!(admit(&ON_LOOPBACK, &[LOCALHOST, CROSS_SITE]), Err(Rejection::CrossSite));
        assert_eq!(admit(&ON_LOOPBACK, &[LOCALHOST, ("sec-purpose", "prefetch")]), Err(Rejection::CrossSite));
        assert_eq!(admit(&Check { admits_links: true, ..ON_LOOPBACK }, &[LOCALHOST, CROSS_SITE]), Ok(()));
    }

    #[test]
    fn the_host_is_checked_on_loopback() {
        assert_eq!(admit(&ON_LOOPBACK, &[]), Ok(()));
        for host in ["LOCALHOST", "127.0.0.1:1", "[::1]", "[::1]:26657"] {
            assert_eq!(admit(&ON_LOOPBACK, &[("host", host)]), Ok(()), "{host}");
        }
        for host in
            ["news.example:26657", "localhost.news.example", "0.0.0.0:1", "[::]:1", "[::ffff:7f00:1]:1"]
        {
            assert_eq!(admit(&ON_LOOPBACK, &[("host", host)]), Err(Rejection::Host(host.into())));
            assert_eq!(admit(&EXPOSED, &[("host", host)]), Ok(()));
        }
        let http2 = Uri::from_static("http://news.example:9090/");
        assert_eq!(
            ON_LOOPBACK.admit(&http2, &HeaderMap::new()),
            Err(Rejection::Host("news.example:9090".into()))
        );
    }

    #[test]
    fn an_exposed_server_admits_pages_of_its_own_host() {
        let from = |origin| admit(&EXPOSED, &[("host", "192.0.2.7:26657"), ("origin", origin)]);
        assert_eq!(from("http://192.0.2.7:8180"), Ok(()));
        assert_eq!(from("http://192.0.2.70:8180"), foreign("http://192.0.2.70:8180"));
    }

    #[test]
    fn a_list_admits_its_origins_and_any_host_but_no_rebound_page() {
        let origins = Origins::LocalAnd(vec!["https://app.example".parse().unwrap()]);
        let check = Check { origins, ..ON_LOOPBACK };
        let from = |origin| admit(&check, &[("host", "rpc.example"), ("origin", origin)]);
        assert_eq!(from("https://app.example"), Ok(()));
        assert_eq!(from("http://localhost:8180"), Ok(()));
        for origin in ["http://app.example", "https://app.example:8443", "http://rpc.example"] {
            assert_eq!(from(origin), foreign(origin));
        }
        assert_eq!(admit(&check, &[LOCALHOST, CROSS_SITE]), Err(Rejection::CrossSite));
    }
}
