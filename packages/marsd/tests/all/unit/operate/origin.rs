use mars_client::network::{Asset, Network};
use marsd::tested::AddCoin;
use serde_json::json;
use tempfile::TempDir;

const USDC: &str = "erc20:0xAb";

fn registry() -> TempDir {
    let chain = json!({
        "chain_name": "injective", "chain_id": "injective-1", "bech32_prefix": "inj", "slip44": 60,
        "key_algos": ["ethsecp256k1"], "extra_codecs": ["injective"], "peers": {},
        "apis": {"rpc": [{"address": "https://a.example"}, {"address": "https://b.example"}]},
        "fees": {"fee_tokens": [{"denom": "inj", "average_gas_price": 700_000_000}]},
    });
    let assets = [("inj", "INJ", 18), ("peggy0x1", "USDT", 6), (USDC, "USDC", 6)]
        .map(|(denom, symbol, decimals)| Asset::native(denom, symbol, decimals));
    let folder = tempfile::tempdir().unwrap();
    for (name, content) in [("chain.json", chain), ("assetlist.json", json!({"assets": assets}))] {
        std::fs::write(folder.path().join(name), content.to_string()).unwrap();
    }
    folder
}

fn command(folder: &TempDir) -> AddCoin {
    AddCoin {
        symbol: "USDC".into(),
        channel: "channel-0".into(),
        denom: USDC.into(),
        decimals: 6,
        origin: "injective".into(),
        origin_id: "injective-1".into(),
        origin_folder: Some(folder.path().into()),
        gas_price: None,
    }
}

#[test]
fn a_chain_is_listed_once_with_its_keys_its_fee_coin_and_every_added_coin() {
    let (folder, mut chains) = (registry(), vec![]);
    for base in [USDC, "peggy0x1", USDC] {
        assert_eq!(command(&folder).list_origin(&mut chains, base).unwrap(), None);
    }
    let [chain] = chains.as_slice() else { panic!("{chains:?}") };
    assert_eq!(chain.assets.iter().map(|asset| &asset.symbol).collect::<Vec<_>>(), ["INJ", "USDC", "USDT"]);
    let keys = json!({"slip44": 60, "key_algos": ["ethsecp256k1"], "extra_codecs": ["injective"]});
    assert_eq!(json!(chain.other), keys);
}

#[test]
fn a_second_run_does_not_restore_removed_nodes() {
    let (folder, mut chains) = (registry(), Vec::<Network>::new());
    command(&folder).list_origin(&mut chains, USDC).unwrap();
    chains[0].apis.rpc.pop().unwrap();
    command(&folder).list_origin(&mut chains, "peggy0x1").unwrap();
    assert_eq!(chains[0].apis.rpc.len(), 1);
}

#[test]
fn arguments_are_checked_against_the_registry() {
    let folder = registry();
    let error = |command: AddCoin| command.list_origin(&mut vec![], USDC).unwrap_err().message();
    assert!(error(AddCoin { decimals: 18, ..command(&folder) }).contains("has 6 decimals"));
    assert!(
        error(AddCoin { origin_id: "noble-1".into(), ..command(&folder) }).contains("describes injective")
    );
    let warning = |command: AddCoin| command.list_origin(&mut vec![], "erc20:0xab").unwrap().unwrap();
    assert!(warning(command(&folder)).contains("its case"));
    assert!(warning(AddCoin { origin_folder: None, ..command(&folder) }).contains("--origin-folder"));
}
