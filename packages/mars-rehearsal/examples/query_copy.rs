//! Copies the protocol as `marsd query gov rehearse` does, and sends queries to the copy. `make test-network` compares the
//! responses with the node's, which it cannot do from outside, because a copy has no port.
//!
//! usage: `query_copy HEIGHT < QUERIES`, with a file in `MARSD_NETWORK` and a URL in `MARSD_NODE`. The input is a JSON list
//! of `[ADDRESS, QUERY]`, and each line of the output is `{"data": …}` or `{"error": …}`.

use std::path::PathBuf;
use std::{env, io};

use mars_client::network::Network;
use mars_client::{Error, Mars};
use mars_format::refusal::Readable;
use mars_rehearsal::{Download, Replica};
use serde_json::{Value, json};

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let height: u64 = env::args().nth(1).ok_or("expected a height")?.parse()?;
    let queries: Vec<(String, Value)> = serde_json::from_reader(io::stdin())?;
    let replica = copy(height).await.map_err(|failure| failure.text())?;
    for (address, query) in queries {
        match replica.mars.chain().smart::<Value>(&address, &query).await {
            Ok(data) => println!("{}", json!({"data": data})),
            Err(error) => {
                let log = error.refused().map_or_else(|| error.to_string(), |refused| refused.log.clone());
                println!("{}", json!({"error": log}));
            }
        }
    }
    Ok(())
}

async fn copy(height: u64) -> Result<Replica, Error> {
    let file = env::var_os("MARSD_NETWORK").ok_or_else(|| Error::usage("MARSD_NETWORK is not set"))?;
    let file = PathBuf::from(file);
    let (network, node) = (Network::load(&file)?, env::var("MARSD_NODE").ok());
    let mars = Mars::open(file, Some(network), node.as_deref(), None)?.at(Some(height));
    let download = Download::of(&mars, &[], &|text| eprintln!("{text}")).await?;
    Replica::start(&mars, &mars.network_file()?.chain_id, &download)
}
