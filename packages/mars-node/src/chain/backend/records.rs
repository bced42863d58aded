//! Blocks and changes of the state as they are stored: in protobuf.

use mars_codec::event::{Attribute, Event};
use mars_exec::app::TxResult;
use mars_exec::context::Time;
use mars_exec::store::{Bytes, Change};
use prost::Message;
use prost::encoding::{self, WireType};
use tendermint_proto::google::protobuf::Timestamp;
use tendermint_proto::v0_38::types as pb_types;

use crate::chain::block::Block;
use crate::chain::timestamp_time;

/// Enough for the result of a bank send or a token transfer.
const TYPICAL_RESULT_BYTES: usize = 1_500;

#[derive(Clone, PartialEq, Message)]
struct StoredBlock {
    #[prost(message, optional, tag = "1")]
    block: Option<pb_types::Block>,
    #[prost(message, optional, tag = "2")]
    commit: Option<pb_types::Commit>,
    #[prost(message, repeated, tag = "3")]
    results: Vec<StoredResult>,
    #[prost(message, repeated, tag = "4")]
    events: Vec<StoredEvent>,
    #[prost(bytes = "vec", tag = "5")]
    app_hash: Vec<u8>,
}

#[derive(Clone, PartialEq, Message)]
struct StoredResult {
    #[prost(uint32, tag = "1")]
    code: u32,
    #[prost(string, tag = "2")]
    codespace: String,
    #[prost(string, tag = "3")]
    log: String,
    #[prost(bytes = "vec", tag = "4")]
    data: Vec<u8>,
    #[prost(uint64, tag = "5")]
    gas_wanted: u64,
    #[prost(uint64, tag = "6")]
    gas_used: u64,
    #[prost(message, repeated, tag = "7")]
    events: Vec<StoredEvent>,
}

#[derive(Clone, PartialEq, Message)]
struct StoredEvent {
    #[prost(string, tag = "1")]
    kind: String,
    /// Keys and values alternate.
    #[prost(string, repeated, tag = "2")]
    attributes: Vec<String>,
}

impl From<StoredEvent> for Event {
    fn from(event: StoredEvent) -> Self {
        let mut attributes = Vec::with_capacity(event.attributes.len() / 2);
        let mut texts = event.attributes.into_iter();
        while let (Some(key), Some(value)) = (texts.next(), texts.next()) {
            attributes.push(Attribute { key, value });
        }
        Self { kind: event.kind, attributes }
    }
}

impl From<StoredResult> for TxResult {
    fn from(result: StoredResult) -> Self {
        Self {
            code: result.code,
            codespace: result.codespace,
            log: result.log,
            data: result.data,
            gas_wanted: result.gas_wanted,
            gas_used: result.gas_used,
            events: result.events.into_iter().map(Event::from).collect(),
        }
    }
}

/// Starts the field `tag`, whose contents have this length.
fn header(out: &mut Vec<u8>, tag: u32, length: usize) {
    encoding::encode_key(tag, WireType::LengthDelimited, out);
    encoding::encode_varint(u64::try_from(length).unwrap_or(u64::MAX), out);
}

/// The size of a field whose contents have this length. All tags here take one byte.
fn field_size(length: usize) -> usize {
    1 + prost::length_delimiter_len(length) + length
}

fn item(out: &mut Vec<u8>, tag: u32, value: &[u8]) {
    header(out, tag, value.len());
    out.extend_from_slice(value);
}

/// Writes the field `tag` unless it is empty, like protobuf.
fn bytes(out: &mut Vec<u8>, tag: u32, value: &[u8]) {
    if !value.is_empty() {
        item(out, tag, value);
    }
}

/// The size of what [`bytes`] writes.
fn bytes_size(value: &[u8]) -> usize {
    if value.is_empty() { 0 } else { field_size(value.len()) }
}

fn texts(event: &Event) -> impl Iterator<Item = &[u8]> {
    event.attributes.iter().flat_map(|attribute| [attribute.key.as_bytes(), attribute.value.as_bytes()])
}

fn event_size(event: &Event) -> usize {
    bytes_size(event.kind.as_bytes()) + texts(event).map(|text| field_size(text.len())).sum::<usize>()
}

fn events_size(events: &[Event]) -> usize {
    events.iter().map(|event| field_size(event_size(event))).sum()
}

fn events(out: &mut Vec<u8>, tag: u32, events: &[Event]) {
    for event in events {
        header(out, tag, event_size(event));
        bytes(out, 1, event.kind.as_bytes());
        texts(event).for_each(|text| item(out, 2, text));
    }
}

/// Encodes a [`StoredBlock`] without copying its events.
pub(crate) fn encode_block(block: &Block) -> Vec<u8> {
    let head = StoredBlock {
        block: Some(block.to_tendermint().into()),
        commit: Some(block.commit.clone().into()),
        ..StoredBlock::default()
    };
    let mut out = Vec::with_capacity(head.encoded_len() + block.results.len() * TYPICAL_RESULT_BYTES);
    head.encode_raw(&mut out);
    for TxResult { code, codespace, log, data, gas_wanted, gas_used, events: emitted } in &block.results {
        let head = StoredResult {
            code: *code,
            codespace: codespace.clone(),
            log: log.clone(),
            data: data.clone(),
            gas_wanted: *gas_wanted,
            gas_used: *gas_used,
            events: Vec::new(),
        };
        header(&mut out, 3, head.encoded_len() + events_size(emitted));
        head.encode_raw(&mut out);
        events(&mut out, 7, emitted);
    }
    events(&mut out, 4, &block.events);
    bytes(&mut out, 5, &block.app_hash);
    out
}

pub(crate) fn decode_block(bytes: &[u8]) -> Result<Block, String> {
    let stored = StoredBlock::decode(bytes).map_err(|error| error.to_string())?;
    let block = stored.block.ok_or("no block")?;
    let block = tendermint::Block::try_from(block).map_err(|error| error.to_string())?;
    let commit = stored.commit.ok_or("no commit")?;
    let commit = tendermint::block::Commit::try_from(commit).map_err(|error| error.to_string())?;
    Ok(Block {
        id: commit.block_id,
        header: block.header,
        txs: block.data,
        last_commit: block.last_commit,
        commit,
        results: stored.results.into_iter().map(TxResult::from).collect(),
        events: stored.events.into_iter().map(Event::from).collect(),
        app_hash: stored.app_hash,
    })
}

/// The parts of a [`StoredBlock`] that are quick to decode, however large it is.
#[derive(Clone, PartialEq, Message)]
struct Outline {
    #[prost(message, optional, tag = "1")]
    block: Option<HeaderOnly>,
    #[prost(message, repeated, tag = "3")]
    results: Vec<()>,
}

#[derive(Clone, PartialEq, Message)]
struct HeaderOnly {
    #[prost(message, optional, tag = "1")]
    header: Option<TimeOnly>,
}

#[derive(Clone, PartialEq, Message)]
struct TimeOnly {
    #[prost(message, optional, tag = "4")]
    time: Option<Timestamp>,
}

/// The time of a stored block.
pub(super) fn decode_time(bytes: &[u8]) -> Result<Time, String> {
    let outline = Outline::decode(bytes).map_err(|error| error.to_string())?;
    let time = outline.block.and_then(|block| block.header?.time).ok_or("no time")?;
    Ok(timestamp_time(time))
}

/// The number of transactions of a stored block.
pub(super) fn count_txs(bytes: &[u8]) -> Result<u32, String> {
    let outline = Outline::decode(bytes).map_err(|error| error.to_string())?;
    Ok(u32::try_from(outline.results.len()).unwrap_or(u32::MAX))
}

#[derive(Clone, PartialEq, Message)]
struct StoredChanges {
    #[prost(message, repeated, tag = "1")]
    changes: Vec<StoredChange>,
}

#[derive(Clone, PartialEq, Message)]
struct StoredChange {
    #[prost(bytes = "vec", tag = "1")]
    key: Vec<u8>,
    #[prost(bytes = "vec", optional, tag = "2")]
    value: Option<Vec<u8>>,
}

pub(crate) fn encode_changes(changes: &[Change]) -> Vec<u8> {
    let changes = changes.iter().map(|(key, value)| StoredChange {
        key: key.to_vec(),
        value: value.as_ref().map(|value| value.to_vec()),
    });
    StoredChanges { changes: changes.collect() }.encode_to_vec()
}

pub(crate) fn decode_changes(bytes: &[u8]) -> Result<Vec<Change>, prost::DecodeError> {
    let stored = StoredChanges::decode(bytes)?;
    let changes = stored.changes.into_iter();
    Ok(changes.map(|change| (change.key.into(), change.value.map(Bytes::from))).collect())
}
