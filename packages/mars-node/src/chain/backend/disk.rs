//! Stores a chain in one file. A block, its results and its state changes are written in a single database
//! transaction, possibly together with other blocks, and are on disk when it ends. In addition to the latest
//! state, the file has the previous values of the keys that each recent block changed, from which past states
//! are restored. Older blocks are moved to the archive.

use std::collections::BTreeMap;
use std::fmt;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use imbl::OrdMap;
use imbl::ordmap::DiffItem;
use mars_exec::store::{Bytes, Change, State};
use redb::{
    Builder, Database, DatabaseError, ReadableDatabase, ReadableTable, StorageBackend, Table,
    TableDefinition, TableError, WriteTransaction,
};

use super::archive::{Archive, ArchiveWriter};
use super::compression::{compress, decompress};
use super::records::{decode_block, decode_changes, encode_block, encode_changes};
use super::{Backend, BackendError, PendingBlock, Stored};
use crate::chain::block::Block;
use crate::chain::postings::Run;
use crate::chain::{Retention, block_time};

const STATE: TableDefinition<'_, &[u8], &[u8]> = TableDefinition::new("state");
const BLOCKS: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("blocks");
/// By height, the changes that undo a block.
const UNDO: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("undo");
pub(super) const FACTS: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("facts");
const FORMAT: &str = "format";
const GENESIS: &str = "genesis";
const APP_HASH: &str = "app_hash";
/// The version of the format. Files with other versions are rejected. A file with an archive has another
/// version than one without, because release 0.1.0 would leave gaps in the archive.
const VERSION: u8 = 1;
const VERSION_WITH_ARCHIVE: u8 = 2;
/// A file that has ever had a compressed block, which releases before 0.15.0 cannot read.
const VERSION_WITH_COMPRESSION: u8 = 3;
/// The cache is small, because the chain keeps its state in memory and reads the file only once.
const CACHE_BYTES: usize = 16 << 20;
/// The default of [`Backend::block_memory`]. It is enough for 10,000 bank sends, the number of transactions
/// that CometBFT remembers to reject duplicates.
const BLOCK_MEMORY: usize = 64 << 20;

/// Why a file cannot be used to store a chain.
#[derive(Debug)]
pub enum DiskError {
    /// The file is already open in this or another process.
    InUse(PathBuf),
    /// The file is not the store of a chain.
    Foreign(PathBuf),
    /// The file has an unsupported format.
    Format { path: PathBuf, found: Vec<u8> },
    /// The file is damaged.
    Damaged { path: PathBuf, what: String },
    /// Reading or writing failed.
    Io { path: PathBuf, error: io::Error },
    /// Another error of the database.
    Database { path: PathBuf, error: redb::Error },
}

impl fmt::Display for DiskError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::InUse(path) => write!(f, "{}: another process has this chain open", path.display()),
            Self::Foreign(path) => write!(f, "{}: not the store of a chain", path.display()),
            Self::Format { path, found } => write!(
                f,
                "{}: unsupported format {found:?}, expected [{VERSION}] to [{VERSION_WITH_COMPRESSION}]",
                path.display()
            ),
            Self::Damaged { path, what } => write!(f, "{}: damaged: {what}", path.display()),
            Self::Io { path, error } => write!(f, "{}: {error}", path.display()),
            Self::Database { path, error } => write!(f, "{}: {error}", path.display()),
        }
    }
}

impl std::error::Error for DiskError {}

impl From<DiskError> for BackendError {
    fn from(error: DiskError) -> Self {
        Self(error.to_string())
    }
}

/// Stores a chain in a file, which only one process can open at a time.
pub struct Disk {
    database: Arc<Database>,
    path: PathBuf,
    archive_writer: ArchiveWriter,
    /// Whether older blocks are moved to the archive.
    has_archive: bool,
    block_memory: usize,
}

/// Adds the path to an error of the database.
fn at(path: &Path, error: impl Into<redb::Error>) -> DiskError {
    let path = path.to_owned();
    match error.into() {
        redb::Error::DatabaseAlreadyOpen => DiskError::InUse(path),
        redb::Error::Corrupted(what) => DiskError::Damaged { path, what },
        // The database returns this error for files of another type.
        redb::Error::Io(error) if error.kind() == io::ErrorKind::InvalidData => DiskError::Foreign(path),
        redb::Error::Io(error) => DiskError::Io { path, error },
        error => DiskError::Database { path, error },
    }
}

/// An error for invalid data in the database.
pub(super) fn unreadable(what: &str, error: impl fmt::Display) -> redb::Error {
    redb::Error::Corrupted(format!("{what}: {error}"))
}

/// Creates an empty store at `path` unless one exists. It is created under another name first, so that a
/// crash does not leave an incomplete store.
fn create(path: &Path) -> Result<(), redb::Error> {
    if path.try_exists()? {
        return Ok(());
    }
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    fs::create_dir_all(folder)?;
    let aside = path.with_added_extension(std::process::id().to_string());
    drop(Database::create(&aside).inspect_err(|_| drop(fs::remove_file(&aside)))?);
    // Unlike a rename, a hard link never replaces a store that another process has created in the meantime.
    let named = fs::hard_link(&aside, path);
    fs::remove_file(&aside)?;
    match named {
        Err(error) if error.kind() != io::ErrorKind::AlreadyExists => Err(error.into()),
        _ => Ok(File::open(folder)?.sync_all()?),
    }
}

fn builder() -> Builder {
    let mut builder = Builder::new();
    builder.set_cache_size(CACHE_BYTES).set_check_integrity_on_open(true);
    builder
}

impl Disk {
    /// Opens or creates the file at `path`. The checksums of all pages are verified, and unfinished
    /// transactions are rolled back.
    ///
    /// # Errors
    /// See [`DiskError`].
    pub fn open(path: &Path) -> Result<Self, DiskError> {
        create(path).map_err(|error| at(path, error))?;
        Self::sound(builder().open(path), path)
    }

    /// Uses another storage than a file. `name` identifies it in errors. Empty storage becomes an empty
    /// store.
    ///
    /// # Errors
    /// See [`DiskError`].
    pub fn on(storage: impl StorageBackend, name: &Path) -> Result<Self, DiskError> {
        Self::sound(builder().create_with_backend(storage), name)
    }

    /// Sets how many bytes the latest blocks may take in memory. The default is 64 MiB.
    #[must_use]
    pub fn with_block_memory(self, bytes: usize) -> Self {
        Self { block_memory: bytes, ..self }
    }

    /// The genesis of the stored chain in JSON, or `None` if the store is empty.
    ///
    /// # Errors
    /// See [`DiskError`].
    pub fn genesis(&self) -> Result<Option<String>, DiskError> {
        let read = || {
            if let Format::Empty = self.format()? {
                return Ok(None);
            }
            let json = self.database.begin_read()?.open_table(FACTS)?.get(GENESIS)?;
            Ok(json.map(|json| String::from_utf8_lossy(json.value()).into_owned()))
        };
        read().map_err(|error: redb::Error| at(&self.path, error))
    }

    fn sound(database: Result<Database, DatabaseError>, path: &Path) -> Result<Self, DiskError> {
        let database = database.map_err(|error| at(path, error))?;
        let mut disk = Self {
            database: Arc::new(database),
            path: path.to_owned(),
            archive_writer: ArchiveWriter::default(),
            has_archive: false,
            block_memory: BLOCK_MEMORY,
        };
        match disk.format().map_err(|error| at(path, error))? {
            Format::Ours | Format::Empty => {
                disk.archive_writer = ArchiveWriter::open(&disk.database).map_err(|error| at(path, error))?;
                Ok(disk)
            }
            Format::Foreign => Err(DiskError::Foreign(path.to_owned())),
            Format::Other(found) => Err(DiskError::Format { path: path.to_owned(), found }),
        }
    }

    fn format(&self) -> Result<Format, redb::Error> {
        let transaction = self.database.begin_read()?;
        if transaction.list_tables()?.next().is_none() {
            return Ok(Format::Empty);
        }
        let facts = match transaction.open_table(FACTS) {
            Err(TableError::Storage(error)) => return Err(error.into()),
            Err(_) => return Ok(Format::Foreign),
            Ok(facts) => facts,
        };
        Ok(match facts.get(FORMAT)?.map(|found| found.value().to_vec()) {
            None => Format::Foreign,
            Some(found) if matches!(found[..], [VERSION..=VERSION_WITH_COMPRESSION]) => Format::Ours,
            Some(found) => Format::Other(found),
        })
    }

    /// Runs `work` in a transaction, which is on disk when this returns.
    fn write(
        &mut self,
        work: impl FnOnce(&WriteTransaction, &mut ArchiveWriter) -> Result<(), redb::Error>,
    ) -> Result<(), BackendError> {
        let whole = || {
            let transaction = self.database.begin_write()?;
            work(&transaction, &mut self.archive_writer)?;
            Ok(transaction.commit()?)
        };
        whole().map_err(|error: redb::Error| at(&self.path, error).into())
    }

    fn read(&mut self) -> Result<Option<Stored>, redb::Error> {
        if let Format::Empty = self.format()? {
            return Ok(None);
        }
        let transaction = self.database.begin_read()?;
        let facts = transaction.open_table(FACTS)?;
        let fact = |name: &str| {
            let value = facts.get(name)?.map(|value| value.value().to_vec());
            value.ok_or_else(|| unreadable(name, "missing"))
        };
        let genesis = String::from_utf8(fact(GENESIS)?).map_err(|error| unreadable(GENESIS, error))?;
        let mut entries: Vec<(Bytes, Bytes)> = Vec::new();
        for entry in transaction.open_table(STATE)?.iter()? {
            let (key, value) = entry?;
            entries.push((key.value().into(), value.value().into()));
        }
        let state = State::from_entries(entries);
        let mut blocks = OrdMap::new();
        for entry in transaction.open_table(BLOCKS)?.iter()? {
            let (height, bytes) = entry?;
            let block = decompress(bytes.value())
                .and_then(|record| decode_block(&record))
                .map_err(|error| unreadable(&format!("block {}", height.value()), error))?;
            self.archive_writer.gather_unindexed(&block);
            blocks.insert(height.value(), Arc::new(block));
        }
        let undo = transaction.open_table(UNDO)?;
        let mut states = OrdMap::new();
        let mut past = state.clone();
        let latest = blocks.get_max().map_or(0, |(height, _)| *height);
        for height in (1..=latest).rev() {
            let time = blocks.get(&height).map(|block| block_time(block));
            let Some(time) = time.or_else(|| self.archive_writer.archive().time(height)) else { break };
            states.insert(height, (time, past.clone()));
            let Some(changes) = undo.get(height)? else { break };
            let changes = decode_changes(changes.value())
                .map_err(|error| unreadable(&format!("state before block {height}"), error))?;
            past.apply(&changes);
        }
        Ok(Some(Stored { genesis, state, app_hash: fact(APP_HASH)?, blocks, states }))
    }
}

/// The contents of a database.
enum Format {
    /// Nothing yet, for a new chain.
    Empty,
    Ours,
    Other(Vec<u8>),
    Foreign,
}

/// Collects changes of the state, so that a key is written only once even if several blocks change it.
#[derive(Default)]
struct Writing(BTreeMap<Bytes, Option<Bytes>>);

impl Writing {
    /// Adds `changes`, and returns the changes that undo them.
    fn make(
        &mut self,
        table: &Table<'_, &[u8], &[u8]>,
        changes: &[Change],
    ) -> Result<Vec<Change>, redb::Error> {
        let mut undo = Vec::with_capacity(changes.len());
        for (key, value) in changes {
            let before = match self.0.insert(key.clone(), value.clone()) {
                Some(before) => before,
                None => table.get(&**key)?.map(|value| value.value().into()),
            };
            undo.push((key.clone(), before));
        }
        Ok(undo)
    }

    fn end(self, table: &mut Table<'_, &[u8], &[u8]>) -> Result<(), redb::Error> {
        for (key, value) in &self.0 {
            match value {
                Some(value) => table.insert(&**key, &**value)?,
                None => table.remove(&**key)?,
            };
        }
        Ok(())
    }
}

/// Sets the lowest version that describes the file.
fn set_version(transaction: &WriteTransaction, archive_writer: &ArchiveWriter) -> Result<(), redb::Error> {
    let mut facts = transaction.open_table(FACTS)?;
    if facts.get(FORMAT)?.is_none_or(|found| found.value() != [VERSION_WITH_COMPRESSION]) {
        let version = if archive_writer.is_empty() { VERSION } else { VERSION_WITH_ARCHIVE };
        facts.insert(FORMAT, [version].as_slice())?;
    }
    Ok(())
}

/// Stores `block` in `table`, compressed if it is large.
fn insert_block(
    transaction: &WriteTransaction,
    table: &mut Table<'_, u64, &[u8]>,
    block: &Block,
) -> Result<(), redb::Error> {
    let mut record = encode_block(block);
    if let Some(compressed) = compress(&record) {
        set_fact(transaction, FORMAT, &[VERSION_WITH_COMPRESSION])?;
        record = compressed;
    }
    table.insert(block.height(), record.as_slice())?;
    Ok(())
}

pub(super) fn set_fact(transaction: &WriteTransaction, name: &str, value: &[u8]) -> Result<(), redb::Error> {
    transaction.open_table(FACTS)?.insert(name, value)?;
    Ok(())
}

/// Removes the entries below `lowest` from `table`, and passes them to `take`.
fn prune(
    table: &mut Table<'_, u64, &[u8]>,
    lowest: u64,
    mut take: impl FnMut(u64, &[u8]) -> Result<(), redb::Error>,
) -> Result<(), redb::Error> {
    while table.first()?.is_some_and(|(height, _)| height.value() < lowest) {
        if let Some((height, value)) = table.pop_first()? {
            take(height.value(), value.value())?;
        }
    }
    Ok(())
}

impl Backend for Disk {
    fn load(&mut self) -> Result<Option<Stored>, BackendError> {
        let stored = self.read().map_err(|error| at(&self.path, error))?;
        let lowest =
            stored.as_ref().and_then(|stored| stored.blocks.get_min()).map_or(0, |(height, _)| *height);
        let forgotten = self.archive_writer.forgotten(lowest);
        if !forgotten.is_empty() {
            self.write(|transaction, archive_writer| archive_writer.forget(transaction, &forgotten))?;
        }
        Ok(stored)
    }

    fn archive(&self) -> Archive {
        self.archive_writer.archive().clone()
    }

    fn block_memory(&self) -> Option<usize> {
        Some(self.block_memory)
    }

    fn commit(&mut self, made: &[PendingBlock], retention: Retention) -> Result<(), BackendError> {
        self.commit_and_archive(made, retention, 0)
    }

    fn commit_and_archive(
        &mut self,
        made: &[PendingBlock],
        retention: Retention,
        lowest: u64,
    ) -> Result<(), BackendError> {
        let Some(newest) = made.last() else { return Ok(()) };
        let height = newest.block.height();
        self.has_archive = retention.keeps_all();
        self.write(|transaction, archive_writer| {
            let mut state = transaction.open_table(STATE)?;
            let mut undo = transaction.open_table(UNDO)?;
            let mut blocks = transaction.open_table(BLOCKS)?;
            let mut writing = Writing::default();
            for PendingBlock { block, changes } in made {
                let undone = writing.make(&state, changes)?;
                undo.insert(block.height(), encode_changes(&undone).as_slice())?;
                insert_block(transaction, &mut blocks, block)?;
            }
            writing.end(&mut state)?;
            // The oldest stored state needs no undo entry.
            prune(&mut undo, retention.lowest_state(height).saturating_add(1), |_, _| Ok(()))?;
            let lowest = lowest.max(retention.lowest_in_memory(height));
            if retention.keeps_all() {
                let mut archive = ArchiveWriter::tables(transaction)?;
                prune(&mut blocks, lowest, |height, block| {
                    archive_writer.add(transaction, &mut archive, height, block)
                })?;
                drop(archive);
                archive_writer.index(transaction, made, lowest)?;
            } else {
                prune(&mut blocks, lowest, |_, _| Ok(()))?;
                archive_writer.clear(transaction)?;
            }
            set_version(transaction, archive_writer)?;
            set_fact(transaction, APP_HASH, &newest.block.app_hash)
        })
    }

    fn index(&mut self, run: &Run) {
        if self.has_archive {
            self.archive_writer.gather_run(run.postings());
        }
    }

    fn edit(&mut self, changes: &[Change], app_hash: &[u8]) -> Result<(), BackendError> {
        self.write(|transaction, _| {
            let mut state = transaction.open_table(STATE)?;
            let mut writing = Writing::default();
            let undone = writing.make(&state, changes)?;
            writing.end(&mut state)?;
            let mut undo = transaction.open_table(UNDO)?;
            let newest = undo.last()?.map(|(height, bytes)| (height.value(), decode_changes(bytes.value())));
            if let Some((height, before)) = newest {
                let before = before.map_err(|error| unreadable("state before the edit", error))?;
                // If both the block and the edit changed a key, the value before the block counts.
                let merged: BTreeMap<Bytes, Option<Bytes>> = undone.into_iter().chain(before).collect();
                let merged: Vec<Change> = merged.into_iter().collect();
                undo.insert(height, encode_changes(&merged).as_slice())?;
            }
            set_fact(transaction, APP_HASH, app_hash)
        })
    }

    fn replace(&mut self, from: &Stored, to: &Stored) -> Result<(), BackendError> {
        self.go_to(from, to, &Archive::default())
    }

    fn go_to(&mut self, from: &Stored, to: &Stored, archive: &Archive) -> Result<(), BackendError> {
        self.write(|transaction, archive_writer| {
            archive_writer.go_to(transaction, archive)?;
            let mut state = transaction.open_table(STATE)?;
            let mut writing = Writing::default();
            writing.make(&state, &from.state.changes_to(&to.state))?;
            writing.end(&mut state)?;
            let mut blocks = transaction.open_table(BLOCKS)?;
            // All later blocks will be replaced, including archived ones.
            let next = to.blocks.get_max().map_or(0, |(height, _)| height.saturating_add(1));
            archive_writer.changed_from(transaction, next)?;
            for difference in from.blocks.diff(&to.blocks) {
                match difference {
                    DiffItem::Add(height, block) | DiffItem::Update { new: (height, block), .. } => {
                        archive_writer.changed_from(transaction, *height)?;
                        archive_writer.gather(block);
                        insert_block(transaction, &mut blocks, block)?;
                    }
                    DiffItem::Remove(height, _) => drop(blocks.remove(height)?),
                }
            }
            let mut undo = transaction.open_table(UNDO)?;
            for height in from.states.keys().filter(|height| !to.states.contains_key(*height)) {
                undo.remove(height)?;
            }
            // The oldest state needs no undo entry.
            if let Some((oldest, _)) = to.states.get_min() {
                undo.remove(oldest)?;
            }
            let known = |height: &u64, state: &State| {
                from.states.get(height).is_some_and(|(_, before)| before.ptr_eq(state))
            };
            for ((lower, (_, before)), (height, (_, after))) in to.states.iter().zip(to.states.iter().skip(1))
            {
                if !(known(lower, before) && known(height, after)) {
                    undo.insert(height, encode_changes(&after.changes_to(before)).as_slice())?;
                }
            }
            set_version(transaction, archive_writer)?;
            set_fact(transaction, GENESIS, to.genesis.as_bytes())?;
            set_fact(transaction, APP_HASH, &to.app_hash)
        })
    }
}
