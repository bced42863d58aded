use std::net::TcpListener;

use mars_client::network::{Contract, Network};
use marsd::tested::Announcement;
use marsd::tested::access::{NETWORK, write_network};

fn chain(rpc: &str) -> Announcement {
    let (chain_id, rpc) = ("mars-local-1".into(), rpc.into());
    let (rest, grpc, metrics) = ("http://127.0.0.1:2".into(), "http://127.0.0.1:3".into(), None);
    let (mining, faucet, home, network, accounts) = (String::new(), None, None, None, Vec::new());
    Announcement { chain_id, height: 0, mining, rpc, rest, grpc, faucet, metrics, home, network, accounts }
}

#[test]
fn network_file_is_replaced_only_if_its_chain_has_stopped() {
    let home = tempfile::tempdir().unwrap();
    let file = home.path().join("network.json");
    let rpc = || Network::load(&file).unwrap().rpc().unwrap().to_string();
    let first = TcpListener::bind("127.0.0.1:0").unwrap();
    let first_rpc = format!("http://{}", first.local_addr().unwrap());
    // Unlike a port that has been released, this one cannot be given to another process.
    assert!(write_network(home.path(), &chain("http://127.0.0.1:1"), false).unwrap().is_some());
    assert_eq!(rpc(), "http://127.0.0.1:1");
    let other = Announcement { chain_id: "mars-1".into(), ..chain("http://127.0.0.1:4") };
    assert!(write_network(home.path(), &other, false).unwrap().is_none(), "the file is for another chain");
    assert_eq!(rpc(), "http://127.0.0.1:1");
    assert!(write_network(home.path(), &chain(&first_rpc), false).unwrap().is_some());
    assert_eq!(rpc(), first_rpc);
    assert!(
        write_network(home.path(), &chain("http://127.0.0.1:1"), false).unwrap().is_none(),
        "the first chain is still running"
    );
    assert_eq!(rpc(), first_rpc);
}

#[test]
fn only_a_new_chain_removes_contracts_from_the_network_file() {
    let home = tempfile::tempdir().unwrap();
    let file = home.path().join("network.json");
    let mut network: Network = serde_json::from_str(NETWORK).unwrap();
    let contract = Contract { address: "mars1usdm".into(), code_id: 1, checksum: "00".into() };
    network.mars.contracts.insert("usdm".into(), contract);
    network.other.insert("website".into(), "https://example.org".into());
    network.save(&file).unwrap();
    for (new, contracts) in [(false, 1), (true, 0)] {
        write_network(home.path(), &chain("http://127.0.0.1:1"), new).unwrap();
        let written = Network::load(&file).unwrap();
        assert_eq!(written.mars.contracts.len(), contracts);
        assert_eq!(written.other["website"], "https://example.org");
    }
}
