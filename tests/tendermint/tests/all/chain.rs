//! An embedded chain in a process of its own, and its accounts.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::{env, fs};

use cosmrs::bank::MsgSend;
use cosmrs::crypto::secp256k1::SigningKey;
use cosmrs::tx::{Body, Fee, Msg, SignDoc, SignerInfo};
use cosmrs::{AccountId, Any, Coin};
use serde_json::{Value, json};
use tempfile::TempDir;
use tendermint_rpc::HttpClient;

pub const CHAIN: &str = "mars-local-1";

/// One of the two accounts of the genesis.
pub struct Account {
    key: SigningKey,
    pub number: u64,
    pub address: AccountId,
}

impl Account {
    pub fn numbered(number: u8) -> Self {
        let key = SigningKey::from_slice(&[7 + number; 32]).unwrap();
        let address = key.public_key().account_id("mars").unwrap();
        Self { key, number: number.into(), address }
    }

    /// A transfer to the account itself.
    pub fn send(&self, amount: u128) -> Any {
        let (from_address, to_address) = (self.address.clone(), self.address.clone());
        let amount = vec![Coin::new(amount, "umars").unwrap()];
        MsgSend { from_address, to_address, amount }.to_any().unwrap()
    }

    pub fn sign(&self, msg: Any, chain: &str, sequence: u64) -> Vec<u8> {
        let fee = Fee::from_amount_and_gas(Coin::new(1_000, "umars").unwrap(), 20_000_000_u64);
        let info = SignerInfo::single_direct(Some(self.key.public_key()), sequence).auth_info(fee);
        let body = Body::new([msg], "by cosmrs", 0_u16);
        let doc = SignDoc::new(&body, &info, &chain.parse().unwrap(), self.number).unwrap();
        doc.sign(&self.key).unwrap().to_bytes().unwrap()
    }
}

/// A signed transfer from the first account.
pub fn transfer(sequence: u64) -> Vec<u8> {
    let account = Account::numbered(0);
    account.sign(account.send(1), CHAIN, sequence)
}

/// Runs `marsd start` until it is dropped. Each transaction gets a block.
pub struct Chain {
    process: Child,
    rpc: String,
    home: TempDir,
}

fn marsd(home: &TempDir) -> Command {
    let mut command = Command::new(env::var_os("MARSD").expect("MARSD names the binary"));
    command.env_clear().arg("--home").arg(home.path()).args(["--output", "json"]);
    command
}

impl Chain {
    pub fn start() -> Self {
        let home = tempfile::tempdir().unwrap();
        let funded =
            |number| json!({ "address": Account::numbered(number).address, "coins": "1000000000umars" });
        let genesis = json!({
            "chain_id": CHAIN,
            "prefix": "mars",
            "time": 1_767_225_600_000_000_000_u64,
            "bond_denom": "umars",
            "accounts": [funded(0), funded(1)],
        });
        let file = home.path().join("genesis.json");
        fs::write(&file, genesis.to_string()).unwrap();

        let mut start = marsd(&home);
        start.args(["start", "--memory", "--no-faucet", "--log-level", "warn", "--genesis"]).arg(file);
        start.args(["--rpc-port", "0", "--rest-port", "0", "--grpc-port", "0"]);
        let mut chain =
            Self { process: start.stdout(Stdio::piped()).spawn().unwrap(), rpc: String::new(), home };
        let mut announcement = String::new();
        BufReader::new(chain.process.stdout.as_mut().unwrap()).read_line(&mut announcement).unwrap();
        chain.rpc = serde_json::from_str::<Value>(&announcement).unwrap()["rpc"].as_str().unwrap().to_owned();
        chain
    }

    pub fn mine_empty_block(&self) {
        let output = marsd(&self.home).args(["dev", "mine", "1", "--node", &self.rpc]).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }

    pub fn http(&self) -> HttpClient {
        HttpClient::new(self.rpc.as_str()).unwrap()
    }

    pub fn websocket_url(&self) -> String {
        format!("{}/websocket", self.rpc.replacen("http", "ws", 1))
    }
}

impl Drop for Chain {
    fn drop(&mut self) {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
    }
}
