//! A contract whose queries loop until the gas is used up.

/// The wasm of the contract. It can be instantiated with any message and supports nothing else.
pub fn wasm() -> Vec<u8> {
    let answer = r#"{"ok":{"messages":[],"attributes":[],"events":[],"data":null}}"#;
    // A memory region: offset, capacity and length of the text.
    let region: String = [64, answer.len(), answer.len()]
        .into_iter()
        .flat_map(|word| u32::try_from(word).unwrap().to_le_bytes())
        .map(|byte| format!("\\{byte:02x}"))
        .collect();
    let text = format!(
        r#"(module (memory (export "memory") 1)
            (data (i32.const 16) "{region}") (data (i32.const 64) "{}")
            (global $next (mut i32) (i32.const 4096))
            (func (export "interface_version_8"))
            (func (export "allocate") (param $size i32) (result i32) (local $region i32)
                (local.set $region (global.get $next))
                (i32.store (local.get $region) (i32.add (local.get $region) (i32.const 12)))
                (i32.store offset=4 (local.get $region) (local.get $size))
                (global.set $next (i32.add (local.get $region) (i32.add (i32.const 12) (local.get $size))))
                (local.get $region))
            (func (export "deallocate") (param i32))
            (func (export "instantiate") (param i32 i32 i32) (result i32) i32.const 16)
            (func (export "query") (param i32 i32) (result i32) (loop $forever (br $forever)) unreachable))"#,
        answer.replace('"', "\\\""),
    );
    wat::parse_str(text).unwrap()
}
