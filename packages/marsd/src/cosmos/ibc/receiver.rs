//! Checks an address on another chain against that chain's entry in the network file.

use mars_client::AccountId;
use mars_client::interchain::hyperlane::address::{self, EVM_BYTES};
use mars_client::interchain::ibc::is_hex_receiver;
use mars_client::network::Network;
use serde_json::Value;

use crate::failure::Failure;

const ETHEREUM_COIN_TYPE: u64 = 60;
const INJECTIVE_PREFIX: &str = "inj";

/// Rejects an address of another chain than `chain_id`. Text that is no address passes, because memos that forward a
/// transfer use placeholders such as `pfm`.
pub fn check_chain(network: Option<&Network>, chain_id: &str, receiver: &str) -> Result<(), Failure> {
    let listed =
        network.and_then(|network| network.mars.chains.iter().find(|other| other.chain_id == chain_id));
    if chain_id.starts_with("injective-")
        || listed.is_some_and(|other| other.bech32_prefix == INJECTIVE_PREFIX)
    {
        check_injective(receiver, &format!("{chain_id} rejects"))?;
    }
    let Some(other) = listed else { return Ok(()) };
    let is_foreign = match bech32(receiver) {
        Some(address) => address.prefix() != other.bech32_prefix,
        None if receiver.starts_with(&format!("{}1", other.bech32_prefix)) => {
            return Err(Failure::usage(format!("{receiver} is not a valid address; check it for typos")));
        }
        None => ethereum(receiver).is_some() && !has_ethereum_keys(other),
    };
    if is_foreign {
        return Err(Failure::usage(format!(
            "{receiver} is not an address on {chain_id}, where addresses start with {}1",
            other.bech32_prefix
        )));
    }
    Ok(())
}

/// For an order that returns over whichever channel it arrives on.
pub fn check_any_chain(receiver: &str) -> Result<(), Failure> {
    check_injective(receiver, "without --channel, the order may go to Injective, which rejects")
}

/// Names the account's other form, but leaves the choice to the user: a `0x…` address may be one of another chain, such as an
/// exchange's deposit address on Ethereum, that nobody watches on Injective.
fn check_injective(receiver: &str, who_rejects: &str) -> Result<(), Failure> {
    if !is_hex_receiver(receiver) {
        return Ok(());
    }
    let advice = match address::parse(receiver, EVM_BYTES) {
        Ok(_) => {
            let account = AccountId::new(INJECTIVE_PREFIX, &ethereum(receiver).unwrap_or_default());
            format!("on Injective, that account is {}", account.map_err(Failure::internal)?)
        }
        Err(error) => error.to_string(),
    };
    Err(Failure::usage(format!("{who_rejects} IBC transfers to a 0x… address; {advice}")))
}

/// Rejects an `owner` that is an Ethereum-style `receiver` with another prefix. The two kinds of chain hash keys
/// differently, so no key has both addresses.
pub fn check_owner(network: &Network, owner: &str, receiver: &str) -> Result<(), Failure> {
    let mut chains = network.mars.chains.iter().filter(|other| has_ethereum_keys(other));
    let remote = bech32(receiver)
        .filter(|address| chains.any(|other| other.bech32_prefix == address.prefix()))
        .map(|address| address.to_bytes())
        .or_else(|| ethereum(receiver));
    if !has_ethereum_keys(network) && bech32(owner).is_some_and(|owner| Some(owner.to_bytes()) == remote) {
        return Err(Failure::usage(format!(
            "no key can sign for both {owner} and the Ethereum-style address {receiver}; \
             copy each from your wallet instead of changing the prefix"
        )));
    }
    Ok(())
}

fn has_ethereum_keys(chain: &Network) -> bool {
    let kinds = chain.other.get("key_algos").and_then(Value::as_array);
    let lists = |name: &str| kinds.is_some_and(|kinds| kinds.iter().any(|kind| kind == name));
    let is_listed = lists("ethsecp256k1") || lists("eth_secp256k1");
    // If the file lists both kinds or neither, wallets go by the coin type.
    if is_listed == lists("secp256k1") {
        return chain.other.get("slip44").and_then(Value::as_u64) == Some(ETHEREUM_COIN_TYPE);
    }
    is_listed
}

fn bech32(text: &str) -> Option<AccountId> {
    text.trim().to_ascii_lowercase().parse().ok()
}

fn ethereum(text: &str) -> Option<Vec<u8>> {
    hex::decode(text.trim().strip_prefix("0x")?).ok().filter(|bytes| bytes.len() == 20)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn network() -> Network {
        let chains = json!([
            {"chain_id": "noble-1", "bech32_prefix": "noble"},
            {"chain_id": "injective-1", "bech32_prefix": "inj", "key_algos": ["ethsecp256k1"]},
            {"chain_id": "coin-1", "bech32_prefix": "coin", "slip44": 60},
            {"chain_id": "evm-1", "bech32_prefix": "evm", "key_algos": ["eth_secp256k1"]},
            {"chain_id": "plain-1", "bech32_prefix": "plain", "slip44": 60, "key_algos": ["secp256k1"]},
        ]);
        serde_json::from_value(
            json!({"chain_id": "mars-1", "bech32_prefix": "mars", "mars": {"chains": chains}}),
        )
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
            let error = check_chain(Some(&network()), "noble-1", &receiver).unwrap_err();
            assert!(error.message().ends_with("start with noble1"), "{receiver}");
            check_chain(Some(&network()), "unlisted-1", &receiver).unwrap();
        }
        for receiver in [address("noble", 1), "pfm".into()] {
            check_chain(Some(&network()), "noble-1", &receiver).unwrap();
        }
    }

    #[test]
    fn injective_takes_no_hexadecimal_receiver_even_if_it_is_not_listed() {
        let (hex, bech32) =
            ("0xf62bc854a816dfd957f0ff20e9d20b2926ac4dc8", "inj17c4us49gzm0aj4lsluswn5st9yn2cnwgu4c3s3");
        let network = network();
        for (network, chain_id) in [(Some(&network), "injective-1"), (None, "injective-888")] {
            let error = |receiver: &str| check_chain(network, chain_id, receiver).unwrap_err().message();
            assert!(error(hex).ends_with(bech32) && error(&format!(" {hex}\n")).ends_with(bech32));
            assert!(error(&hex.replace("f62", "F62").replace("dfd", "DfD")).contains("wrong checksum"));
            for malformed in [hex.to_uppercase(), hex.replace("0x", ""), hex.replace("dc8", "dc")] {
                assert!(error(&malformed).ends_with("0x and 40 hexadecimal digits"), "{malformed}");
            }
            check_chain(network, chain_id, bech32).unwrap();
        }
        assert!(check_any_chain(hex).unwrap_err().message().ends_with(bech32));
        check_chain(Some(&network), "evm-1", hex).unwrap();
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
}
