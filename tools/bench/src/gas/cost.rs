//! The gas of a transaction, split by its trace.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use mars_node::dev::{Action as Traced, Step, Trace};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Length of the chain's prefix of contract keys: one byte and the contract's address.
const PREFIX: u64 = 33;

/// The gas of a transaction.
#[derive(Debug, Clone, Serialize)]
pub struct Cost {
    /// In total, including signature, fee, transaction size, loading of contracts and events.
    pub gas: u64,
    /// In order of their start, including queries to contracts.
    pub calls: Vec<Call>,
}

/// The figures by which two projects are compared.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct Totals {
    pub gas: u64,
    pub calls: u64,
    pub storage: u64,
    pub instructions: u64,
}

/// A contract call, without the calls that it causes.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Call {
    pub contract: String,
    /// `execute`, `query`, `reply` or `instantiate`.
    pub entry: String,
    /// The variant of the message, including the one inside a cw20 receipt.
    pub message: String,
    pub reads: u64,
    pub writes: u64,
    /// Keys and values, without the chain's prefix.
    pub bytes_written: u64,
    /// Gas for storage, as charged by the chain.
    pub storage: u64,
    /// Gas for storage without the chain's prefix of keys.
    pub bare_storage: u64,
    /// Gas for instructions, functions of the VM and reading the result.
    pub instructions: u64,
    /// Queries to contracts and to the chain.
    pub queries: u64,
}

impl Cost {
    /// `names` maps addresses to names of contracts.
    pub fn of(trace: &Trace, names: &BTreeMap<String, String>) -> Self {
        let calls = trace.steps.iter().enumerate().filter_map(|(at, step)| {
            let Traced::Call { contract, entry_point, message, .. } = &step.action else { return None };
            let inside = trace.steps[at + 1..].iter().take_while(|inner| inner.depth > step.depth);
            let own = inside.filter(|inner| inner.depth == step.depth + 1);
            // Only contracts created by this transaction are unknown.
            let contract = names.get(contract).map_or("new", String::as_str).to_owned();
            let call =
                Call { contract, entry: entry_point.clone(), message: variant(message), ..Call::default() };
            Some(own.fold(Call { instructions: step.gas_used, ..call }, Call::add))
        });
        Self { gas: trace.gas_used, calls: calls.collect() }
    }

    pub fn totals(&self) -> Totals {
        Totals {
            gas: self.gas,
            calls: self.calls.len() as u64,
            storage: self.sum(|call| call.storage),
            instructions: self.sum(|call| call.instructions),
        }
    }

    pub fn sum(&self, of: fn(&Call) -> u64) -> u64 {
        self.calls.iter().map(of).sum()
    }
}

impl Call {
    fn add(mut self, step: &Step) -> Self {
        self.instructions -= step.gas_used;
        let prefix = match &step.action {
            Traced::Read { .. } => {
                self.reads += 1;
                3 * PREFIX
            }
            Traced::Write { key, value } => {
                self.writes += 1;
                self.bytes_written += (key.len() / 2 + STANDARD.decode(value).unwrap().len()) as u64;
                30 * PREFIX
            }
            Traced::Remove { .. } => {
                self.writes += 1;
                0
            }
            Traced::Scan { .. } => 0,
            Traced::Next { .. } => {
                self.reads += 1;
                3 * PREFIX
            }
            Traced::Query { .. } => {
                self.queries += 1;
                return self;
            }
            other => panic!("{other:?} inside of a call"),
        };
        self.storage += step.gas_used;
        self.bare_storage += step.gas_used - prefix.min(step.gas_used);
        self
    }
}

/// The name of a message's variant.
fn variant(message: &Value) -> String {
    let name = |value: &Value| match value {
        Value::String(name) => name.clone(),
        Value::Object(fields) if fields.len() == 1 => fields.keys().next().unwrap().clone(),
        _ => String::new(),
    };
    let hook = message.get("receive").and_then(|receipt| STANDARD.decode(receipt.get("msg")?.as_str()?).ok());
    match hook.and_then(|hook| serde_json::from_slice(&hook).ok()) {
        Some(hook) => format!("receive {}", name(&hook)),
        None => name(message),
    }
}
