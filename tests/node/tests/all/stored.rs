//! Opens a chain and a dump that were written by release 0.1.0, and compares the results with those of that
//! release.

use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::Duration;

use mars_node::wasm::keeper;
use mars_node::{
    Chain, ClockSource, Controls, Disk, Genesis, Memory, Node, Query, Reader, Retention, Settings, bank,
};
use serde_json::{Value, json};

use crate::http;
use crate::sender::{DENOM, RECEIVER, Sender};
use crate::servers::{Limits, Servers};

const CHAIN: &str = "mars-stored";
/// One grant expires in the year 9999, and the other 55,000 years later, because the seconds were given in
/// milliseconds.
const GRANTS: [&str; 2] = ["9999-12-31T23:59:59Z", "9999-12-31T23:59:59Z"];

fn stored(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/0.1.0").join(name)
}

fn expected() -> Value {
    serde_json::from_slice(&std::fs::read(stored("expected.json")).unwrap()).unwrap()
}

fn genesis() -> Genesis {
    Genesis::new(CHAIN, "mars", DENOM)
        .with_account(Sender::new(CHAIN).address(), format!("1000000000000{DENOM}"))
}

fn unpack(home: &Path) {
    let mut file = Vec::new();
    let packed = std::fs::File::open(stored("chain.redb.gz")).unwrap();
    flate2::read::GzDecoder::new(packed).read_to_end(&mut file).unwrap();
    std::fs::write(home.join("chain.redb"), file).unwrap();
    let codes = home.join("code/state/wasm");
    std::fs::create_dir_all(&codes).unwrap();
    for code in std::fs::read_dir(stored("code/state/wasm")).unwrap() {
        let code = code.unwrap();
        std::fs::copy(code.path(), codes.join(code.file_name())).unwrap();
    }
}

fn open(home: &Path) -> Chain {
    let disk = Disk::open(&home.join("chain.redb")).unwrap();
    Chain::new(genesis(), &home.join("code"), Box::new(disk), Retention::default()).unwrap()
}

fn settings() -> Settings {
    Settings { clock: ClockSource::Steps(Duration::from_secs(5)), ..Settings::default() }
}

/// The current results in the format of `expected.json`, up to `height`.
fn answers(reader: &Reader, contract: &str, height: u64) -> Value {
    let newest = reader.at(height).unwrap();
    let blocks: Vec<Value> = (1..=height)
        .map(|height| {
            let block = reader.block(height).unwrap();
            let results = block.results.iter();
            let results: Vec<Value> = results
                .map(|result| json!([result.code, result.log, result.gas_used, result.events.len()]))
                .collect();
            let ctx = reader.at(height).unwrap().context();
            let state = keeper::contract_store(&ctx, &ctx.address(contract).unwrap()).get(b"state").unwrap();
            json!({
                "hash": block.id.hash.to_string(),
                "time": mars_node::chain::block_time(&block).0,
                "results": results,
                "received": bank::balance(&ctx, &RECEIVER, DENOM).unwrap().to_string(),
                "contract": state.map(|state| String::from_utf8(state.to_vec()).unwrap()),
            })
        })
        .collect();
    json!({ "app_hash": hex::encode(newest.app_hash()), "contract": contract, "blocks": blocks })
}

/// Checks queries and transactions on the restored chain.
async fn use_chain(servers: &Servers, contract: &str) {
    let granter = Sender::new(CHAIN).address();
    let get = async |path: String| {
        let answer = http::get(format!("http://{}{path}", servers.rest)).await.unwrap();
        assert_eq!(answer.status(), 200, "{path}");
        answer.json::<Value>().await.unwrap()
    };
    let page = get(format!("/cosmos/authz/v1beta1/grants/granter/{granter}")).await;
    let ends = page["grants"].as_array().unwrap().iter().map(|grant| grant["expiration"].as_str().unwrap());
    assert_eq!(ends.collect::<Vec<_>>(), GRANTS);
    let sent = get(format!("/cosmos/tx/v1beta1/txs?query=tx.acc_seq='{granter}'")).await;
    let first = servers.node.reader().block(1).unwrap();
    assert_eq!((sent["total"].as_str(), first.txs.len()), (Some("8"), 0));

    // Impersonation is part of the state, so no signature is needed.
    let mut sender = Sender::new(CHAIN);
    sender.sequence = 8;
    servers.include(sender.execute(contract, b"{}".to_vec())).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_stored_chain_can_be_opened() {
    let home = tempfile::tempdir().unwrap();
    unpack(home.path());
    let (expected, chain) = (expected(), open(home.path()));
    let contract = expected["contract"].as_str().unwrap().to_owned();
    let height = chain.reader().height();
    assert_eq!(answers(&chain.reader(), &contract, height), expected);
    let servers = Servers::of(Node::start(chain, settings()).unwrap(), Limits::default(), None).await;
    let mut sender = Sender::new(CHAIN);
    sender.sequence = 7;
    servers.include(sender.send(3)).await;
    use_chain(&servers, &contract).await;
    let latest = servers.node.reader().height();
    servers.close().await;
    // Old and new blocks are stored.
    let reader = open(home.path()).reader();
    assert_eq!((reader.lowest(), reader.height()), (1, latest));
    let found = reader.search_txs(&Query::parse("execute._contract_address EXISTS").unwrap(), false, 0, 9);
    assert_eq!(found.total, 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dump_can_be_loaded() {
    let code = tempfile::tempdir().unwrap();
    let chain = Chain::new(genesis(), code.path(), Box::new(Memory), Retention::default()).unwrap();
    let servers = Servers::of(Node::start(chain, settings()).unwrap(), Limits::default(), Some(code)).await;
    let controls = Controls::new(servers.node.clone());
    controls.load(std::fs::read(stored("chain.dump")).unwrap()).await.unwrap();
    let expected = expected();
    let contract = expected["contract"].as_str().unwrap();
    let height = u64::try_from(expected["blocks"].as_array().unwrap().len()).unwrap();
    // The transaction in the mempool of the dump was included immediately.
    assert_eq!(servers.node.reader().height(), height + 1);
    let loaded = answers(servers.node.reader(), contract, height);
    assert_eq!(loaded["blocks"], expected["blocks"]);
    use_chain(&servers, contract).await;
    servers.close().await;
}
