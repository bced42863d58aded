//! `marsd wasm check`. Apart from the embedded chain, only this command runs the compiler
//! (ARCHITECTURE.md#decision-5).

use std::collections::BTreeSet;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use cosmwasm_vm::internals::compile_module;
use mars_client::tx::wasm;
use serde::Serialize;
use serde_json::json;

use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::list;
use crate::wasm_rules::{self, WasmCheckError};

/// The entry points that a chain calls.
const ENTRY_POINTS: [&str; 18] = [
    "instantiate",
    "execute",
    "query",
    "migrate",
    "reply",
    "sudo",
    "ibc_channel_open",
    "ibc_channel_connect",
    "ibc_channel_close",
    "ibc_packet_receive",
    "ibc_packet_ack",
    "ibc_packet_timeout",
    "ibc_source_callback",
    "ibc_destination_callback",
    "ibc2_packet_receive",
    "ibc2_packet_ack",
    "ibc2_packet_timeout",
    "ibc2_packet_send",
];

/// Properties of an accepted contract.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct Report {
    /// Uncompressed size in bytes.
    pub size: usize,
    /// Its entry points, sorted by name.
    pub entry_points: BTreeSet<String>,
    /// The capabilities that it requires, sorted by name.
    pub required_capabilities: BTreeSet<String>,
}

#[derive(Debug, Subcommand)]
pub enum Wasm {
    /// Check whether wasmd 0.61 would accept contract code
    ///
    /// This compiles the code with a compiler that lacks some security fixes, so check only code that you trust.
    Check(Check),
}

#[derive(Debug, Args)]
pub struct Check {
    /// Compiled contracts
    #[arg(required = true, value_name = "FILE")]
    pub files: Vec<PathBuf>,
}

impl Wasm {
    pub fn run(self) -> Outcome {
        let Self::Check(check) = self;
        check.run()
    }
}

impl Check {
    fn run(self) -> Outcome {
        let mut json = Vec::new();
        let mut rows = Vec::new();
        let mut found: usize = 0;
        for file in &self.files {
            let code = wasm::read(file)?;
            let name = file.display().to_string();
            let checksum = hex::encode(mars_client::tx::wasm::checksum(&code));
            match compile(&code) {
                Ok(report) => {
                    json.push(
                        json!({"file": name, "accepted": true, "checksum": checksum, "report": report}),
                    );
                    rows.push([name, "accepted".into(), report.size.to_string(), checksum]);
                }
                Err(error) => {
                    found = found.saturating_add(1);
                    json.push(json!({"file": name, "accepted": false, "checksum": checksum, "error": error.to_string(), "fix": error.fix()}));
                    rows.push([name, format!("{error}. {}", error.fix()), code.len().to_string(), checksum]);
                }
            }
        }
        let shown = Output::new(json.into(), list(&["file", "result", ">bytes", "checksum"], rows));
        if found == 0 { Ok(shown) } else { Err(Failure::Problems { found, shown: Box::new(shown) }) }
    }
}

/// Checks a contract, and compiles it as a chain would.
pub fn compile(wasm: &[u8]) -> Result<Report, WasmCheckError> {
    wasm_rules::check(wasm)?;
    let (module, _engine) = compile_module(wasm, None)?;

    let exports: BTreeSet<String> =
        module.exports().functions().map(|export| export.name().to_owned()).collect();
    Ok(Report {
        size: wasm.len(),
        entry_points: exports.iter().filter(|name| ENTRY_POINTS.contains(&name.as_str())).cloned().collect(),
        required_capabilities: exports
            .iter()
            .filter_map(|name| name.strip_prefix("requires_"))
            .map(str::to_owned)
            .collect(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wasm_rules::tests::contract;

    #[test]
    fn reports_entry_points_capabilities_and_size_of_an_accepted_contract() {
        let wasm = contract(
            r#"(func (export "requires_iterator")) (func (export "requires_cosmwasm_2_2"))
        (func (export "query") (param i32 i32) (result i32) i32.const 0)
        (func (export "execute") (param i32 i32 i32) (result i32) i32.const 0)
        (func (export "helper"))"#,
        );
        assert_eq!(
            compile(&wasm).unwrap(),
            Report {
                size: wasm.len(),
                entry_points: ["execute", "query"].map(String::from).into(),
                required_capabilities: ["cosmwasm_2_2", "iterator"].map(String::from).into(),
            }
        );
    }
}
