//! Opens chain files that the code of release 0.15.0 wrote: format 2 has an archive of old blocks, and format
//! 3 also has compressed blocks, in the archive and outside it. Both chains were reverted once, so their
//! archives have two branches.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use flate2::read::GzDecoder;
use mars_node::{Chain, Disk, Genesis, Query, Reader, Retention, bank};
use redb::ReadableDatabase;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::sender::{DENOM, RECEIVER, Sender};

const CHAIN: &str = "mars-stored";
/// Both chains have the contract of the chain of 0.1.0.
const CODES: &str = "0.1.0/code/state/wasm";

fn stored(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored").join(name)
}

fn unpack(format: u8, home: &Path) {
    let mut packed = GzDecoder::new(File::open(stored(&format!("0.15.0/format-{format}.redb.gz"))).unwrap());
    io::copy(&mut packed, &mut File::create(home.join("chain.redb")).unwrap()).unwrap();
    let codes = home.join("code/state/wasm");
    fs::create_dir_all(&codes).unwrap();
    for code in fs::read_dir(stored(CODES)).unwrap() {
        let code = code.unwrap();
        fs::copy(code.path(), codes.join(code.file_name())).unwrap();
    }
}

fn format_of(home: &Path) -> u8 {
    let database = redb::Database::open(home.join("chain.redb")).unwrap();
    let transaction = database.begin_read().unwrap();
    let facts = transaction.open_table(redb::TableDefinition::<&str, &[u8]>::new("facts")).unwrap();
    facts.get("format").unwrap().unwrap().value()[0]
}

fn genesis() -> Genesis {
    Genesis::new(CHAIN, "mars", DENOM)
        .with_account(Sender::new(CHAIN).address(), format!("1000000000000{DENOM}"))
}

fn open(home: &Path) -> Chain {
    let disk = Disk::open(&home.join("chain.redb")).unwrap();
    Chain::new(genesis(), &home.join("code"), Box::new(disk), Retention::default()).unwrap()
}

/// Blocks up to `height`, each with a digest of its transactions, results and events. Each block and each
/// transaction must also be found by its hash.
fn blocks(reader: &Reader, height: u64) -> Value {
    let block = |height| {
        let block = reader.block(height).unwrap();
        assert_eq!(reader.block_by_hash(block.id.hash.as_bytes().try_into().unwrap()), Some(block.clone()));
        let mut digest = Sha256::new();
        for (index, (tx, result)) in (0..).zip(block.txs.iter().zip(&block.results)) {
            let found = reader.tx(&Sha256::digest(tx).into()).unwrap();
            assert_eq!((found.block.height(), found.index), (height, index));
            digest.update(tx);
            digest.update(json!([result.code, result.log, result.gas_used]).to_string());
            for event in &result.events {
                for attribute in &event.attributes {
                    digest.update(json!([event.kind, attribute.key, attribute.value]).to_string());
                }
            }
        }
        json!({"hash": block.id.hash.to_string(), "txs": block.txs.len(), "digest": hex::encode(digest.finalize())})
    };
    (1..=height).map(block).collect()
}

fn count(reader: &Reader, query: &str) -> usize {
    reader.search_txs(&Query::parse(query).unwrap(), false, 0, 1).total
}

fn summary(reader: &Reader) -> Value {
    json!({
        "app_hash": hex::encode(reader.app_hash()),
        "blocks": blocks(reader, reader.height()),
        "executions": count(reader, "execute._contract_address EXISTS"),
        "received": bank::balance(&reader.context(), &RECEIVER, DENOM).unwrap().to_string(),
        "sends": count(reader, "message.action = '/cosmos.bank.v1beta1.MsgSend'"),
    })
}

fn assert_opens_whole_and_continues(format: u8) {
    let home = tempfile::tempdir().unwrap();
    unpack(format, home.path());
    assert_eq!(format_of(home.path()), format);
    let expected = fs::read(stored(&format!("0.15.0/format-{format}.json"))).unwrap();
    let expected: Value = serde_json::from_slice(&expected).unwrap();
    let mut chain = open(home.path());
    assert_eq!(summary(&chain.reader()), expected);

    let height = chain.reader().height();
    let mut sender = Sender::new(CHAIN);
    sender.sequence = expected["blocks"].as_array().unwrap().iter().map(|b| b["txs"].as_u64().unwrap()).sum();
    let contract = crate::sender::contract_of(&chain.reader().block(3).unwrap());
    let txs = vec![sender.execute(&contract, b"{}".to_vec())];
    let block = chain.produce_block(txs, chain.reader().time().0 + 1).unwrap();
    assert_eq!(block.results[0].code, 0, "{}", block.results[0].log);
    drop(chain);

    // A reader can reach the archive only while its chain is open.
    let chain = open(home.path());
    let reader = chain.reader();
    assert_eq!(
        (blocks(&reader, height), reader.block(height + 1)),
        (expected["blocks"].clone(), Some(block))
    );
    assert_eq!(summary(&reader)["executions"], expected["executions"].as_u64().unwrap() + 1);
}

#[test]
fn a_file_with_an_archive_can_be_opened() {
    assert_opens_whole_and_continues(2);
}

#[test]
fn a_file_with_compressed_blocks_can_be_opened() {
    assert_opens_whole_and_continues(3);
}
