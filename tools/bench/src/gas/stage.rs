//! A chain with named accounts and contracts, on which actions are measured one by one.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use mars_node::dev::Account;
use mars_node::proto::cosmos::bank::v1beta1::MsgSend;
use mars_node::proto::cosmos::base::v1beta1 as proto;
use mars_node::proto::wasm::{MsgExecuteContract, MsgInstantiateContract};
use mars_node::proto::{Any, any};
use mars_node::{Coin, Dev, Genesis, Included};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::cost::Cost;

/// The accounts, each with coins of every kind.
pub const ROLES: [&str; 10] =
    ["owner", "guardian", "minter", "trader", "staker", "voter", "keeper", "feeder1", "feeder2", "feeder3"];
const PREFIX: &str = "mars";
const COINS: &str = "1000000000000000sats,1000000000000000ubusd,1000000000000000umars,1000000000000000uusdc";
/// The same gas limit for all transactions, so that it does not affect their size. The fee is that of the
/// local chain.
const GAS: u64 = 40_000_000;
const FEE: u128 = 1_000_000;

pub struct Stage {
    pub dev: Dev,
    addresses: BTreeMap<String, String>,
    names: BTreeMap<String, String>,
    codes: u64,
    instances: u64,
}

/// A step before the measured action.
#[derive(Clone)]
pub enum Step {
    Send(&'static str, Vec<Any>),
    /// Seconds.
    Wait(u64),
}

/// An action to measure.
#[derive(Clone)]
pub struct Action {
    pub name: &'static str,
    pub before: Vec<Step>,
    pub by: &'static str,
    pub messages: Vec<Any>,
    /// Whether the transaction did what the name says. A transaction can succeed without doing so.
    pub is_as_named: fn(&Cost) -> bool,
}

impl Action {
    pub fn of(name: &'static str, by: &'static str, messages: Vec<Any>) -> Self {
        Self { name, before: vec![], by, messages, is_as_named: |_| true }
    }

    pub fn after(self, before: impl Into<Vec<Step>>) -> Self {
        Self { before: before.into(), ..self }
    }

    pub fn verified_by(self, is_as_named: fn(&Cost) -> bool) -> Self {
        Self { is_as_named, ..self }
    }
}

impl Stage {
    pub async fn new() -> Self {
        let genesis = Genesis::new("mars-local-1", PREFIX, "umars");
        let dev = Dev::builder().genesis(genesis).accounts(ROLES.len() as u32, COINS).start().await.unwrap();
        let (addresses, names) = Default::default();
        let stage = Self { dev, addresses, names, codes: 0, instances: 0 };
        // The first transaction of an account costs more, because it stores the public key.
        for role in ROLES {
            stage.send(role, vec![stage.coins(role, role, "umars", 1)]).await;
        }
        stage
    }

    /// The address of a contract or account.
    pub fn at(&self, name: &str) -> &str {
        match self.addresses.get(name) {
            Some(address) => address,
            None => self.account(name).address(),
        }
    }

    pub fn account(&self, role: &str) -> &Account {
        let index = ROLES.iter().position(|known| *known == role);
        self.dev.account(index.unwrap_or_else(|| panic!("there is no account {role}"))).unwrap()
    }

    pub fn name_of(&self, address: &str) -> &str {
        &self.names[address]
    }

    pub fn name(&mut self, name: &str, address: &str) {
        self.names.insert(address.into(), name.into());
        self.addresses.insert(name.into(), address.into());
    }

    /// Stores a wasm file and returns its code id.
    pub async fn store(&mut self, wasm: &Path) -> u64 {
        let code = std::fs::read(wasm).unwrap_or_else(|error| panic!("{}: {error}", wasm.display()));
        self.store_bytes(code).await
    }

    pub async fn store_bytes(&mut self, code: Vec<u8>) -> u64 {
        self.codes = self.dev.store_code(self.account("owner"), code).await.unwrap();
        self.codes
    }

    /// The address of a future contract: its code id and number, counted from 1.
    pub fn future_address(code: u64, instance: u64) -> String {
        mars_node::address::encode(PREFIX, &mars_node::wasm::classic(code, instance))
    }

    /// Instantiates a contract with the owner as admin.
    pub async fn instantiate(&mut self, name: &str, code: u64, msg: &impl Serialize) -> String {
        self.instances += 1;
        let address = Self::future_address(code, self.instances);
        let owner = self.at("owner").to_owned();
        let instantiate = MsgInstantiateContract {
            sender: owner.clone(),
            admin: owner,
            code_id: code,
            label: name.into(),
            msg: serde_json::to_vec(msg).unwrap(),
            funds: vec![],
        };
        self.send("owner", vec![any(&instantiate)]).await;
        self.name(name, &address);
        address
    }

    /// Registers a contract that was created by another one.
    pub fn register(&mut self, name: &str, address: &str) {
        self.instances += 1;
        self.name(name, address);
    }

    /// A message that sends coins.
    pub fn coins(&self, from: &str, to: &str, denom: &str, amount: u128) -> Any {
        let (from_address, to_address) = (self.at(from).into(), self.at(to).into());
        let amount = vec![proto::Coin { denom: denom.into(), amount: amount.to_string() }];
        any(&MsgSend { from_address, to_address, amount })
    }

    /// A message that executes a contract, by the sender's address.
    pub fn call_of(&self, sender: &str, contract: &str, msg: &impl Serialize, funds: &[(&str, u128)]) -> Any {
        let coin = |(denom, amount): &(&str, u128)| proto::Coin {
            denom: (*denom).into(),
            amount: amount.to_string(),
        };
        any(&MsgExecuteContract {
            sender: sender.into(),
            contract: self.at(contract).into(),
            msg: serde_json::to_vec(msg).unwrap(),
            funds: funds.iter().map(coin).collect(),
        })
    }

    /// A message that executes a contract, by the sender's role.
    pub fn call(&self, by: &str, contract: &str, msg: &impl Serialize, funds: &[(&str, u128)]) -> Any {
        self.call_of(self.at(by), contract, msg, funds)
    }

    pub fn ask<T: DeserializeOwned>(&self, contract: &str, msg: &impl Serialize) -> T {
        self.dev.smart(self.at(contract), msg).unwrap()
    }

    /// Signs a transaction and sends it in its own block.
    pub async fn send(&self, by: &str, messages: Vec<Any>) -> Included {
        let fee = [Coin { denom: "umars".into(), amount: FEE.into() }];
        let signed = self.dev.sign(self.account(by), messages, GAS, &fee).unwrap();
        let sent = self.dev.node().broadcast(signed).await.unwrap();
        let included = sent.included.unwrap_or_else(|| panic!("rejected: {:?}", sent.check));
        let result = included.result().unwrap();
        assert_eq!(result.code, 0, "{by}: {}", result.log);
        included
    }

    /// Moves the time forward and produces an empty block.
    pub async fn wait(&self, seconds: u64) {
        self.dev.increase_time(Duration::from_secs(seconds)).await.unwrap();
        self.dev.mine(1, None).await.unwrap();
    }

    /// Measures an action and reverts it.
    pub async fn measure(&self, action: &Action) -> Cost {
        let before = self.dev.snapshot().await.unwrap();
        for step in &action.before {
            match step {
                Step::Send(by, messages) => drop(self.send(by, messages.clone()).await),
                Step::Wait(seconds) => self.wait(*seconds).await,
            }
        }
        let included = self.send(action.by, action.messages.clone()).await;
        let trace = self.dev.trace(included.hash()).await.unwrap();
        assert_eq!((trace.omitted, trace.gas_used), (0, included.result().unwrap().gas_used));
        self.dev.revert(before).await.unwrap();
        let cost = Cost::of(&trace, &self.names);
        assert!((action.is_as_named)(&cost), "{:?} measured something else: {cost:#?}", action.name);
        cost
    }
}
