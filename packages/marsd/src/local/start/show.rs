//! The announcement of a running chain: for people, for programs, and in the ready file.

use std::path::PathBuf;

use serde_json::{Value, json};

use crate::local::test_accounts::{self, TestAccount};
use crate::output::Output;
use crate::output::table::fields;

const MEMORY_ONLY: &str = "memory only, lost when the chain stops";

/// Endpoints and accounts of a running chain.
pub struct Announcement {
    pub chain_id: String,
    pub height: u64,
    pub mining: String,
    pub rpc: String,
    pub rest: String,
    pub grpc: String,
    pub faucet: Option<String>,
    pub metrics: Option<String>,
    /// Where the chain is stored, or none if it is only in memory.
    pub home: Option<PathBuf>,
    /// The network file that points other commands to this chain.
    pub network: Option<PathBuf>,
    /// The published test accounts, if the chain has them.
    pub accounts: Vec<TestAccount>,
}

impl Announcement {
    /// Only a chain in this process has metrics that we know of.
    fn is_embedded(&self) -> bool {
        self.metrics.is_some()
    }

    pub fn json(&self) -> Value {
        let accounts = self.accounts.iter().map(
            |account| json!({ "index": account.index, "name": account.name, "address": account.address }),
        );
        let mnemonic = if self.accounts.is_empty() { None } else { Some(test_accounts::mnemonic()) };
        json!({
            "chain_id": self.chain_id,
            "pid": std::process::id(),
            "rpc": self.rpc,
            "websocket": format!("{}/websocket", self.rpc.replacen("http", "ws", 1)),
            "rest": self.rest,
            "grpc": self.grpc,
            "faucet": self.faucet,
            "metrics": self.metrics,
            "home": self.home,
            "network": self.network,
            "accounts": accounts.collect::<Vec<_>>(),
            "mnemonic": mnemonic,
        })
    }

    /// The test accounts and the endpoints, for people.
    pub fn tables(&self) -> String {
        let mut text = String::new();
        if !self.accounts.is_empty() {
            text.push_str("TEST accounts with published keys: never send them anything of value\n");
            text.push_str(
                &fields(
                    self.accounts
                        .iter()
                        .map(|account| (format!("{:>2} {}", account.index, account.name), account.address)),
                )
                .to_string(),
            );
            text.push_str(&format!(
                "\nAccount N is the key at m/44'/118'/0'/0/N of\n  {}\n\n",
                test_accounts::mnemonic()
            ));
        }
        let path = |path: &PathBuf| path.display().to_string();
        let rows = [
            ("chain", Some(format!("{} at height {}, {}", self.chain_id, self.height, self.mining))),
            ("RPC", Some(self.rpc.clone())),
            ("REST", Some(self.rest.clone())),
            ("gRPC", Some(self.grpc.trim_start_matches("http://").to_string())),
            ("faucet", Some(self.faucet.clone().unwrap_or_else(|| "off".to_string()))),
            ("metrics", self.metrics.clone()),
            (
                "stored in",
                Some(self.home.as_ref().map_or(MEMORY_ONLY.into(), path)).filter(|_| self.is_embedded()),
            ),
            ("network file", Some(self.network.as_ref().map_or("-".into(), path))),
        ];
        let rows = rows.into_iter().filter_map(|(name, value)| Some((name, value?)));
        text.push_str(&format!("{}\n", fields(rows)));
        text
    }

    pub fn output(&self) -> Output {
        let mut text = self.tables();
        if self.network.is_some() {
            text.push_str("In another terminal: marsd tx bank send trader 5MARS --from minter\n");
        } else if !self.accounts.is_empty() {
            text.push_str(&format!(
                "In another terminal: marsd tx bank send trader 5MARS --from minter --node {}\n",
                self.rpc
            ));
        }
        text.push_str("Stop it with Ctrl-C.");
        Output::new(self.json(), text).with_brief(&self.rpc)
    }
}
