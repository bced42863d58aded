//! The source folders import each other in one direction only.

use std::fs;
use std::path::Path;

/// Every top-level module, from the lowest to the highest.
const LAYERS: [&str; 13] = [
    "record",
    "error",
    "state",
    "terms",
    "valuation",
    "limits",
    "exits",
    "liquidity",
    "issuance",
    "query",
    "migrate",
    "contract",
    "lib",
];

fn source(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| source(&entry.unwrap().path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap(),
    }
}

#[test]
fn no_module_imports_a_higher_one() {
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src")).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap();
        let rank = LAYERS.iter().position(|layer| *layer == name).expect(name);
        for import in source(&path).replace("super::super::", "crate::").split("crate::").skip(1) {
            let ends: &[char] = if import.starts_with('{') { &[';'] } else { &[':', ';'] };
            let modules = import.split(ends).next().unwrap();
            for module in modules.split(['{', '}', ',', ':', ' ']) {
                assert!(!LAYERS[rank + 1..].contains(&module), "{name} imports {module}");
            }
        }
    }
}
