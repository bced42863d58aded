use axum::http::StatusCode;
use mars_client::network::{Api, Network};
use marsd::tested::app::{Site, provide, security_policy};
use serde_json::Map;

fn site(rpc: &str) -> (tempfile::TempDir, Site) {
    let folder = tempfile::tempdir().unwrap();
    let network = folder.path().join("network.json");
    let mut file: Network =
        serde_json::from_str(include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/assets/network.json")))
            .unwrap();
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
