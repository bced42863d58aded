//! Prints one file of `schema/`, for `scripts/generate schema`.
//!
//! `schema PACKAGE VERSION` prints the schema of a contract, and `schema protocol` prints `protocol.json`.

mod contracts;
mod protocol;

use std::error::Error;

use cosmwasm_schema::Api;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let json = match arguments.as_slice() {
        [name] if name == "protocol" => protocol::json()?,
        [package, version] => {
            let api = contracts::api(package).ok_or_else(|| {
                format!("add {package} to packages/mars-types/examples/schema/contracts.rs")
            })?;
            Api { contract_name: package.clone(), contract_version: version.clone(), ..api }
                .render()
                .to_string()?
        }
        _ => return Err("expected `protocol`, or a contract's package and version".into()),
    };
    println!("{json}");
    Ok(())
}
