//! The published test accounts, listed in `packages/marsd/assets/accounts`.

use std::sync::LazyLock;

use mars_client::Error;
use mars_client::deploy::allows_test_keys;
use mars_client::keyring::{HdPath, Key, Words};
use mars_client::network::Network;
use mars_node::address::decode_with_any_prefix;

use crate::failure::Failure;

pub const PUBLISHED: &str = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/assets/accounts"));
/// The chain that these accounts are made for.
pub const LOCAL_CHAIN_ID: &str = "mars-local-1";

/// An account with a published key.
pub struct TestAccount {
    pub index: u32,
    pub name: &'static str,
    pub address: &'static str,
}

/// The mnemonic of all test accounts.
pub fn mnemonic() -> &'static str {
    PUBLISHED.lines().find_map(|line| line.strip_prefix("mnemonic ")).unwrap_or_default()
}

pub fn all() -> impl Iterator<Item = TestAccount> {
    PUBLISHED.lines().filter_map(|line| {
        let mut words = line.split_whitespace();
        let index = words.next()?.parse().ok()?;
        Some(TestAccount { index, name: words.next()?, address: words.next()? })
    })
}

/// The key of the account called `name`.
pub fn key(name: &str) -> Result<Key, Failure> {
    let account = all().find(|account| account.name == name);
    let account = account.ok_or_else(|| Failure::config(format!("test account {name} does not exist")))?;
    let path = HdPath::cosmos(0, account.index).map_err(Error::from)?;
    // Parsed once, so that all keys share the work on the seed.
    static WORDS: LazyLock<Option<Words>> = LazyLock::new(|| Words::parse(mnemonic()).ok());
    let words = WORDS.as_ref().ok_or_else(|| Error::Internal("the test mnemonic is not valid".into()))?;
    Ok(words.derive(&path).map_err(Error::from)?)
}

/// Rejects the account `name` if its key is published and the network is not one for tests.
pub fn require_unpublished(network: &Network, name: &str, address: &str) -> Result<(), Error> {
    // The same key has another prefix on each chain.
    let bytes = |address: &str| decode_with_any_prefix(address).ok().map(|(_, bytes)| bytes);
    if allows_test_keys(network) || all().all(|account| bytes(account.address) != bytes(address)) {
        return Ok(());
    }
    Err(Error::Config(format!(
        "the key {name} is a published test account, so anyone can use it; if {} is a test chain, set \
         mars.keyring_backend to \"test\" in its network file",
        network.chain_id
    )))
}
