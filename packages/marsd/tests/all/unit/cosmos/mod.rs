mod receiver;
mod wasm_check;
mod wasm_rules;
