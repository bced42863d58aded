//! Serves the web app and the network file that it loads.

mod files;

use std::path::{Component, Path, PathBuf};
use std::{fs, io};

use axum::Router;
use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use mars_client::network::{Api, Network};
use mars_node::admission::Listener;
use reqwest::Url;
use serde_json::{Map, Value};
use tokio_util::sync::CancellationToken;

use self::files::File;
use crate::demo;

pub use self::files::{AppFiles, provide};

/// Shown if marsd was built without the app.
pub const MISSING: &str = "This marsd was built without the web app. To get it, download a release archive, or \
    install Node.js 20.19+ or 22.12+ and build marsd again, with --features web-app.";

/// The network to serve the app for. Its file is read on every request, so that a new deployment needs no
/// restart.
#[derive(Debug, Clone)]
pub struct Site {
    pub network: PathBuf,
    /// RPC address to use instead of the one in the network file.
    pub node: Option<String>,
}

impl Site {
    pub fn read(&self) -> mars_client::Result<Network> {
        let mut network = Network::load(&self.network)?;
        if let Some(node) = &self.node {
            network.apis.rpc = vec![Api { address: node.clone(), other: Map::new() }];
        }
        Ok(network)
    }

    /// A file of the demo's airdrop lists, which lie beside its network file.
    fn airdrop_file(&self, network: &Network, path: &str) -> Option<Vec<u8>> {
        let path = Path::new(path.strip_prefix('/')?);
        let is_list = path.starts_with(demo::AIRDROPS)
            && path.extension()? == "json"
            && path.components().all(|part| matches!(part, Component::Normal(_)));
        (is_list && demo::is_demo(network)).then(|| fs::read(self.network.parent()?.join(path)).ok())?
    }

    pub fn respond(&self, path: &str, accepts_gzip: bool) -> Response {
        let network = match self.read() {
            Ok(network) => network,
            Err(error) => return (StatusCode::INTERNAL_SERVER_ERROR, error.to_string()).into_response(),
        };
        if path == "/network.json" {
            return axum::Json(network).into_response();
        }
        if let Some(list) = self.airdrop_file(&network, path) {
            return ([(header::CONTENT_TYPE, "application/json")], list).into_response();
        }
        // Paths without an extension are routes of the single-page app.
        let is_page = !path.rsplit('/').next().unwrap_or_default().contains('.');
        let Some(file) = File::find(if is_page { "/index.html" } else { path }) else {
            return match is_page {
                true => (StatusCode::SERVICE_UNAVAILABLE, MISSING).into_response(),
                false => StatusCode::NOT_FOUND.into_response(),
            };
        };
        let compressed = file.compressed && accepts_gzip;
        let body = match file.compressed && !accepts_gzip {
            true => Body::from(file.decompressed()),
            false => Body::from(file.bytes()),
        };
        let mut response = body.into_response();
        let headers = response.headers_mut();
        let mut set = |name, value: &str| {
            if let Ok(value) = HeaderValue::from_str(value) {
                headers.insert(name, value);
            }
        };
        set(header::CONTENT_TYPE, file.content_type);
        set(header::VARY, "accept-encoding");
        if compressed {
            set(header::CONTENT_ENCODING, "gzip");
        }
        // Asset file names contain a hash of their contents.
        let forever = path.starts_with("/assets/");
        set(header::CACHE_CONTROL, if forever { "public, max-age=31536000, immutable" } else { "no-cache" });
        set(header::X_CONTENT_TYPE_OPTIONS, "nosniff");
        set(header::REFERRER_POLICY, "no-referrer");
        if is_page {
            set(header::CONTENT_SECURITY_POLICY, &security_policy(&network));
            // The browser connects to the node while it loads the scripts.
            if let Some(node) = network.rpc().and_then(origin) {
                set(header::LINK, &format!("<{node}>; rel=preconnect; crossorigin"));
            }
        }
        response
    }
}

fn origin(address: &str) -> Option<String> {
    Some(Url::parse(address).ok()?.origin().ascii_serialization())
}

/// Allows only the app's own files, pictures from the chain, and connections to the nodes and rate sources of the
/// network file.
fn security_policy(network: &Network) -> String {
    let nodes: String = std::iter::once(network)
        .chain(&network.mars.chains)
        .flat_map(Network::rpcs)
        .filter_map(origin)
        .map(|http| format!(" {http} {}", http.replacen("http", "ws", 1)))
        .collect();
    let sources = network.mars.other.get("rate_sources").and_then(Value::as_array).into_iter().flatten();
    let rates: String = sources.filter_map(|url| Some(format!(" {}", origin(url.as_str()?)?))).collect();
    format!(
        "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self' data:; \
         manifest-src 'self'; connect-src 'self'{nodes}{rates}; base-uri 'none'; form-action 'none'; \
         frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"
    )
}

/// Whether the app is embedded in this binary.
pub fn is_built_in() -> bool {
    File::find("/index.html").is_some()
}

/// Serves the app until the process ends.
pub async fn serve(listener: Listener, site: Site) -> io::Result<()> {
    let router = Router::new().fallback_service(get(respond).with_state(site));
    mars_node::site::serve(listener, router, CancellationToken::new()).await;
    Ok(())
}

async fn respond(State(site): State<Site>, uri: Uri, headers: HeaderMap) -> Response {
    let accepted = headers.get(header::ACCEPT_ENCODING).and_then(|value| value.to_str().ok());
    site.respond(uri.path(), accepted.is_some_and(|encodings| encodings.contains("gzip")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site(rpc: &str) -> (tempfile::TempDir, Site) {
        let folder = tempfile::tempdir().unwrap();
        let network = folder.path().join("network.json");
        let mut file: Network =
            serde_json::from_str(include_str!("../../../marsd/assets/network.json")).unwrap();
        file.apis.rpc = vec![Api { address: rpc.into(), other: Map::new() }];
        file.save(&network).unwrap();
        (folder, Site { network, node: None })
    }

    #[test]
    fn security_policy_allows_only_the_nodes() {
        let policy = |rpc: &str| security_policy(&site(rpc).1.read().unwrap());
        assert!(
            policy("http://127.0.0.1:26657")
                .contains("connect-src 'self' http://127.0.0.1:26657 ws://127.0.0.1:26657; base-uri 'none'")
        );
        assert!(
            policy("https://rpc.example/mars; script-src *")
                .contains("connect-src 'self' https://rpc.example wss://rpc.example;")
        );
        assert!(policy("not an address").contains("connect-src 'self';"));

        let mut network = site("http://127.0.0.1:1").1.read().unwrap();
        network.mars.chains = vec![site("http://127.0.0.1:2").1.read().unwrap()];
        assert!(security_policy(&network).contains(
            "connect-src 'self' http://127.0.0.1:1 ws://127.0.0.1:1 http://127.0.0.1:2 ws://127.0.0.1:2;"
        ));
        network.apis.rpc.push(Api { address: "http://127.0.0.1:3".into(), other: Map::new() });
        assert!(security_policy(&network).contains(" http://127.0.0.1:3 ws://127.0.0.1:3 "));
        network.mars.other.insert("rate_sources".into(), vec!["https://rates.example/usd?a; b"].into());
        assert!(security_policy(&network).contains(" https://rates.example; base-uri"));
    }

    #[test]
    fn only_a_demo_publishes_its_airdrop_lists() {
        let (folder, site) = site("http://127.0.0.1:1");
        std::fs::create_dir_all(folder.path().join("airdrops/june")).unwrap();
        for file in ["airdrops/june/summary.json", "airdrops/june/proposal.toml", "key.json"] {
            std::fs::write(folder.path().join(file), "{}").unwrap();
        }
        let status = |path: &str| site.respond(path, false).status();
        assert_eq!(status("/airdrops/june/summary.json"), StatusCode::NOT_FOUND);

        let mut network = site.read().unwrap();
        network.mars.other.insert("demo".into(), true.into());
        network.save(&site.network).unwrap();
        assert_eq!(status("/airdrops/june/summary.json"), StatusCode::OK);
        for path in ["/airdrops/june/proposal.toml", "/key.json", "/airdrops/../key.json"] {
            assert_eq!(status(path), StatusCode::NOT_FOUND, "{path}");
        }
    }

    #[test]
    fn node_flag_overrides_network_file() {
        let (_folder, mut site) = site("http://127.0.0.1:1");
        site.node = Some("http://127.0.0.1:2".into());
        assert_eq!(site.read().unwrap().rpc(), Some("http://127.0.0.1:2"));
    }

    #[test]
    fn missing_files_are_not_served_as_pages() {
        let (_folder, site) = site("http://127.0.0.1:1");
        assert_eq!(site.respond("/dao/1", true).status(), StatusCode::SERVICE_UNAVAILABLE);
        provide(&[("index.html", b"<title>Mars</title>")]);
        assert_eq!(site.respond("/dao/1", true).status(), StatusCode::OK);
        assert_eq!(site.respond("/assets/none.js", true).status(), StatusCode::NOT_FOUND);
        assert_eq!(site.respond("/network.json", true).status(), StatusCode::OK);
    }
}
