use mars_client::AccountId;
use mars_client::network::Network;
use marsd::tested::receiver::{check_chain, check_owner};
use serde_json::json;

fn network() -> Network {
    let chains = json!([
        {"chain_id": "noble-1", "bech32_prefix": "noble"},
        {"chain_id": "injective-1", "bech32_prefix": "inj", "key_algos": ["ethsecp256k1"]},
        {"chain_id": "coin-1", "bech32_prefix": "coin", "slip44": 60},
        {"chain_id": "evm-1", "bech32_prefix": "evm", "key_algos": ["eth_secp256k1"]},
        {"chain_id": "plain-1", "bech32_prefix": "plain", "slip44": 60, "key_algos": ["secp256k1"]},
    ]);
    serde_json::from_value(json!({"chain_id": "mars-1", "bech32_prefix": "mars", "mars": {"chains": chains}}))
        .unwrap()
}

fn address(prefix: &str, byte: u8) -> String {
    match prefix {
        "0x" => format!("0x{}", hex::encode([byte; 20])),
        _ => AccountId::new(prefix, &[byte; 20]).unwrap().to_string(),
    }
}

#[test]
fn an_address_of_another_chain_is_refused() {
    for receiver in [address("osmo", 1), address("mars", 1).to_uppercase(), address("0x", 1)] {
        let error = check_chain(&network(), "noble-1", &receiver).unwrap_err();
        assert!(error.message().ends_with("start with noble1"), "{receiver}");
        check_chain(&network(), "unlisted-1", &receiver).unwrap();
    }
    for receiver in [address("noble", 1), "pfm".into()] {
        check_chain(&network(), "noble-1", &receiver).unwrap();
    }
}

#[test]
fn an_owner_made_from_an_ethereum_style_address_is_refused() {
    let check = |prefix, byte| check_owner(&network(), &address("mars", 1), &address(prefix, byte));
    for prefix in ["inj", "coin", "evm", "0x"] {
        assert!(check(prefix, 1).unwrap_err().message().contains("no key can sign for both"));
        check(prefix, 2).unwrap();
    }
    check("noble", 1).unwrap();
    check("plain", 1).unwrap();
}
