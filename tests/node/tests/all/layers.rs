//! The layers of `mars-node`: each imports only from itself and from those below it. What lies deeper, `mars-exec` and
//! `mars-codec`, are crates of their own, whose direction cargo holds.

use std::fs;
use std::path::Path;

/// From below to above.
const LAYERS: [&str; 3] = ["chain", "node", "api"];

fn imports_of(folder: &Path, found: &mut Vec<(String, String)>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            // Tests may drive a layer through those above it.
            if !path.ends_with("tests") {
                imports_of(&path, found);
            }
            continue;
        }
        let text = fs::read_to_string(&path).unwrap();
        for part in text.split("crate::").skip(1) {
            let module = part.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap();
            found.push((path.display().to_string(), module.to_owned()));
        }
    }
}

#[test]
fn no_layer_imports_from_one_above_it() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../packages/mars-node/src");
    for (level, layer) in LAYERS.iter().enumerate() {
        let mut imports = Vec::new();
        imports_of(&source.join(layer), &mut imports);
        assert!(!imports.is_empty(), "{layer} imports nothing: is it still there?");
        for (file, module) in imports {
            assert!(
                LAYERS[..=level].contains(&module.as_str()),
                "{file}: crate::{module} is not below {layer}"
            );
        }
    }
}
