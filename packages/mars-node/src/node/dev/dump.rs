//! Dumps of a whole chain: state, blocks with their results, past states, codes, clock and mempool.
//!
//! A dump starts with a line that identifies it, the version of the format, and the SHA-256 of the rest,
//! which is a protobuf message compressed with gzip. Unknown versions are rejected.

use std::io::{Read, Write};
use std::sync::Arc;

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use imbl::OrdMap;
use mars_exec::store::{Change, State};
use mars_exec::wasm::keeper;
use prost::Message;
use sha2::{Digest, Sha256};

use super::{DevError, count};
use crate::chain::backend::{Stored, decode_block, decode_changes, encode_block, encode_changes};
use crate::chain::block::Block;
use crate::chain::clock::Clock;
use crate::chain::{ChainError, Reader, block_time};
use crate::node::Worker;

const MAGIC: &[u8] = b"dump of a mars-node chain\n";
/// The version of the format.
pub const FORMAT: u32 = 1;
const HASH_BYTES: usize = 32;
/// Maximum size of a dump in bytes before compression.
const MAX_BYTES: u64 = 4 << 30;

#[derive(Clone, PartialEq, Message)]
struct Dump {
    /// In JSON.
    #[prost(string, tag = "1")]
    genesis: String,
    #[prost(bytes = "vec", tag = "2")]
    app_hash: Vec<u8>,
    /// The latest state, as changes to an empty state.
    #[prost(bytes = "vec", tag = "3")]
    state: Vec<u8>,
    /// Oldest first.
    #[prost(bytes = "vec", repeated, tag = "4")]
    blocks: Vec<Vec<u8>>,
    /// The changes from each past state to the previous one, newest first.
    #[prost(bytes = "vec", repeated, tag = "5")]
    undo: Vec<Vec<u8>>,
    #[prost(bytes = "vec", repeated, tag = "6")]
    codes: Vec<Vec<u8>>,
    /// The offset of the chain's time from its source, in nanoseconds.
    #[prost(sint64, tag = "7")]
    ahead: i64,
    #[prost(uint64, optional, tag = "8")]
    next_time: Option<u64>,
    /// The mempool, oldest first.
    #[prost(bytes = "vec", repeated, tag = "9")]
    pending: Vec<Vec<u8>>,
}

fn as_changes(state: &State) -> Vec<Change> {
    state.entries().map(|(key, value)| (key.clone(), Some(value.clone()))).collect()
}

/// The data for a dump. Creating it is cheap.
pub(super) struct Image {
    reader: Reader,
    clock: Clock,
    pending: Vec<Vec<u8>>,
}

impl Image {
    /// Captures the current chain of `worker`.
    pub(super) fn take(worker: &Worker) -> Self {
        Self {
            reader: worker.chain.reader().freeze(),
            clock: worker.clock(),
            pending: worker.pending.to_vec(),
        }
    }

    /// Encodes the dump.
    ///
    /// # Errors
    /// The virtual machine does not have a code, or the state or a block cannot be read.
    pub(super) fn write(self) -> Result<Vec<u8>, DevError> {
        let Self { reader, clock, pending } = self;
        let stored = reader.export().map_err(ChainError::Backend)?;
        let vm = &reader.app().vm;
        let code = |checksum: &Vec<u8>| {
            vm.code(checksum).map_err(|error| DevError::Code { checksum: hex::encode(checksum), error })
        };
        let codes: Result<Vec<Vec<u8>>, DevError> =
            keeper::checksums(&reader.context())?.iter().map(code).collect();
        let states: Vec<&State> = stored.states.values().rev().map(|(_, state)| state).collect();
        let undo = states.windows(2).filter_map(|pair| match pair {
            [after, before] => Some(encode_changes(&after.changes_to(before))),
            _ => None,
        });
        let dump = Dump {
            state: encode_changes(&as_changes(&stored.state)),
            blocks: stored.blocks.values().map(|block| encode_block(block)).collect(),
            undo: undo.collect(),
            codes: codes?,
            ahead: clock.ahead,
            next_time: clock.next,
            pending,
            genesis: stored.genesis,
            app_hash: stored.app_hash,
        };
        pack(&dump.encode_to_vec())
    }
}

fn pack(content: &[u8]) -> Result<Vec<u8>, DevError> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    let packed = encoder.write_all(content).and_then(|()| encoder.finish());
    let packed =
        packed.map_err(|error| DevError::System(format!("the dump cannot be compressed: {error}")))?;
    Ok([MAGIC, &FORMAT.to_be_bytes(), &Sha256::digest(&packed), &packed].concat())
}

fn damaged(what: impl std::fmt::Display) -> DevError {
    DevError::Damaged(what.to_string())
}

fn unpack(bytes: &[u8]) -> Result<Dump, DevError> {
    let rest = bytes.strip_prefix(MAGIC).ok_or(DevError::NoDump)?;
    let short = || damaged("unexpected end");
    let (format, rest) = rest.split_first_chunk::<4>().ok_or_else(short)?;
    let found = u32::from_be_bytes(*format);
    if found != FORMAT {
        return Err(DevError::Format { found, known: FORMAT });
    }
    let (hash, packed) = rest.split_first_chunk::<HASH_BYTES>().ok_or_else(short)?;
    if *hash != *Sha256::digest(packed) {
        return Err(damaged("the checksum does not match"));
    }
    let mut content = Vec::new();
    GzDecoder::new(packed).take(MAX_BYTES + 1).read_to_end(&mut content).map_err(damaged)?;
    let (length, most) = (count(content.len()), i128::from(MAX_BYTES));
    if length > most {
        return Err(DevError::Range { what: "the size of the dump in bytes", given: length, least: 0, most });
    }
    Dump::decode(content.as_slice()).map_err(damaged)
}

fn stored(dump: &Dump) -> Result<Stored, DevError> {
    let entries = decode_changes(&dump.state).map_err(damaged)?;
    let entries = entries.into_iter().filter_map(|(key, value)| Some((key, value?)));
    let state = State::from_entries(entries);
    let block = |bytes: &Vec<u8>| -> Result<_, DevError> {
        let block = decode_block(bytes).map_err(damaged)?;
        Ok((block.height(), Arc::new(block)))
    };
    let blocks: Result<OrdMap<u64, Arc<Block>>, DevError> = dump.blocks.iter().map(block).collect();
    let blocks = blocks?;
    let mut states = OrdMap::new();
    let mut past = state.clone();
    let mut undo = dump.undo.iter();
    for block in blocks.values().rev() {
        states.insert(block.height(), (block_time(block), past.clone()));
        let Some(changes) = undo.next() else { break };
        past.apply(&decode_changes(changes).map_err(damaged)?);
    }
    Ok(Stored { genesis: dump.genesis.clone(), state, app_hash: dump.app_hash.clone(), blocks, states })
}

/// A dump that was read and verified.
pub(super) struct Loaded {
    stored: Stored,
    ahead: i64,
    next_time: Option<u64>,
    pending: Vec<Vec<u8>>,
}

impl Loaded {
    /// Reads a dump, and stores its codes in the virtual machine of `reader`.
    ///
    /// # Errors
    /// The data is not a valid dump of this format, or the virtual machine rejects a code.
    pub(super) fn read(reader: &Reader, bytes: &[u8]) -> Result<Self, DevError> {
        let dump = unpack(bytes)?;
        let stored = stored(&dump)?;
        let vm = &reader.app().vm;
        let codes = dump.codes.iter().map(Vec::as_slice);
        let missing: Vec<&[u8]> = codes.filter(|code| vm.code(&Sha256::digest(code)).is_err()).collect();
        vm.store_all(&missing)
            .map_err(|(code, error)| DevError::Code { checksum: hex::encode(Sha256::digest(code)), error })?;
        Ok(Self { stored, ahead: dump.ahead, next_time: dump.next_time, pending: dump.pending })
    }

    /// Replaces the chain of `worker`. If this fails, nothing has changed.
    ///
    /// # Errors
    /// The dump is of another chain, or cannot be stored.
    pub(super) fn install(self, worker: &mut Worker) -> Result<(), DevError> {
        worker.chain.load(self.stored)?;
        worker.pending = self.pending.into_iter().collect();
        let clock = Clock::new(worker.settings.clock);
        worker.set_clock(Clock { ahead: self.ahead, next: self.next_time, ..clock });
        worker.recheck();
        Ok(worker.mine_waiting()?)
    }
}
