//! Tests with a failing disk: rejected or partial writes, failed syncs, and power failures that lose any
//! unsynced sectors. Acknowledged blocks must survive, and blocks must not be stored partially.

use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use mars_node::tx::Tx;
use mars_node::{Backend, Chain, Disk, Retention};
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use redb::StorageBackend;

use crate::redb::{CHAIN, check_chain, following, genesis, sequence};
use crate::sender::Sender;

/// The number of rounds of the test below.
const ROUNDS: &str = "MARS_NODE_FAULT_ROUNDS";
const SECTOR: usize = 512;

/// The error of a disk operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fault {
    /// The operation fails without effect.
    Refused,
    /// Only half of the data is written before the error. Other operations fail without effect.
    Short,
    /// This and all later operations fail.
    Dead,
}

#[derive(Debug, Clone)]
enum Operation {
    Write { at: usize, bytes: Vec<u8> },
    Length(usize),
}

impl Operation {
    fn apply(&self, bytes: &mut Vec<u8>) {
        match self {
            Self::Write { at, bytes: written } => {
                if bytes.len() < at + written.len() {
                    bytes.resize(at + written.len(), 0);
                }
                bytes[*at..at + written.len()].copy_from_slice(written);
            }
            Self::Length(length) => bytes.resize(*length, 0),
        }
    }

    /// Splits a write into sectors, which a power failure affects individually.
    fn sectors(self) -> Vec<Self> {
        match self {
            Self::Write { at, bytes } => {
                let mut sectors = Vec::new();
                let mut from = 0;
                while from < bytes.len() {
                    let end = ((at + from) / SECTOR + 1) * SECTOR - at;
                    let end = end.min(bytes.len());
                    sectors.push(Self::Write { at: at + from, bytes: bytes[from..end].to_vec() });
                    from = end;
                }
                sectors
            }
            length => vec![length],
        }
    }
}

#[derive(Debug, Default)]
struct DiskState {
    /// The data that the program reads.
    seen: Vec<u8>,
    /// The synced data, which survives a power failure.
    safe: Vec<u8>,
    unsynced: Vec<Operation>,
    operations: u64,
    /// The number of the failing operation, and its error.
    fault: Option<(u64, Fault)>,
}

impl DiskState {
    /// Counts a write operation, and returns its error if it fails.
    fn count(&mut self) -> Option<Fault> {
        let number = self.operations;
        self.operations += 1;
        let (at, fault) = self.fault?;
        (number == at || number > at && fault == Fault::Dead).then_some(fault)
    }

    fn write(&mut self, operation: Operation) -> io::Result<()> {
        operation.apply(&mut self.seen);
        self.unsynced.push(operation);
        Ok(())
    }

    /// Simulates a power failure: any part of the unsynced data may be written, in any order.
    fn lose_power(&mut self, random: &mut StdRng) {
        let mut parts: Vec<Operation> = self.unsynced.drain(..).flat_map(Operation::sectors).collect();
        // Keep everything, nothing, or a part.
        let share = *[0.0, 0.1, 0.5, 0.9, 1.0].choose(random).unwrap();
        parts.retain(|_| random.gen_bool(share));
        if random.gen_bool(0.5) {
            // An earlier write to a sector may win.
            parts.shuffle(random);
        }
        for part in parts {
            part.apply(&mut self.safe);
        }
        self.seen = self.safe.clone();
        (self.operations, self.fault) = (0, None);
    }
}

/// A handle to a disk.
#[derive(Debug, Clone, Default)]
struct Storage(Arc<Mutex<DiskState>>);

fn broken() -> io::Error {
    io::Error::other("the disk is broken")
}

impl Storage {
    fn with<T>(&self, work: impl FnOnce(&mut DiskState) -> T) -> T {
        work(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl StorageBackend for Storage {
    fn len(&self) -> Result<u64, io::Error> {
        Ok(u64::try_from(self.with(|disk| disk.seen.len())).unwrap())
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), io::Error> {
        let at = usize::try_from(offset).unwrap();
        self.with(|disk| {
            let bytes = disk.seen.get(at..at + out.len()).ok_or(io::ErrorKind::UnexpectedEof)?;
            out.copy_from_slice(bytes);
            Ok(())
        })
    }

    fn set_len(&self, length: u64) -> Result<(), io::Error> {
        self.with(|disk| match disk.count() {
            Some(_) => Err(broken()),
            None => disk.write(Operation::Length(usize::try_from(length).unwrap())),
        })
    }

    fn sync_data(&self) -> Result<(), io::Error> {
        self.with(|disk| match disk.count() {
            Some(_) => Err(broken()),
            None => {
                disk.unsynced.clear();
                disk.safe = disk.seen.clone();
                Ok(())
            }
        })
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), io::Error> {
        let at = usize::try_from(offset).unwrap();
        self.with(|disk| match disk.count() {
            None => disk.write(Operation::Write { at, bytes: data.to_vec() }),
            Some(Fault::Short) => {
                disk.write(Operation::Write { at, bytes: data[..data.len() / 2].to_vec() })?;
                Err(broken())
            }
            Some(_) => Err(broken()),
        })
    }
}

/// A disk with the store of a chain. The contract codes are stored in a normal folder.
struct Machine {
    storage: Storage,
    code: tempfile::TempDir,
    /// The hashes and heights of acknowledged transactions.
    acknowledged: Vec<([u8; 32], u64)>,
}

impl Machine {
    fn new() -> Self {
        let storage = Storage::default();
        drop(Disk::on(storage.clone(), Path::new("disk")).unwrap());
        Self { storage, code: tempfile::tempdir().unwrap(), acknowledged: Vec::new() }
    }

    fn start(&self) -> Result<Chain, String> {
        let disk = Disk::on(self.storage.clone(), Path::new("disk")).map_err(|error| error.to_string())?;
        Chain::new(genesis(), self.code.path(), Box::new(disk), Retention::default())
            .map_err(|error| error.to_string())
    }

    /// Starts the chain, and produces blocks until something fails, up to three per commit.
    fn run(&mut self, random: &mut StdRng) -> Result<(), String> {
        let mut chain = self.start()?;
        let mut sender = Sender::new(CHAIN);
        sender.sequence = sequence(&chain.reader());
        for _ in 0..6 {
            for _ in 0..random.gen_range(1..=3) {
                let (_, tx) = following(&mut sender);
                let time = chain.uncommitted().time().0 + 1;
                let block = chain.make_block(vec![tx], time).map_err(|error| error.to_string())?;
                assert_eq!(block.results[0].code, 0, "{}", block.results[0].log);
            }
            for block in chain.commit_blocks().map_err(|error| error.to_string())? {
                self.acknowledged.push((Tx::hash(&block.txs[0]), block.height()));
            }
        }
        Ok(())
    }

    fn check(&self) {
        let chain = self.start().expect("the chain opens after a power failure");
        let reader = chain.reader();
        for (hash, height) in &self.acknowledged {
            assert_eq!(reader.tx(hash).expect("an acknowledged transaction").block.height(), *height);
        }
        check_chain(&chain);
    }
}

#[test]
fn acknowledged_blocks_survive_disk_failures() {
    let rounds: u64 = std::env::var(ROUNDS).map_or(30, |rounds| rounds.parse().unwrap());
    let mut machine = Machine::new();
    let mut failed = 0;
    for round in 0..rounds {
        if round % 16 == 0 {
            machine = Machine::new();
        }
        let random = &mut StdRng::seed_from_u64(round);
        let fault = *[Fault::Refused, Fault::Short, Fault::Dead].choose(random).unwrap();
        // Some failures occur during the start, most while blocks are produced, and some never.
        let at = random.gen_range(0..140);
        machine.storage.with(|disk| (disk.operations, disk.fault) = (0, Some((at, fault))));
        let acknowledged = machine.acknowledged.len();
        let outcome = machine.run(random);
        if let Err(error) = &outcome {
            assert!(
                error.contains("the disk is broken") || error.contains("Previous"),
                "round {round}: {error}"
            );
            failed += 1;
        }
        machine.storage.with(|disk| disk.lose_power(random));
        let summary = format!("round {round}: {fault:?} at {at}, {acknowledged} before, {outcome:?}");
        println!("{summary}");
        machine.check();
    }
    assert!(failed > rounds / 3, "{failed} of {rounds} rounds failed");
}

#[test]
fn a_failed_write_makes_the_chain_read_only() {
    let mut machine = Machine::new();
    machine.run(&mut StdRng::seed_from_u64(1)).unwrap();
    let mut chain = machine.start().unwrap();
    let height = chain.reader().height();
    machine.storage.with(|disk| (disk.operations, disk.fault) = (0, Some((0, Fault::Refused))));
    let mut sender = Sender::new(CHAIN);
    sender.sequence = sequence(&chain.reader());
    let time = chain.reader().time().0 + 1;
    let failure = chain.produce_block(vec![following(&mut sender).1], time).unwrap_err().to_string();
    assert_eq!(failure, "storage: disk: the disk is broken");
    let failure = chain.produce_block(vec![], time + 1).unwrap_err().to_string();
    assert!(failure.starts_with("the chain accepts no more changes because its storage failed"), "{failure}");
    check_chain(&chain);
    assert_eq!(chain.reader().height(), height);
}

#[test]
fn incomplete_new_stores_are_not_used() {
    // Incomplete files normally have a temporary name, but here they are opened anyway.
    for operations in 0..12 {
        let storage = Storage::default();
        storage.with(|disk| disk.fault = Some((operations, Fault::Dead)));
        if let Ok(mut disk) = Disk::on(storage.clone(), Path::new("disk")) {
            assert!(disk.load().is_ok_and(|stored| stored.is_none()));
        }
    }
}
