//! Files written by earlier releases can still be read.

use std::fs;
use std::path::PathBuf;

use mars_client::coins::Coins;
use mars_client::keyring::{Backend, Keyring};
use mars_client::network::Network;
use mars_client::protocol::airdrop::{Entry, Published};
use mars_client::protocol::delegator;
use mars_client::protocol::drop_list::DropList;
use mars_merkle::{Leaf, root_of};
use serde_json::json;

/// The first of the published test accounts.
const MINTER: &str = "mars1qpfeuun0k8fu7quw3vst0g9g9344w6phrxt99d";

fn stored(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.1.0").join(name)
}

fn stored_by_0_15(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.15.0").join(name)
}

#[test]
fn keyrings() {
    for (backend, passphrase) in [(Backend::Test, None), (Backend::File, Some("correct-horse"))] {
        let keyring = Keyring::new(&stored(""), backend);
        assert_eq!(keyring.list().unwrap().len(), 1);
        let address = |key: mars_client::keyring::PublicKey| key.address("mars").unwrap().to_string();
        assert_eq!(address(keyring.show("minter").unwrap().public), MINTER, "{backend}");
        assert_eq!(address(keyring.open("minter", passphrase).unwrap().public()), MINTER, "{backend}");
    }
}

/// Written by a deployment of 0.1.0. Saving it again must not change it.
#[test]
fn network_file() {
    let network = Network::load(&stored("network.json")).unwrap();
    assert_eq!(network.chain_id, "mars-local-1");
    assert_eq!(network.mars.contracts.len(), 8);
    let treasury = &network.contract("treasury").unwrap().address;
    assert!(treasury.starts_with("mars1") && treasury.len() == 63, "{treasury}");
    assert_eq!(network.assets.iter().filter(|asset| asset.cw20_address().is_some()).count(), 2);
    let folder = tempfile::tempdir().unwrap();
    let copy = folder.path().join("network.json");
    network.save(&copy).unwrap();
    assert_eq!(fs::read_to_string(copy).unwrap(), fs::read_to_string(stored("network.json")).unwrap());
}

/// Saving it again must not change it.
#[test]
fn network_file_with_coins_and_a_delegator() {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../marsd/tests/stored/0.16.0/network.json");
    let network = Network::load(&path).unwrap();
    let denoms: Vec<&str> = Coins::of(&network).pairs().map(|pair| pair.denom).collect();
    assert_eq!(denoms, ["uusdm", "uxms"]);
    assert_eq!(delegator::listed(&network)[0].name, "delegator-name");
    let folder = tempfile::tempdir().unwrap();
    let copy = folder.path().join("network.json");
    network.save(&copy).unwrap();
    assert_eq!(fs::read_to_string(copy).unwrap(), fs::read_to_string(path).unwrap());
}

/// The root is on a chain, so the proofs must never change.
#[test]
fn published_airdrop_list() {
    let list = Published::open(&stored_by_0_15("airdrop")).unwrap();
    let summary = &list.summary;
    assert_eq!(list.recount().unwrap(), (summary.root.clone(), 3, 1_250_500_001));
    let claim = list.claim(MINTER).unwrap().unwrap();
    assert_eq!(claim.amount, 1_000_000_000);
    let (contract, label) = (summary.contract.as_str(), summary.label.as_str());
    let leaf = Leaf { contract, label, index: claim.index, account: MINTER, amount: claim.amount };
    assert_eq!(hex::encode(root_of(leaf.hash().unwrap(), claim.index, &claim.proof)), summary.root);
}

#[test]
fn published_drop_list() {
    let list = DropList::load(&stored_by_0_15("drop-1.json")).unwrap();
    let entry = |(account, limit): (&String, &u32)| Entry {
        account: account.clone(),
        amount: u128::from(*limit) * 1_000_000,
    };
    let entries: Vec<Entry> = list.limits.iter().map(entry).collect();
    assert_eq!(DropList::new(&list.chain_id, &list.contract, list.drop, &entries).unwrap(), list);
    let (limit, proof) = list.proof(MINTER).unwrap();
    assert_eq!((entries.len(), limit, proof.len()), (3, 2, 1));
}

/// Saving it again must keep the settings that only the web app reads.
#[test]
fn network_file_with_another_chain_and_a_rate_source() {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.18.0/network.json");
    let folder = tempfile::tempdir().unwrap();
    let copy = folder.path().join("network.json");
    Network::load(&path).unwrap().save(&copy).unwrap();
    let mars = Network::load(&copy).unwrap().mars;
    assert_eq!(mars.other["rate_sources"], json!(["https://rates.example.org/latest"]));
    let [injective] = mars.chains.as_slice() else { panic!("{:?}", mars.chains) };
    assert_eq!(injective.chain_id, "injective-1");
    assert_eq!(injective.other["key_algos"], json!(["ethsecp256k1"]));
    assert_eq!(injective.other["extra_codecs"], json!(["injective"]));
}

/// Saving a file again must keep its peers, and the operator, logos and price ids of 0.21.0.
#[test]
fn network_file_with_peers() {
    for file in ["../marsd/tests/stored/0.19.0/mars-chain/network.json", "tests/stored/0.21.0/network.json"] {
        let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(file);
        let folder = tempfile::tempdir().unwrap();
        let copy = folder.path().join("network.json");
        Network::load(&path).unwrap().save(&copy).unwrap();
        assert_eq!(fs::read_to_string(copy).unwrap(), fs::read_to_string(path).unwrap(), "{file}");
    }
}
