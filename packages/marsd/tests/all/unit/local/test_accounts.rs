use mars_client::keyring::Key;
use mars_client::network::Network;
use marsd::tested::test_accounts::{all, key, require_unpublished};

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
            serde_json::from_str(include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/assets/network.json")))
                .unwrap();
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
