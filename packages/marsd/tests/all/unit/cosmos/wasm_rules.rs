use cosmwasm_vm::internals::compile_module;
use mars_node::wasm::CAPABILITIES;
use marsd::tested::wasm_rules::{Cause, SIZE_LIMIT, WasmCheckError, check};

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
    assert!(check(&contract("(func (result i32) f64.const 1.5 i32.trunc_sat_f64_s i32.extend8_s)")).is_ok());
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
    let bare =
        r#"(func (export "interface_version_8")) (func (export "allocate")) (func (export "deallocate"))"#;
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
        (contract("(func (result i32 i32) i32.const 0 i32.const 0)"), "function with more than 1 results"),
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
