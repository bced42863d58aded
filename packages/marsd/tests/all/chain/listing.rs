//! The name, logos and price ids that wallets get.

use std::fs;

use mars_client::network::Asset;
use serde_json::{Value, json};

use super::{GENTXS, Launch};
use crate::bench::{Home, MINTER};

const REGISTRY: &str = "https://raw.githubusercontent.com/cosmos/chain-registry/master";
const KEPLR: &str = "https://raw.githubusercontent.com/chainapsis/keplr-chain-registry/main";

/// Exports a network whose XMS has the `extra` field. Returns the chain, its assets and Keplr's entry.
fn export(launch: &Launch, kind: &str, (extra, value): (&str, Value)) -> [Value; 3] {
    launch.collect(&GENTXS, Home::result);
    launch.0.edit_network(|network| {
        network["network_type"] = json!(kind);
        network["assets"] = json!([Asset::cw20(MINTER, "XMS", 6)]);
        network["assets"][0][extra] = value;
    });
    launch.0.result(&["chain", "registry", "--out", &launch.path("out")]);
    ["chain", "assetlist", "keplr/marsusd"].map(|file| launch.read(&format!("out/{file}.json")))
}

#[test]
fn a_practice_network_says_so_in_its_name_and_keeps_its_genesis() {
    let unnamed = Launch::with(json!({})).collect(&GENTXS, Home::result);
    for (given, shown) in [(" Mars ", "Mars Devnet"), ("Mars devnet 2", "Mars devnet 2")] {
        let launch = Launch::with(json!({"pretty_name": given}));
        assert_eq!(launch.collect(&GENTXS, Home::result)["sha256"], unnamed["sha256"]);
        assert_eq!(launch.read("network.json")["pretty_name"], shown);
    }
}

#[test]
fn each_registry_hosts_its_logos_and_only_a_mainnet_has_prices() {
    for (kind, folder, id) in
        [("mainnet", "marsusd", json!("example")), ("testnet", "testnets/marsusd", Value::Null)]
    {
        let launch = Launch::with(json!({"pretty_name": "Mars"}));
        let [chain, list, keplr] = export(&launch, kind, ("coingecko_id", json!("example")));
        assert_eq!(keplr["chainName"], chain["pretty_name"]);
        let (assets, coins) = (&list["assets"], &keplr["currencies"]);
        for (name, entry, in_keplr) in [
            ("chain", &chain, &keplr["chainSymbolImageUrl"]),
            ("xms", &assets[0], &coins[0]["coinImageUrl"]),
            ("usdm", &assets[1], &coins[1]["coinImageUrl"]),
        ] {
            assert_eq!(entry["logo_URIs"]["png"], format!("{REGISTRY}/{folder}/images/{name}.png"));
            assert_eq!(entry["images"][0], entry["logo_URIs"]);
            assert_eq!(*in_keplr, format!("{KEPLR}/images/marsusd/{name}.png"));
            for images in ["images", "keplr/images/marsusd"] {
                let png = fs::read(launch.path(&format!("out/{images}/{name}.png"))).unwrap();
                assert_eq!(png[16..24], [256u32.to_be_bytes(); 2].concat(), "width and height");
            }
        }
        assert_eq!(assets[0]["coingecko_id"], id);
        // Keplr requires the id wherever the coin appears.
        for xms in [&coins[0], &keplr["feeCurrencies"][1], &keplr["stakeCurrency"]] {
            assert_eq!(xms["coinGeckoId"], id);
        }
        assert_eq!(coins[1].get("coinGeckoId"), None);
    }
}

#[test]
fn a_logo_in_the_network_file_replaces_ours() {
    let (launch, own) =
        (Launch::with(json!({})), json!({"svg": format!("{REGISTRY}/marsusd/images/own.svg")}));
    let [_, list, _] = export(&launch, "mainnet", ("logo_URIs", own.clone()));
    assert_eq!(list["assets"][0]["logo_URIs"], own);
    assert!(!fs::exists(launch.path("out/images/xms.png")).unwrap());
}
