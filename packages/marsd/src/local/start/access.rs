//! Prepares the home directory so that commands in another terminal can use this chain: stores the keys of
//! the test accounts and a network file.

use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::time::Duration;

use mars_client::keyring::{Backend, Keyring};
use mars_client::network::{Api, Apis, Network};
use serde_json::Map;

use super::show::Announcement;
use crate::failure::Failure;
use crate::local::test_accounts;

/// Network file of the local test chain.
pub const NETWORK: &str = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/assets/network.json"));
/// What the web app says about its host, which a new chain does not outdate.
const KEPT: [&str; 3] = ["pretty_name", "website", "codebase"];
/// Timeout for connecting to a server on this machine.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(200);

/// Stores the test keys and points the network file to this chain. Returns the file's path if it was written.
/// If the chain is `new`, contracts of an earlier chain are removed from the file.
pub fn prepare(home: &Path, chain: &Announcement, new: bool) -> Result<Option<PathBuf>, Failure> {
    store_keys(home)?;
    write_network(home, chain, new)
}

/// Stores the keys of the test accounts in the test keyring, unless keys with these names exist.
fn store_keys(home: &Path) -> Result<(), Failure> {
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
pub fn write_network(home: &Path, chain: &Announcement, new: bool) -> Result<Option<PathBuf>, Failure> {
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
fn new_network(earlier: Option<Network>) -> Result<Network, Failure> {
    let mut network: Network = serde_json::from_str(NETWORK)
        .map_err(|error| Failure::internal(format!("the local network file: {error}")))?;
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
