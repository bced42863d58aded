//! Runs `marsd` in a temporary home directory per test.

use std::time::Duration;

use assert_cmd::Command;
use assert_cmd::assert::Assert;
use serde_json::Value;
use tempfile::TempDir;

/// The published test mnemonic and two of its addresses.
pub const WORDS: &str = "exile fabric window taste brush brother film intact purpose pond fabric logic mail cabbage \
                         olive ignore rotate human notice spirit unfold age problem equip";
pub const MINTER: &str = "mars1qpfeuun0k8fu7quw3vst0g9g9344w6phrxt99d";
pub const TRADER: &str = "mars1a7r39n8m75r2mtcuq2cvanpawyxlsxnqr3ff4h";

/// No node listens here.
pub const DEAD_NODE: &str = "http://127.0.0.1:1";

/// The one time limit of these tests. It only catches hangs, so that a slow machine does not fail them.
pub const HANG: Duration = Duration::from_secs(300);

pub struct Home {
    pub folder: TempDir,
}

impl Home {
    /// Without a network file.
    pub fn empty() -> Self {
        Self { folder: tempfile::tempdir().unwrap() }
    }

    /// With the network file of a local test network without a node, and the keys of minter, trader and
    /// deployer.
    pub fn with_network() -> Self {
        let home = Self::empty();
        let network = serde_json::json!({
            "chain_id": "mars-local-1", "bech32_prefix": "mars",
            "fees": {"fee_tokens": [{"denom": "umars", "average_gas_price": 0.025}]},
            "apis": {"rpc": [{"address": DEAD_NODE}]},
            "assets": [
                asset("umars", "MARS", 6), asset("uusdc", "USDC", 6), asset("sats", "BTC", 8),
                {"base": "cw20:mars1usdm", "denom_units": [{"denom": "cw20:mars1usdm", "exponent": 0, "aliases": ["uusdm"]},
                 {"denom": "usdm", "exponent": 6}], "display": "usdm", "name": "USD Mars", "symbol": "USDM",
                 "type_asset": "cw20", "address": "mars1usdm"},
                {"base": "cw20:mars1xms", "denom_units": [{"denom": "cw20:mars1xms", "exponent": 0, "aliases": ["uxms"]},
                 {"denom": "xms", "exponent": 6}], "display": "xms", "name": "Mars", "symbol": "XMS",
                 "type_asset": "cw20", "address": "mars1xms"},
            ],
            "mars": {"keyring_backend": "test", "contracts": {
                "usdm": contract("mars1usdm", 1), "xms": contract("mars1xms", 2),
                "oracle": contract("mars1oracle", 3), "treasury": contract("mars1treasury", 4),
                "swap": contract("mars1swap", 5), "staking": contract("mars1staking", 6),
                "collector": contract("mars1collector", 7), "governance": contract("mars1governance", 8),
                "vesting": contract("mars1vesting", 9), "airdrop": contract("mars1airdrop", 10),
                "incentives": contract("mars1incentives", 11), "genesis": contract("mars1genesis", 12),
                "sale": contract("mars1sale", 13), "fixed-income": contract("mars1fixed-income", 14),
                "membership": contract("mars1membership", 15), "payments": contract("mars1payments", 16),
                "bridge": contract("mars1bridge", 17),
            }},
        });
        std::fs::write(home.folder.path().join("network.json"), network.to_string()).unwrap();
        for (name, index) in [("minter", "0"), ("trader", "1"), ("deployer", "9")] {
            home.run(&["keys", "add", name, "--recover", "--index", index, "--keyring-backend", "test"])
                .write_stdin(WORDS)
                .assert()
                .success();
        }
        home
    }

    pub fn network(&self) -> Value {
        serde_json::from_slice(&std::fs::read(self.folder.path().join("network.json")).unwrap()).unwrap()
    }

    pub fn edit_network(&self, edit: impl FnOnce(&mut Value)) {
        let mut network = self.network();
        edit(&mut network);
        std::fs::write(self.folder.path().join("network.json"), network.to_string()).unwrap();
    }

    /// `marsd` with these arguments and without `MARSD_` variables from the environment.
    pub fn command(&self, arguments: &[&str]) -> std::process::Command {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_marsd"));
        for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("MARSD_")) {
            command.env_remove(name);
        }
        command.env("MARSD_HOME", self.folder.path()).args(arguments);
        command
    }

    /// Like [`Home::command`], with assertions.
    pub fn run(&self, arguments: &[&str]) -> Command {
        Command::from_std(self.command(arguments))
    }

    /// Runs `marsd` and checks its exit code.
    pub fn exits(&self, code: i32, arguments: &[&str]) -> Assert {
        self.run(arguments).assert().code(code)
    }

    /// Runs `marsd --output json` and returns the error that it prints.
    pub fn error(&self, code: i32, arguments: &[&str]) -> Value {
        let assert = self.exits(code, &[arguments, &["--output", "json"]].concat());
        let output = assert.get_output();
        assert_eq!(text(&output.stdout), "", "errors have no result");
        let line = text(&output.stderr).lines().last().unwrap_or_default().to_string();
        serde_json::from_str::<Value>(&line).unwrap_or_else(|e| panic!("{line:?}: {e}"))["error"].clone()
    }

    /// Runs `marsd --output json` and returns its result.
    pub fn result(&self, arguments: &[&str]) -> Value {
        let assert = self.exits(0, &[arguments, &["--output", "json"]].concat());
        serde_json::from_slice(&assert.get_output().stdout).unwrap()
    }
}

pub fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).unwrap()
}

fn asset(denom: &str, symbol: &str, decimals: u32) -> Value {
    let display = symbol.to_lowercase();
    serde_json::json!({"base": denom, "denom_units": [{"denom": denom, "exponent": 0}, {"denom": display, "exponent": decimals}],
        "display": display, "name": symbol, "symbol": symbol})
}

fn contract(address: &str, code_id: u64) -> Value {
    serde_json::json!({"address": address, "code_id": code_id, "checksum": "00".repeat(32)})
}
