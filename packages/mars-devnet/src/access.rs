//! Prepares the home directory so that commands in another terminal can use this chain: stores the keys of
//! the test accounts and a network file.

use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::time::Duration;

use mars_client::Error;
use mars_client::keyring::{Backend, Keyring};
use mars_client::network::{Api, Apis, Network};
use mars_deploy::test_accounts;
use serde_json::Map;

use crate::announcement::Announcement;

/// Network file of the local test chain.
pub const NETWORK: &str = include_str!("../../marsd/assets/network.json");
/// What the web app says about its host, which a new chain does not outdate.
const KEPT: [&str; 3] = ["pretty_name", "website", "codebase"];
/// Timeout for connecting to a server on this machine.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(200);

/// Stores the test keys and points the network file to this chain. Returns the file's path if it was written.
/// If the chain is `new`, contracts of an earlier chain are removed from the file.
pub fn prepare(home: &Path, chain: &Announcement, new: bool) -> Result<Option<PathBuf>, Error> {
    store_keys(home)?;
    write_network(home, chain, new)
}

/// Stores the keys of the test accounts in the test keyring, unless keys with these names exist.
fn store_keys(home: &Path) -> Result<(), Error> {
    let keyring = Keyring::new(home, Backend::Test);
    for account in test_accounts::all() {
        if keyring.show(account.name).is_err() {
            let stored = keyring.add(account.name, &test_accounts::key(account.name)?, None);
            // Another chain with the same home may have stored it in the meantime.
            if let Err(error) = stored
                && keyring.show(account.name).is_err()
            {
                return Err(error.into());
            }
        }
    }
    Ok(())
}

/// Points the network file of `home` to this chain and returns its path. Returns none, and leaves the file
/// alone, if it belongs to another chain.
fn write_network(home: &Path, chain: &Announcement, new: bool) -> Result<Option<PathBuf>, Error> {
    let path = home.join("network.json");
    let known = if path.exists() { Some(Network::load(&path)?) } else { None };
    let points_here = |known: &Network| known.chain_id == chain.chain_id && known.rpc() == Some(&chain.rpc);
    let replaceable = |known: &Network| known.chain_id == chain.chain_id && is_stale(known.rpc());
    let mut network = match known {
        Some(known) if !points_here(&known) && !replaceable(&known) => return Ok(None),
        Some(known) if !new => known,
        earlier => new_network(earlier)?,
    };
    let api = |address: &str| vec![Api { address: address.into(), other: Map::new() }];
    network.apis = Apis { rpc: api(&chain.rpc), rest: api(&chain.rest), grpc: api(&chain.grpc) };
    network.save(&path)?;
    Ok(Some(path))
}

/// Converts nothing, because programs written for `marsd start` read cw20 balances.
fn new_network(earlier: Option<Network>) -> Result<Network, Error> {
    let mut network: Network = serde_json::from_str(NETWORK)
        .map_err(|error| Error::internal(format!("the local network file: {error}")))?;
    network.mars.other.remove("convert");
    let fields = earlier.into_iter().flat_map(|earlier| earlier.other);
    network.other.extend(fields.filter(|(field, _)| KEPT.contains(&field.as_str())));
    Ok(network)
}

/// Whether the address is on this machine and nothing listens there any more.
fn is_stale(rpc: Option<&str>) -> bool {
    let address = rpc.and_then(|rpc| rpc.strip_prefix("http://")?.parse::<SocketAddr>().ok());
    address.is_some_and(|address| {
        address.ip().is_loopback() && TcpStream::connect_timeout(&address, CONNECT_TIMEOUT).is_err()
    })
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use mars_client::network::Contract;

    use super::*;

    fn chain(rpc: &str) -> Announcement {
        let (chain_id, rpc) = ("mars-local-1".into(), rpc.into());
        let (rest, grpc, metrics) = ("http://127.0.0.1:2".into(), "http://127.0.0.1:3".into(), None);
        let (mining, faucet, home, network, accounts) = (String::new(), None, None, None, Vec::new());
        Announcement {
            chain_id,
            height: 0,
            mining,
            rpc,
            rest,
            grpc,
            faucet,
            metrics,
            home,
            network,
            accounts,
        }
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
        assert!(
            write_network(home.path(), &other, false).unwrap().is_none(),
            "the file is for another chain"
        );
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
}
