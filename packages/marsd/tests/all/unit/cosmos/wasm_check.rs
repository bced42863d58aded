use marsd::tested::wasm_check::{Report, compile};

use super::wasm_rules::contract;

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
