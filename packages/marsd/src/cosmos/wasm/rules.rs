//! Runs the checks that wasmd 0.61 runs before it stores a contract, without compiling it: the compiler's license
//! does not cover production use.
//!
//! The checks themselves are those of cosmwasm-vm, which chains use to run contracts. This module adds the
//! reason of a failure and how to fix it.

use std::collections::HashSet;
use std::fmt;

use cosmwasm_vm::internals::{Logger, check_wasm};
use cosmwasm_vm::{VmError, WasmLimits};
use mars_node::wasm::CAPABILITIES;
use wasmparser::{Operator, Parser, Payload};

/// Maximum uncompressed size that wasmd accepts in a `MsgStoreCode` (800 KiB).
pub const SIZE_LIMIT: usize = 819_200;

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum WasmCheckError {
    /// Above the chain's upload limit.
    #[error("the contract has {size} bytes, the limit is {limit}")]
    TooLarge { size: usize, limit: usize },
    /// Rejected by the virtual machine.
    #[error("{cause}: {detail}")]
    Refused {
        cause: Cause,
        /// The message of the virtual machine, which contains value and limit.
        detail: String,
    },
}

/// Reasons for which the virtual machine rejects a contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// The file does not start like a WebAssembly module.
    NotWasm,
    /// Bulk memory operations such as `memory.copy`.
    BulkMemory,
    /// Instructions on references, such as `table.grow`.
    ReferenceTypes,
    /// Any other WebAssembly proposal that chains do not support.
    Proposal,
    /// The export `interface_version_*` is missing, duplicated or unknown.
    Interface,
    /// A required export is missing.
    MissingExport,
    /// An import that the chain does not provide.
    Import,
    /// A required capability that the chain does not have.
    Capability,
    /// Above a limit, for example of memory pages, table elements, functions, parameters or locals.
    Limit,
    /// Everything else, such as a truncated file.
    Invalid,
}

/// Error messages of cosmwasm-vm 3.0.10 and its parser, which are the only way to distinguish the causes. The
/// version is pinned and tests cover every line. The first match counts.
const MESSAGES: [(&str, Cause); 17] = [
    ("bulk memory support is not enabled", Cause::BulkMemory),
    ("the bulk-memory proposal", Cause::BulkMemory),
    ("support is not enabled", Cause::Proposal),
    ("must be enabled", Cause::Proposal),
    ("interface_version_*", Cause::Interface),
    ("doesn't have required export", Cause::MissingExport),
    ("requires unsupported import", Cause::Import),
    ("requires non-function import", Cause::Import),
    ("requires unavailable capabilities", Cause::Capability),
    ("Import count exceeds limit", Cause::Limit),
    ("too large max limit", Cause::Limit),
    ("must not have", Cause::Limit),
    ("must contain exactly one memory", Cause::Limit),
    ("must not exceed", Cause::Limit),
    ("maximum must be unset", Cause::Limit),
    ("contains more than", Cause::Limit),
    ("contains function with more than", Cause::Limit),
];

impl Cause {
    fn of(detail: &str) -> Self {
        MESSAGES.iter().find(|(text, _)| detail.contains(text)).map_or(Cause::Invalid, |(_, cause)| *cause)
    }
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Cause::NotWasm => "this is not a WebAssembly module",
            Cause::BulkMemory => "the contract uses bulk memory operations",
            Cause::ReferenceTypes => "the contract uses reference types",
            Cause::Proposal => "the contract uses a WebAssembly extension that chains do not support",
            Cause::Interface => "the contract has no valid interface version",
            Cause::MissingExport => "the contract lacks a function that every contract exports",
            Cause::Import => "the contract imports functions that the chain does not provide",
            Cause::Capability => "the contract requires capabilities that the chain does not have",
            Cause::Limit => "the contract is above a limit of the chain",
            Cause::Invalid => "the contract is not valid",
        })
    }
}

impl WasmCheckError {
    /// How to fix it, in one sentence.
    pub fn fix(&self) -> &'static str {
        let cause = match self {
            WasmCheckError::TooLarge { .. } => {
                return "Build in the release profile with opt-level \"z\" (scripts/build-wasm does), or split the contract.";
            }
            WasmCheckError::Refused { cause, .. } => cause,
        };
        match cause {
            Cause::NotWasm => "Use the contract's .wasm file, which scripts/build-wasm writes to artifacts.",
            Cause::BulkMemory => {
                "Build with scripts/build-wasm, or lower the file with wasm-opt --llvm-memory-copy-fill-lowering."
            }
            Cause::ReferenceTypes | Cause::Proposal => {
                "Build with scripts/build-wasm, or with -Ctarget-cpu=mvp and a standard library compiled the same way."
            }
            Cause::Interface | Cause::MissingExport => {
                "Build a contract on cosmwasm-std with its default features, as a cdylib, for wasm32-unknown-unknown."
            }
            Cause::Import => {
                "Remove the crate that needs it (often wasm-bindgen, through getrandom or chrono): cargo tree -i CRATE."
            }
            Cause::Capability => "Disable the feature of cosmwasm-std that requires it.",
            Cause::Limit => {
                "Build in the release profile without debug assertions, and split very large functions."
            }
            Cause::Invalid => "Build it again; the file may be truncated or damaged.",
        }
    }
}

impl From<VmError> for WasmCheckError {
    fn from(error: VmError) -> Self {
        let detail = match error {
            VmError::StaticValidationErr { msg, .. } | VmError::CompileErr { msg, .. } => msg,
            other => other.to_string(),
        };
        WasmCheckError::Refused { cause: Cause::of(&detail), detail }
    }
}

/// Checks the size and the instructions of a contract, and runs the static checks of the virtual machine with their
/// default limits.
///
/// # Errors
/// The first reason to reject the contract.
pub fn check(wasm: &[u8]) -> Result<(), WasmCheckError> {
    if !wasm.starts_with(b"\0asm") {
        let detail = "a module starts with the bytes 00 61 73 6d".to_owned();
        return Err(WasmCheckError::Refused { cause: Cause::NotWasm, detail });
    }
    if wasm.len() > SIZE_LIMIT {
        return Err(WasmCheckError::TooLarge { size: wasm.len(), limit: SIZE_LIMIT });
    }
    let available: HashSet<String> = CAPABILITIES.iter().map(ToString::to_string).collect();
    check_wasm(wasm, &available, &WasmLimits::default(), Logger::Off)?;
    // The virtual machine refuses these only when it compiles them.
    match instructions(wasm).find(uses_references) {
        Some(instruction) => {
            let detail = format!("chains do not support the instruction {instruction:?}");
            Err(WasmCheckError::Refused { cause: Cause::ReferenceTypes, detail })
        }
        None => Ok(()),
    }
}

/// The instructions of all functions of a valid module.
fn instructions(wasm: &[u8]) -> impl Iterator<Item = Operator<'_>> {
    let functions = Parser::new(0).parse_all(wasm).filter_map(|payload| match payload {
        Ok(Payload::CodeSectionEntry(function)) => function.get_operators_reader().ok(),
        _ => None,
    });
    functions.flatten().flatten()
}

/// Whether an instruction belongs to WebAssembly's proposal for reference types.
fn uses_references(instruction: &Operator<'_>) -> bool {
    use Operator::*;
    matches!(
        instruction,
        RefNull { .. }
            | RefIsNull
            | RefFunc { .. }
            | TypedSelect { .. }
            | TableGet { .. }
            | TableSet { .. }
            | TableSize { .. }
            | TableGrow { .. }
            | TableFill { .. }
    )
}
