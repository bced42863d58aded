//! Extracts the Rust example of `mars-node`'s README for `tests/all/manual.rs`.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

const PAGE: &str = "../../packages/mars-node/README.md";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={PAGE}");
    let page = fs::read_to_string(PAGE)?;
    let examples: Vec<_> = page.split("```").filter_map(|block| block.strip_prefix("rust")).collect();
    let [example] = examples.as_slice() else {
        return Err(format!("{PAGE} has {} Rust examples, but the tests run one", examples.len()).into());
    };
    // `include!` takes an expression. Its value is what the test checks.
    let block = format!("{{{example}(dev, contract, sent)}}");
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("example.rs"), block)?)
}
