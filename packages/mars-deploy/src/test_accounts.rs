//! The published test accounts, listed in `packages/marsd/assets/accounts`.

use std::sync::LazyLock;

use crate::deployment::allows_test_keys;
use mars_client::Error;
use mars_client::keyring::{HdPath, Key, Words};
use mars_client::network::Network;
use mars_codec::address::decode_with_any_prefix;

const PUBLISHED: &str = include_str!("../../marsd/assets/accounts");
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
pub fn key(name: &str) -> Result<Key, Error> {
    let account = all().find(|account| account.name == name);
    let account = account.ok_or_else(|| Error::config(format!("test account {name} does not exist")))?;
    let path = HdPath::cosmos(0, account.index).map_err(Error::from)?;
    // Parsed once, so that all keys share the work on the seed.
    static WORDS: LazyLock<Option<Words>> = LazyLock::new(|| Words::parse(mnemonic()).ok());
    let words = WORDS.as_ref().ok_or_else(|| Error::Internal("the test mnemonic is not valid".into()))?;
    words.derive(&path).map_err(Error::from)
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_derived_from_the_published_mnemonic() {
        for account in all() {
            let address = key(account.name).unwrap().public().address("mars").unwrap();
            assert_eq!(address.as_ref(), account.address, "{}", account.name);
        }
        assert_eq!(all().count(), 11);
    }

    #[test]
    fn published_keys_are_refused_on_public_chains_with_any_prefix() {
        let accepts = |chain_id: &str, backend: Option<&str>, key: &Key, prefix: &str| {
            let mut network: Network =
                serde_json::from_str(include_str!("../../marsd/assets/network.json")).unwrap();
            (network.chain_id, network.mars.keyring_backend) = (chain_id.into(), backend.map(Into::into));
            require_unpublished(&network, "key", key.public().address(prefix).unwrap().as_ref()).is_ok()
        };
        let (published, own) = (key("guardian").unwrap(), Key::from_hex(&"01".repeat(32)).unwrap());
        for prefix in ["mars", "osmo"] {
            assert!(!accepts("public-1", None, &published, prefix));
            assert!(!accepts("public-1", Some("file"), &published, prefix));
            assert!(accepts("public-1", None, &own, prefix));
            assert!(accepts("staging-1", Some("test"), &published, prefix));
            assert!(accepts("mars-local-1", None, &published, prefix));
        }
    }
}
