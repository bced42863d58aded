//! Copies the protocol as `marsd query gov rehearse` does, and sends queries to the copy. `make test-network` compares the
//! responses with the node's, which it cannot do from outside, because a copy has no port.
//!
//! usage: `query_copy HEIGHT < QUERIES`, with `MARSD_NETWORK` and `MARSD_NODE` as for marsd. The input is a JSON list
//! of `[ADDRESS, QUERY]`, and each line of the output is `{"data": …}` or `{"error": …}`.

use std::error::Error;
use std::{env, io};

use clap::Parser;
use marsd::tested::{Cli, Context, Download, Failure, Replica};
use serde_json::{Value, json};

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let height: u64 = env::args().nth(1).ok_or("expected a height")?.parse()?;
    let queries: Vec<(String, Value)> = serde_json::from_reader(io::stdin())?;
    let replica = copy(height).await.map_err(|failure| failure.text())?;
    for (address, query) in queries {
        match replica.client.smart::<Value>(&address, &query).await {
            Ok(data) => println!("{}", json!({"data": data})),
            Err(error) => {
                let log = error.refused().map_or_else(|| error.to_string(), |refused| refused.log.clone());
                println!("{}", json!({"error": log}));
            }
        }
    }
    Ok(())
}

async fn copy(height: u64) -> Result<Replica, Failure> {
    let context = Context::new(Cli::parse_from(["marsd", "status"]).globals)?;
    let download = Download::of(&context, &context.chain()?.at(Some(height)), &[]).await?;
    Replica::start(&context, &context.network()?.chain_id, &download)
}
