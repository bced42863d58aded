//! The announcement of a running chain: for people, for scripts, and in the ready file.

use std::path::PathBuf;

use mars_deploy::test_accounts;
use mars_devnet::announcement::Announcement;
use serde_json::{Value, json};

use crate::output::Output;
use crate::output::table::fields;

const MEMORY_ONLY: &str = "memory only, lost when the chain stops";

/// Only a chain in this process has metrics that we know of.
fn is_embedded(chain: &Announcement) -> bool {
    chain.metrics.is_some()
}

pub fn json(chain: &Announcement) -> Value {
    let accounts = chain
        .accounts
        .iter()
        .map(|account| json!({ "index": account.index, "name": account.name, "address": account.address }));
    let mnemonic = if chain.accounts.is_empty() { None } else { Some(test_accounts::mnemonic()) };
    json!({
        "chain_id": chain.chain_id,
        "pid": std::process::id(),
        "rpc": chain.rpc,
        "websocket": format!("{}/websocket", chain.rpc.replacen("http", "ws", 1)),
        "rest": chain.rest,
        "grpc": chain.grpc,
        "faucet": chain.faucet,
        "metrics": chain.metrics,
        "home": chain.home,
        "network": chain.network,
        "accounts": accounts.collect::<Vec<_>>(),
        "mnemonic": mnemonic,
    })
}

/// The test accounts and the endpoints, for people.
pub fn tables(chain: &Announcement) -> String {
    let mut text = String::new();
    if !chain.accounts.is_empty() {
        text.push_str("TEST accounts with published keys: never send them anything of value\n");
        text.push_str(
            &fields(
                chain
                    .accounts
                    .iter()
                    .map(|account| (format!("{:>2} {}", account.index, account.name), account.address)),
            )
            .to_string(),
        );
        text.push_str(&format!(
            "\nAccount N is the key at m/44'/118'/0'/0/N of\n  {}\n\n",
            test_accounts::mnemonic()
        ));
    }
    let path = |path: &PathBuf| path.display().to_string();
    let rows = [
        ("chain", Some(format!("{} at height {}, {}", chain.chain_id, chain.height, chain.mining))),
        ("RPC", Some(chain.rpc.clone())),
        ("REST", Some(chain.rest.clone())),
        ("gRPC", Some(chain.grpc.trim_start_matches("http://").to_string())),
        ("faucet", Some(chain.faucet.clone().unwrap_or_else(|| "off".to_string()))),
        ("metrics", chain.metrics.clone()),
        (
            "stored in",
            Some(chain.home.as_ref().map_or(MEMORY_ONLY.into(), path)).filter(|_| is_embedded(chain)),
        ),
        ("network file", Some(chain.network.as_ref().map_or("-".into(), path))),
    ];
    let rows = rows.into_iter().filter_map(|(name, value)| Some((name, value?)));
    text.push_str(&format!("{}\n", fields(rows)));
    text
}

pub fn output(chain: &Announcement) -> Output {
    let mut text = tables(chain);
    if chain.network.is_some() {
        text.push_str("In another terminal: marsd tx bank send trader 5MARS --from minter\n");
    } else if !chain.accounts.is_empty() {
        text.push_str(&format!(
            "In another terminal: marsd tx bank send trader 5MARS --from minter --node {}\n",
            chain.rpc
        ));
    }
    text.push_str("Stop it with Ctrl-C.");
    Output::new(json(chain), text).with_brief(&chain.rpc)
}
