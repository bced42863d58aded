//! Runs the Rust example of `packages/mars-node/README.md`, which `build.rs` takes from the page.

use std::time::Duration;

use mars_node::DevError;
use serde_json::{Value, json};

use crate::sender::probe;

#[tokio::test]
async fn the_example_of_the_manual_calls_a_contract_a_day_later() -> Result<(), DevError> {
    // What the page leaves to its reader.
    let wasm = probe();
    let msg = json!({ "answer": {} });
    let call = json!({ "write": { "key": "AQ==", "value": "Ag==", "count": 1 } });

    let (dev, contract, sent) = include!(concat!(env!("OUT_DIR"), "/example.rs"));

    assert_eq!((dev.accounts().len(), dev.endpoints()), (10, None));
    let walk = json!({ "walk": { "start": "AQ==", "end": null, "descending": false, "limit": 1 } });
    let stored: Value = dev.smart(&contract, &walk)?;
    assert_eq!(stored, json!([["AQAAAAA=", "Ag=="]]));
    let before = dev.reader().block(sent.block.height() - 1).unwrap();
    assert!(
        sent.block.header.time.duration_since(before.header.time).unwrap() >= Duration::from_secs(86_400)
    );
    Ok(())
}
