//! Runs the checks that wasmd 0.61 runs before it stores a contract, without compiling it: the compiler lacks
//! security fixes (ARCHITECTURE.md#decision-5).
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
const SIZE_LIMIT: usize = 819_200;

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

#[cfg(test)]
pub mod tests {
    use cosmwasm_vm::internals::compile_module;

    use super::*;

    /// A minimal contract with `body` added to it.
    pub fn contract(body: &str) -> Vec<u8> {
        module(&format!(
            r#"(memory (export "memory") 1)
        (func (export "interface_version_8"))
        (func (export "allocate") (param i32) (result i32) i32.const 0)
        (func (export "deallocate") (param i32))
        {body}"#
        ))
    }

    fn module(body: &str) -> Vec<u8> {
        wat::parse_str(format!("(module {body})")).unwrap()
    }

    #[track_caller]
    fn refused(wasm: &[u8], expected: Cause, message: &str) {
        match check(wasm) {
            Err(WasmCheckError::Refused { cause, detail }) => {
                assert_eq!(cause, expected, "{detail}");
                assert!(detail.contains(message), "{detail}");
            }
            other => panic!("expected {expected:?}, got {other:?}"),
        }
    }

    #[test]
    fn accepts_each_capability_of_the_chain_and_no_other() {
        for name in CAPABILITIES {
            let wasm = contract(&format!(r#"(func (export "requires_{name}"))"#));
            assert_eq!(check(&wasm), Ok(()));
        }
        refused(
            &contract(r#"(func (export "requires_cosmwasm_3_0"))"#),
            Cause::Capability,
            "requires unavailable capabilities: {\"cosmwasm_3_0\"}",
        );
    }

    #[test]
    fn counts_the_upload_limit_in_bytes() {
        // Custom sections only affect the size.
        let padded = |padding: usize| contract(&format!("(@custom \"x\" \"{}\")", "a".repeat(padding)));
        // The length prefix of the section stays the same, so each letter adds one byte.
        let rest = padded(SIZE_LIMIT).len() - SIZE_LIMIT;
        assert_eq!(check(&padded(SIZE_LIMIT - rest)), Ok(()));
        assert_eq!(
            check(&padded(SIZE_LIMIT - rest + 1)),
            Err(WasmCheckError::TooLarge { size: 819_201, limit: 819_200 })
        );
    }

    #[test]
    fn refuses_invalid_and_truncated_modules() {
        refused(b"", Cause::NotWasm, "00 61 73 6d");
        refused(&[0x1f, 0x8b, 8, 0], Cause::NotWasm, "00 61 73 6d");
        let whole = contract("");
        refused(&whole[..whole.len() - 3], Cause::Invalid, "unexpected");
        // The function lacks its i32 result.
        refused(&contract("(func (result i32))"), Cause::Invalid, "type mismatch");
    }

    #[test]
    fn refuses_bulk_memory_operations() {
        for operation in ["memory.copy", "memory.fill"] {
            let wasm = contract(&format!("(func i32.const 0 i32.const 0 i32.const 0 {operation})"));
            refused(&wasm, Cause::BulkMemory, "bulk memory support is not enabled");
        }
        refused(&contract(r#"(data "passive")"#), Cause::BulkMemory, "the bulk-memory proposal");
    }

    #[test]
    fn refuses_reference_instructions_but_not_their_syntax() {
        let table = "(table 1 1 funcref)";
        // Unreachable code needs no operands, so each function has only the instruction under test.
        for (instruction, name) in [
            ("ref.null func", "RefNull"),
            ("ref.is_null", "RefIsNull"),
            ("ref.func 0", "RefFunc"),
            ("select (result i32)", "TypedSelect"),
            ("table.get 0", "TableGet"),
            ("table.set 0", "TableSet"),
            ("table.size 0", "TableSize"),
            ("table.grow 0", "TableGrow"),
            ("table.fill 0", "TableFill"),
        ] {
            let wasm = contract(&format!("{table} (func unreachable {instruction} unreachable)"));
            refused(&wasm, Cause::ReferenceTypes, name);
            let by_a_chain = compile_module(&wasm, None).unwrap_err().to_string();
            assert!(by_a_chain.contains(name), "{by_a_chain}");
        }
        // Since rustc 1.82, indirect calls use this proposal's longer encoding of the table index.
        assert!(
            check(&contract(&format!("{table} (type $t (func)) (func i32.const 0 call_indirect (type $t))")))
                .is_ok()
        );
    }

    #[test]
    fn refuses_other_proposals() {
        refused(
            &contract("(func v128.const i32x4 0 0 0 0 drop)"),
            Cause::Proposal,
            "SIMD support is not enabled",
        );
        refused(&contract("(func $f return_call $f)"), Cause::Proposal, "tail calls support is not enabled");
        refused(&module("(memory i64 1)"), Cause::Proposal, "memory64 must be enabled");
    }

    #[test]
    fn accepts_floats_and_sign_extension() {
        assert!(
            check(&contract("(func (result i32) f64.const 1.5 i32.trunc_sat_f64_s i32.extend8_s)")).is_ok()
        );
    }

    #[test]
    fn refuses_a_missing_or_wrong_interface_version() {
        let exports = r#"(memory 1) (func (export "allocate")) (func (export "deallocate"))"#;
        refused(&module(exports), Cause::Interface, "missing a required marker export");
        refused(
            &module(&format!(r#"{exports} (func (export "interface_version_7"))"#)),
            Cause::Interface,
            "unknown interface_version_*",
        );
        refused(
            &contract(r#"(func (export "interface_version_9"))"#),
            Cause::Interface,
            "more than one marker export",
        );
    }

    #[test]
    fn refuses_a_missing_export() {
        let wasm = module(r#"(memory 1) (func (export "interface_version_8")) (func (export "allocate"))"#);
        refused(&wasm, Cause::MissingExport, "required export: \"deallocate\"");
    }

    #[test]
    fn refuses_imports_that_the_chain_does_not_offer() {
        let importing = |what: &str| {
            module(&format!(
                r#"(import {what}) (memory 1) (func (export "interface_version_8"))
            (func (export "allocate")) (func (export "deallocate"))"#
            ))
        };
        assert!(check(&importing(r#""env" "db_read" (func (param i32) (result i32))"#)).is_ok());
        refused(
            &importing(r#""wbg" "__wbindgen_throw" (func)"#),
            Cause::Import,
            "unsupported import: \"wbg.__wbindgen_throw\"",
        );
        refused(
            &importing(r#""env" "db_read" (global i32)"#),
            Cause::Import,
            "non-function import: \"env.db_read\"",
        );
    }

    #[test]
    fn refuses_modules_above_a_limit() {
        let bare = r#"(func (export "interface_version_8")) (func (export "allocate")) (func (export "deallocate"))"#;
        let many = |n: usize, what: &str| what.repeat(n);
        let cases = [
            (module(bare), "must contain exactly one memory"),
            (module(&format!("{bare} (memory 513)")), "must not exceed 512 pages"),
            (module(&format!("{bare} (memory 1 2)")), "maximum must be unset"),
            (contract("(table 1 funcref)"), "must not have unbound table"),
            (contract("(table 1 2501 funcref)"), "too large max limit"),
            (contract("(table 1 1 funcref) (table 1 1 funcref)"), "must not have more than 1 table"),
            (contract(&many(20_000, "(func)")), "contains more than 20000 functions"),
            (
                contract(&format!("(func (param {}))", many(101, " i32"))),
                "function with more than 100 parameters",
            ),
            (
                contract("(func (result i32 i32) i32.const 0 i32.const 0)"),
                "function with more than 1 results",
            ),
            (
                contract(&many(101, &format!("(func (param {}))", many(100, " i32")))),
                "contains more than 10000 function parameters in total",
            ),
            (contract(&format!("(func (local {}))", many(101, " i32"))), "more than 100 locals: 101"),
            (
                contract(&many(101, &format!("(func (local {}))", many(100, " i32")))),
                "contains more than 10000 function locals in total: 10100",
            ),
            (
                module(&format!(r#"{} {bare} (memory 1)"#, many(101, r#"(import "env" "db_read" (func))"#))),
                "Imports: 101. Limit: 100",
            ),
        ];
        for (wasm, message) in cases {
            refused(&wasm, Cause::Limit, message);
        }
    }
}
