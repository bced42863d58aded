//! `marsd chain`. `tests/network --mars-chain` runs what it writes.

mod listing;
mod testnet;

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

use mars_keeper::Config;
use mars_types::Contract;
use serde_json::{Value, json};

use crate::bench::{Home, MINTER, TRADER, text};
use crate::files::{contents, fails_cleanly};

const DEPLOYER: &str = "mars1q6e7c2lzc5fc6xp9fc98lws9gjaxrdkanftlfe";
/// Written by `wasmd genesis gentx` for the chain file below. The trader signed as a Ledger does.
const GENTXS: [&str; 2] = [include_str!("gentxs/minter.json"), include_str!("gentxs/trader.json")];

/// A folder with a chain file, contracts and gentxs.
struct Launch(Home);

impl Launch {
    fn with(changes: Value) -> Self {
        let launch = Self(Home::empty());
        let mut file = json!({
            "chain_id": "marsusd-1", "chain_name": "marsusd", "bech32_prefix": "mars", "network_type": "devnet",
            "genesis_time": "2027-03-01T15:00:00Z", "artifacts": ".", "deployer": DEPLOYER,
            "operators": [MINTER, TRADER], "stake": "100000XMS", "fee_money": "10XMS",
        });
        file.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
        fs::write(launch.path("chain"), file.to_string()).unwrap();
        for file in Contract::ALL.map(|contract| contract.info().wasm) {
            let code = if file.contains("cw20") { "token" } else { file };
            fs::write(launch.path(file), format!("\0asm{code}")).unwrap();
        }
        launch
    }

    fn path(&self, name: &str) -> String {
        self.0.folder.path().join(name).display().to_string()
    }

    fn read(&self, name: &str) -> Value {
        serde_json::from_slice(&fs::read(self.path(name)).unwrap()).unwrap()
    }

    fn collect(&self, gentxs: &[&str], run: impl Fn(&Home, &[&str]) -> Value) -> Value {
        let mut arguments =
            vec!["chain".into(), "collect".into(), "--out".into(), self.path(""), self.path("chain")];
        for (number, gentx) in gentxs.iter().enumerate() {
            let path = self.path(&format!("gentx-{number}"));
            fs::write(&path, gentx).unwrap();
            arguments.push(path);
        }
        run(&self.0, &arguments.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// Runs `configure-node` with a node that prints each setting, and returns all output.
    fn configure_node(&self, flags: &[&str]) -> String {
        self.configure_node_with("echo \"$4 = $5\"", flags)
    }

    fn configure_node_with(&self, node: &str, flags: &[&str]) -> String {
        fs::write(self.path("marschaind"), format!("#!/bin/sh\n{node}")).unwrap();
        fs::set_permissions(self.path("marschaind"), fs::Permissions::from_mode(0o755)).unwrap();
        let path = format!("{}:{}", self.path(""), std::env::var("PATH").unwrap());
        let mut script = Command::new(self.path("configure-node"));
        let output = script.arg(self.path("my node")).args(flags).env("PATH", path).output().unwrap();
        text(&output.stdout) + &text(&output.stderr)
    }

    fn keeper(&self, role: &str) -> Config {
        Config::load(Path::new(&self.path(&format!("keepers/{role}.toml")))).unwrap()
    }

    fn refuses(&self, gentxs: &[&str], reason: &str) {
        let error = self.collect(gentxs, |home, arguments| home.error(3, arguments));
        assert!(error["message"].as_str().unwrap().contains(reason), "{reason}: {error}");
    }
}

#[test]
fn a_mainnet_has_fixed_supplies_slow_votes_and_pinned_codes() {
    let address = |byte: u8| mars_codec::address::encode("usdm", &[byte; 20]);
    let operators: Vec<String> = (1..=10).map(address).collect();
    let launch = Launch::with(
        json!({"network_type": "mainnet", "bech32_prefix": "usdm", "deployer": address(0), "operators": operators,
            "fee_vouchers": ["transfer/channel-0/uusdc"]}),
    );
    launch.0.result(&["chain", "genesis", &launch.path("chain"), "--out", &launch.path("")]);
    let state = &launch.read("draft-genesis.json")["app_state"];

    let coin = |amount: u64, denom| json!({"amount": amount.to_string(), "denom": denom});
    let balances = state["bank"]["balances"].as_array().unwrap();
    assert_eq!(balances.len(), 11);
    assert_eq!(
        balances[0]["coins"],
        json!([coin(10u64.pow(18), "uusdm"), coin(998_999_900_000_000, "uxms")])
    );
    assert!(balances[1..].iter().all(|one| one["coins"] == json!([coin(100_010_000_000, "uxms")])));
    assert_eq!(state["gov"]["params"]["expedited_voting_period"], "950400s");
    assert_eq!(state["slashing"]["params"]["signed_blocks_window"], "20000");
    assert_eq!(
        state["wasm"]["params"]["code_upload_access"],
        json!({"permission": "Nobody", "addresses": []})
    );
    let usdc = "ibc/8E27BA2D5493AF5636760E354E46004562C46AB7EC0CC4C1CA14E9E20E2545B5";
    let listed = [usdc, "uusdm", "uxms"].map(|denom| json!({"denom": denom, "enabled": true}));
    assert_eq!(state["bank"]["send_enabled"], json!(listed));
    let counter = |denom| json!({"denom": denom, "amount": format!("1{}", "0".repeat(36))});
    assert_eq!(state["transfer"]["total_escrowed"], json!([usdc, "uusdm", "uxms"].map(counter)));
    assert_eq!(state["circuit"]["disabled_type_urls"].as_array().unwrap().len(), 6);
    let codes = state["wasm"]["codes"].as_array().unwrap();
    assert_eq!(codes.len(), Contract::ALL.len() - 3, "the three tokens share a code, and there is no bridge");
    assert!(codes.iter().all(|code| code["pinned"] == true));
    let governance = mars_codec::address::encode("usdm", &mars_codec::address::module("gov"));
    assert!(codes.iter().all(|code| code["code_info"]["creator"] == governance));
    assert_eq!(state["staking"]["params"]["historical_entries"], 0);
}

#[test]
fn only_the_uploaders_can_upload() {
    let uploaders = json!([mars_codec::address::encode("mars", &[1; 20])]);
    let launch = Launch::with(json!({"uploaders": uploaders}));
    launch.collect(&GENTXS, Home::result);
    assert_eq!(
        launch.read("genesis.json")["app_state"]["wasm"]["params"]["code_upload_access"],
        json!({"permission": "AnyOfAddresses", "addresses": uploaders})
    );
}

#[test]
fn nodes_and_keepers_get_the_fee_coins_and_urgent_payers_of_the_chain_file() {
    let [guardian, feeder] = [1, 2].map(|byte| mars_codec::address::encode("mars", &[byte; 20]));
    let launch = Launch::with(json!({"guardian": guardian, "urgent_payers": [feeder], "accounts": [feeder],
        "fee_vouchers": ["transfer/channel-0/uusdc"], "gas_prices": {"ubusd": "0.03"},
        "test_coins": [{"denom": "ubusd", "symbol": "BUSD", "decimals": 6, "each": 1}]}));
    assert_eq!(
        launch.collect(&GENTXS, Home::result)["warnings"],
        json!([
            "each feeder must be listed as an urgent payer: feeder.toml offers only the minimum gas price"
        ])
    );
    assert_eq!(launch.read("genesis.json")["app_state"]["bank"]["balances"][4]["address"], guardian);
    assert_eq!(launch.keeper("guard").guard.unwrap().on_behalf_of.unwrap().as_ref(), guardian);
    let bids = ["feeder", "keeper", "peg"].map(|role| launch.keeper(role).chain.max_gas_price);
    assert_eq!(bids, ["0.08uxms", "8uxms", "8uxms"].map(|price| price.parse().unwrap()));

    assert!(launch.configure_node(&[]).contains("run marschaind init first"));
    fs::create_dir_all(launch.path("my node/config")).unwrap();
    fs::write(launch.path("my node/config/node_key.json"), "").unwrap();
    let (validator, public) = (launch.configure_node(&[]), launch.configure_node(&["--public"]));
    let usdc = "ibc/8E27BA2D5493AF5636760E354E46004562C46AB7EC0CC4C1CA14E9E20E2545B5";
    for line in [
        format!("minimum-gas-prices = \"0.02{usdc},0.03ubusd,0.02uusdm,0.08uxms\""),
        format!("mars.urgent-payers = [\"{feeder}\",\"{guardian}\"]"),
        "state-sync.snapshot-interval = 0".into(),
    ] {
        assert!(validator.contains(&line) && public.contains(&line), "{line}: {validator}");
    }
    assert!(validator.contains("pruning-keep-recent = \"1000\"") && !validator.contains("api.enable"));
    assert!(public.contains("pruning-keep-recent = \"6000000\"") && public.contains("api.enable = true"));
    assert_eq!(launch.read("my node/config/genesis.json"), launch.read("genesis.json"));

    fs::create_dir_all(launch.path("my node/data/blockstore.db")).unwrap();
    assert!(!launch.configure_node(&[]).contains("pruning ="));
    fs::write(launch.path("my node/config/genesis.json"), "{}").unwrap();
    assert!(launch.configure_node(&[]).contains("already run with another genesis"));
}

#[test]
fn only_a_keeper_with_a_key_of_its_own_holds_the_peg() {
    let launch = Launch::with(json!({}));
    let roles = ["keeper", "feeder", "guard", "peg"];
    let files = roles.map(|role| launch.path(&format!("keepers/{role}.toml")));
    assert_eq!(launch.collect(&GENTXS, Home::result)["keepers"], json!(files));
    let keepers = roles.map(|role| launch.keeper(role));
    assert_eq!(keepers.each_ref().map(|keeper| keeper.chain.key.as_str()), roles);
    assert_eq!(keepers.each_ref().map(|keeper| keeper.peg.is_some()), [false, false, false, true]);
    let ports = BTreeSet::from(keepers.map(|keeper| keeper.watch.metrics));
    assert_eq!(ports.len(), roles.len(), "they can share a machine");
}

#[test]
fn the_coordinator_names_the_issuer_of_usdc() {
    let example = include_str!("../../../../deploy/mars-chain/chain.toml");
    let blank: Value = toml::from_str(example).unwrap();
    let (vouchers, prices) = (&blank["fee_vouchers"], &blank["gas_prices"]);
    let unfilled =
        "\"FILL IN: transfer/channel-0/ and the denom of USDC on its issuing chain\" in fee_vouchers";
    Launch::with(json!({"fee_vouchers": vouchers, "gas_prices": prices})).refuses(&GENTXS, unfilled);
    let path = "transfer/channel-0/erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a";
    Launch::with(json!({"fee_vouchers": [path], "gas_prices": prices}))
        .refuses(&GENTXS, "\"FILL IN: the same path\" in gas_prices");

    let lower = path.to_lowercase();
    for file in [priced(&lower, "0.02"), json!({"fee_vouchers": [path], "gas_prices": {&lower: "0.02"}})] {
        Launch::with(file).refuses(&GENTXS, &format!("must be spelled {path}"));
    }

    let launch = Launch::with(priced(path, "0.02"));
    launch.collect(&GENTXS, Home::result);
    let usdc = "ibc/14769705A983F0CFD52C8574DC283FAA69626BD371C18CCD0F60F1714B1790B8";
    let listed = [usdc, "uusdm", "uxms"].map(|denom| json!({"denom": denom, "enabled": true}));
    assert_eq!(launch.read("genesis.json")["app_state"]["bank"]["send_enabled"], json!(listed));
    assert!(fs::read_to_string(launch.path("configure-node")).unwrap().contains(&format!("0.02{usdc}")));
}

#[test]
fn what_the_chain_file_omits_is_a_warning_and_no_guess() {
    let launch = Launch::with(json!({"fee_vouchers": ["transfer/channel-1/wei"]}));
    let warnings = launch.collect(&GENTXS, Home::result)["warnings"].to_string();
    for part in ["wei is not in gas_prices", "each feeder must", "no urgent_payers", "no guardian"] {
        assert!(warnings.contains(part), "{warnings}");
    }
    assert!(!fs::read_to_string(launch.path("configure-node")).unwrap().contains("ibc/"));
    assert_eq!(launch.keeper("feeder").chain.max_gas_price, "8uxms".parse().unwrap());
    assert_eq!(launch.keeper("guard").guard.unwrap().on_behalf_of, None);
}

#[test]
fn everybody_collects_the_same_genesis() {
    let first = Launch::with(json!({})).collect(&GENTXS, Home::result);
    let second = Launch::with(json!({})).collect(&[GENTXS[1], GENTXS[0]], Home::result);
    assert_eq!(first["sha256"], second["sha256"]);
    assert_eq!([0, 1].map(|at| first["validators"][at]["verified"].clone()), [true, false]);
}

#[test]
fn gentxs_that_would_stop_the_launch_are_refused() {
    let [minter, trader] = GENTXS;
    let launch = Launch::with(json!({}));
    launch.refuses(&[minter], &format!("no gentx: {TRADER}"));
    launch.refuses(&[minter, trader, minter], "the second one");
    launch.refuses(&[&minter.replace("\"minter\"", "\"other\""), trader], "changed afterwards");
    let [first, mut second] = GENTXS.map(|gentx| serde_json::from_str::<Value>(gentx).unwrap());
    second["body"]["messages"][0]["pubkey"] = first["body"]["messages"][0]["pubkey"].clone();
    launch.refuses(&[minter, &second.to_string()], "same consensus key");

    Launch::with(json!({"chain_id": "marsusd-2"})).refuses(&GENTXS, "not signed for marsusd-2");
    Launch::with(json!({"stake": "50XMS"})).refuses(&GENTXS, "stakes 100000000000uxms, not 50000000uxms");
    Launch::with(json!({"operators": [MINTER]})).refuses(&GENTXS, "not among the operators");
}

fn priced(voucher: &str, gas_price: &str) -> Value {
    json!({"fee_vouchers": [voucher], "gas_prices": {voucher: gas_price}})
}

#[test]
fn a_high_gas_price_of_an_unknown_coin_is_a_warning() {
    let launch = Launch::with(priced("transfer/channel-1/inj", "160000000"));
    let warnings = launch.collect(&GENTXS, Home::result)["warnings"].to_string();
    assert!(warnings.contains("costs 160000000 base units of transfer/channel-1/inj"), "{warnings}");
}

#[test]
fn the_genesis_time_can_be_in_any_zone() {
    for time in ["'2027-03-01T15:00:00+00:00'", "'2027-03-01 15:00 UTC'", "2027-03-02T00:00:00+09:00"] {
        let launch = Launch::with(json!({"genesis_time": "TIME"}));
        let file = toml::to_string(&launch.read("chain")).unwrap().replace("\"TIME\"", time);
        fs::write(launch.path("chain"), file).unwrap();
        launch.collect(&GENTXS, Home::result);
        assert_eq!(launch.read("genesis.json")["genesis_time"], "2027-03-01T15:00:00Z", "{time}");
    }
}

#[test]
fn mistakes_in_the_chain_file_are_refused() {
    for (changes, reason) in [
        (json!({"network_type": "mainnet"}), "10 to 100 operators, not 2"),
        (json!({"network_type": "testnet"}), "published test account"),
        (json!({"deployer": mars_codec::address::encode("inj", &[1; 20])}), "like mars1…"),
        (json!({"network_type": "testnet", "bech32_prefix": "usdm"}), "published test account"),
        (json!({"bech32_prefix": "Ü s"}), "must consist of lowercase letters"),
        (json!({"pretty_name": "M".repeat(30)}), "M Devnet\" is longer than the 36 characters"),
        (json!({"accounts": [DEPLOYER]}), "listed twice"),
        (json!({"stake": "1249990XMS"}), "add up to 2,500,000 XMS"),
        (json!({"stake": "100uxms"}), "needs 1 XMS"),
        (json!({"fee_money": "50000XMS"}), "below half of the 200,000 XMS"),
        (json!({"fee_vouchers": ["uusdc"]}), "not a path like"),
        (json!({"fee_vouchers": ["transfer/channel-00/uusdc"]}), "not a path like"),
        (json!({"gas_prices": {"USDC": "0.02"}}), "neither in fee_vouchers"),
        (json!({"urgent_payers": ["'; id"]}), "not the address of an account"),
        (json!({"guardian": DEPLOYER}), "listed twice"),
        (json!({"genesis_time": "tomorrow"}), "not a time"),
        (json!({"genesis_time": "2027-03-01T15:00:00"}), "with its zone"),
        (priced("transfer/channel-0/uusdc", "20000"), "is 20000, and the limit is 5000"),
        (
            json!({
                "test_coins": [{"denom": "sats", "symbol": "BTC", "decimals": 8, "each": 1}],
                "gas_prices": {"sats": "500001"},
            }),
            "the limit is 500000",
        ),
        (json!({"test_coins": [{"denom": "uusdm", "symbol": "FREE", "decimals": 6, "each": 1}]}), "is taken"),
    ] {
        Launch::with(changes).refuses(&GENTXS, reason);
    }
    let example = concat!(env!("CARGO_MANIFEST_DIR"), "/../../deploy/mars-chain/chain.toml");
    let error = Home::empty().error(3, &["chain", "genesis", example, "--out", "unused"]);
    assert!(error["message"].as_str().unwrap().contains("genesis_time \"FILL IN"), "{error}");
}

#[test]
fn a_full_disk_leaves_the_files_of_a_launch_as_they_were() {
    let launch = Launch::with(json!({}));
    launch.collect(&GENTXS, Home::result);
    let folder = launch.0.folder.path();
    launch.collect(&GENTXS, |home, arguments| {
        fails_cleanly(home, folder, 1, arguments);
        Value::Null
    });
    let registry = ["chain", "registry", "--out", &launch.path("registry")];
    launch.0.result(&registry);
    // The new chain.json fits, and the list of assets does not.
    launch.0.edit_network(|network| {
        network["pretty_name"] = json!("Another");
        network["assets"] = json!([mars_client::network::Asset::cw20(MINTER, "USDM", 6)]);
        network["assets"][0]["description"] = json!("long ".repeat(1_000));
    });
    fails_cleanly(&launch.0, folder, 8, &registry);

    let config = folder.join("my node/config");
    fs::create_dir_all(&config).unwrap();
    for name in ["node_key.json", "genesis.json", "config.toml", "app.toml"] {
        fs::write(config.join(name), "old").unwrap();
    }
    let before = contents(&config);
    // Like the real node, this one writes in place.
    let write = r#"echo "$4" >"$7/config/$3.toml""#;
    let output = launch.configure_node_with(&format!("{write}; [ $3 != app ] || ! echo full"), &[]);
    assert_eq!((output.as_str(), contents(&config)), ("full\n", before));
    launch.configure_node_with(write, &[]);
    assert_eq!(fs::read_to_string(config.join("app.toml")).unwrap(), "min-retain-blocks\n");
}

#[test]
fn the_registry_lists_each_token_once_as_a_coin() {
    let launch = Launch::with(json!({}));
    launch.collect(&GENTXS, Home::result);
    launch.0.edit_network(|network| {
        network["assets"] = json!([mars_client::network::Asset::cw20(MINTER, "USDM", 6)]);
        network["assets"][0]["description"] = json!("A dollar");
    });
    launch.refuses(&GENTXS, "network.json exists with other content");

    let registry = ["chain", "registry", "--out", &launch.path("registry")];
    launch.0.result(&registry);
    let (chain, list) = (launch.read("registry/chain.json"), launch.read("registry/assetlist.json"));
    assert_eq!((chain.get("mars"), chain.get("assets")), (None, None));
    assert_eq!(chain["fees"]["fee_tokens"][0]["denom"], "uusdm");
    let bases: Vec<&Value> = list["assets"].as_array().unwrap().iter().map(|asset| &asset["base"]).collect();
    assert_eq!(bases, ["uxms", "uusdm"]);
    assert_eq!(list["assets"][1]["description"], "A dollar");
    assert_eq!(launch.read("registry/keplr/marsusd.json")["isTestnet"], true);

    launch.0.edit_network(|network| {
        network["network_type"] = json!("mainnet");
        network["chain_id"] = json!("mars-test-7");
        network["assets"] = json!([mars_client::network::Asset::native("ibc/8E27", "USDC", 6)]);
        network["fees"]["fee_tokens"][1] = json!({"denom": "ibc/8E27", "low_gas_price": 0.02});
    });
    launch.0.result(&registry);
    let keplr = launch.read("registry/keplr/mars-test.json");
    assert_eq!(keplr.get("isTestnet"), None);
    let symbols = |list: &str| {
        keplr[list].as_array().unwrap().iter().map(|coin| &coin["coinDenom"]).collect::<Vec<_>>()
    };
    assert_eq!(symbols("currencies"), ["XMS", "USDM"]);
    assert_eq!(symbols("feeCurrencies"), ["USDM", "USDC"]);
    assert_eq!(
        keplr["feeCurrencies"][1]["gasPriceStep"],
        json!({"low": 0.02, "average": 0.02, "high": 0.02})
    );

    launch.0.edit_network(|network| network["staking"] = json!({}));
    launch.0.error(3, &registry);
}

#[test]
fn a_foreign_coin_needs_a_free_symbol_and_its_real_denom() {
    let home = Home::with_network();
    for (symbol, denom, reason) in [
        ("USDM", "uusdm", "already stands for"),
        ("EURC", "ibc/27394F", "voucher's path"),
        ("EURC", "erc20:0xa00c59ff5a080d2b954d0c75e46e22a0c371235a", "must be spelled erc20:0xa00C59fF"),
    ] {
        let command = format!(
            "chain add-coin {symbol} --denom {denom} --channel channel-0 --decimals 6 --origin a --origin-id a-1"
        );
        let error = home.error(2, &command.split(' ').collect::<Vec<_>>());
        assert!(error["message"].as_str().unwrap().contains(reason), "{error}");
    }
}
