//! The record of a command whose transaction has no known outcome yet, so that running it again cannot pay twice.
//!
//! Each run that signs has a file in `HOME/unsettled`, whose name begins with the command's fingerprint. The process
//! locks it, and deletes it once it has reported the outcome. So an unlocked file was left by a run that ended
//! without knowing, and the next run of that command takes it over. Equal commands that run at the same time have a
//! file each. The run that creates a file holds a shared lock, and a retry an exclusive one, so others can tell which
//! of the two is running.
//!
//! A file only grows, by one [`Line`] of JSON at a time. A line that was cut short is ignored.

use std::fs::{self, File, TryLockError};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};

use mars_client::io::atomic_file;
use mars_client::tx::Sent;
use serde::{Deserialize, Serialize};

use crate::failure::Failure;

/// A run within this time of the last one is a retry. A later one may be meant as a new payment.
pub const RETRY_WINDOW: Duration = Duration::from_secs(3_600);

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Line {
    /// The latest transaction, or its latest version.
    Signed(Sent),
    /// When the command last ran, in seconds since 1970.
    Ran(u64),
}

/// What a run has left.
#[derive(Clone)]
pub struct Entry {
    path: PathBuf,
    pub sent: Sent,
    ran: u64,
}

impl Entry {
    fn read(path: PathBuf) -> io::Result<Option<Self>> {
        let (mut sent, mut ran) = (None, 0);
        for line in fs::read(&path)?.split(|byte| *byte == b'\n') {
            match serde_json::from_slice(line) {
                Ok(Line::Signed(latest)) => sent = Some(latest),
                Ok(Line::Ran(time)) => ran = time,
                Err(_) => {}
            }
        }
        Ok(sent.map(|sent| Self { path, sent, ran }))
    }

    pub fn ran_recently(&self) -> bool {
        now().abs_diff(self.ran) <= RETRY_WINDOW.as_secs()
    }

    fn lock(&self) -> io::Result<Claim<File>> {
        let file = match File::options().read(true).append(true).open(&self.path) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Claim::Unrelated),
            file => file?,
        };
        match file.try_lock() {
            Ok(()) if file.metadata()?.nlink() > 0 => Ok(Claim::Taken(file)),
            Ok(()) => Ok(Claim::Unrelated),
            Err(TryLockError::WouldBlock) if file.try_lock_shared().is_ok() => Ok(Claim::Unrelated),
            Err(TryLockError::WouldBlock) => Ok(Claim::BeingRetried),
            Err(TryLockError::Error(error)) => Err(error),
        }
    }
}

/// The result of an attempt to take over a file.
pub enum Claim<T> {
    Taken(T),
    /// The run that signed it is still running, or has just reported its outcome.
    Unrelated,
    /// Another run has taken it over.
    BeingRetried,
}

pub struct Record {
    folder: PathBuf,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// None if this command keeps no record.
    fingerprint: Option<String>,
    /// This run's locked file.
    own: Option<(PathBuf, File)>,
    /// The latest transaction in that file.
    sent: Option<Sent>,
    /// Whether this run counts as a retry, so that the next one within the window does too.
    is_current: bool,
    is_settled: bool,
    /// The files of other runs, whose outcome this one reports.
    answered: Vec<Entry>,
}

impl Record {
    pub fn new(home: &Path) -> Self {
        Self { folder: home.join("unsettled"), state: Mutex::default() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// From now on, what this process signs is recorded. Returns the files of equal commands, oldest first.
    pub fn begin(&self, fingerprint: String) -> Result<Vec<Entry>, Failure> {
        let entries = self.entries(&fingerprint);
        self.state().fingerprint = Some(fingerprint);
        entries
    }

    /// The files whose transaction is one of these.
    pub fn of_transaction(&self, versions: &[String]) -> Result<Vec<Entry>, Failure> {
        let mut entries = self.entries("")?;
        entries.retain(|entry| versions.iter().any(|hash| hash.eq_ignore_ascii_case(&entry.sent.txhash())));
        Ok(entries)
    }

    fn entries(&self, prefix: &str) -> Result<Vec<Entry>, Failure> {
        let names = match fs::read_dir(&self.folder) {
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => vec![],
            names => names.and_then(Iterator::collect).map_err(unreadable(&self.folder))?,
        };
        let mut entries = Vec::new();
        for name in names.iter().filter(|name| name.file_name().to_string_lossy().starts_with(prefix)) {
            match Entry::read(name.path()) {
                Err(error) if error.kind() == ErrorKind::NotFound => {}
                entry => entries.extend(entry.map_err(unreadable(&name.path()))?),
            }
        }
        entries.sort_by_key(|entry| entry.sent.signed_after.height);
        Ok(entries)
    }

    /// Takes over a file, unless a process holds it. Returns what that process wrote last.
    pub fn take_over(&self, entry: &Entry) -> Result<Claim<Entry>, Failure> {
        let file = match entry.lock().map_err(unreadable(&entry.path))? {
            Claim::Taken(file) => file,
            Claim::Unrelated => return Ok(Claim::Unrelated),
            Claim::BeingRetried => return Ok(Claim::BeingRetried),
        };
        let latest = Entry::read(entry.path.clone()).map_err(unreadable(&entry.path))?;
        let entry = latest.unwrap_or_else(|| entry.clone());
        let mut state = self.state();
        (state.own, state.sent) = (Some((entry.path.clone(), file)), Some(entry.sent.clone()));
        // Otherwise next month's run, once it has met a node that is down, would pass for a retry.
        state.is_current = entry.ran_recently();
        state.touch();
        Ok(Claim::Taken(entry))
    }

    /// Stores a transaction before it is sent. Does nothing for a command that keeps no record.
    pub fn write(&self, sent: &Sent) -> io::Result<()> {
        let mut state = self.state();
        let Some(fingerprint) = state.fingerprint.clone() else { return Ok(()) };
        let (_, file) = match &mut state.own {
            Some(own) => own,
            none => none.insert(self.create(&fingerprint)?),
        };
        append(file, &[Line::Ran(now()), Line::Signed(sent.clone())])?;
        (state.sent, state.is_current, state.is_settled) = (Some(sent.clone()), true, false);
        Ok(())
    }

    /// Other processes ignore the file while it is empty, so none of them can lock it first.
    fn create(&self, fingerprint: &str) -> io::Result<(PathBuf, File)> {
        atomic_file::private_folder(&self.folder)?;
        let named = tempfile::Builder::new().prefix(&format!("{fingerprint}-")).tempfile_in(&self.folder)?;
        named.as_file().lock_shared()?;
        atomic_file::sync(&self.folder)?;
        let (file, path) = named.keep()?;
        Ok((path, file))
    }

    /// The transaction that a retry would take up.
    pub fn unsettled(&self) -> Option<Sent> {
        let state = self.state();
        state.sent.clone().filter(|_| !state.is_settled)
    }

    /// The outcome is known. The record ends once it has been reported.
    pub fn settle(&self) {
        self.state().is_settled = true;
    }

    /// Like [`Record::settle`], for files that other runs have left.
    pub fn answer(&self, entries: Vec<Entry>) {
        self.state().answered = entries;
    }

    /// The transaction did nothing. The file stays locked for the one that this run signs instead.
    pub fn discard(&self) {
        self.state().sent = None;
    }

    /// Ends the run. A record outlives it unless its outcome was known and `is_reported`.
    pub fn close(&self, is_reported: bool) -> io::Result<()> {
        let mut state = self.state();
        for entry in std::mem::take(&mut state.answered).iter().filter(|_| is_reported) {
            if let Claim::Taken(_lock) = entry.lock()? {
                fs::remove_file(&entry.path)?;
            }
        }
        if state.sent.is_some() && !(state.is_settled && is_reported) {
            state.touch();
            return Ok(());
        }
        state.own.take().map_or(Ok(()), |(path, _lock)| fs::remove_file(path))
    }

    pub fn folder(&self) -> &Path {
        &self.folder
    }
}

impl State {
    /// If the time cannot be written, a retry only stops sooner to ask.
    fn touch(&mut self) {
        if let Some((_, file)) = self.own.as_mut().filter(|_| self.is_current) {
            let _ = append(file, &[Line::Ran(now())]);
        }
    }
}

fn append(file: &mut File, lines: &[Line]) -> io::Result<()> {
    let mut text = Vec::new();
    for line in lines {
        // The line feed comes first, to end whatever a failed write has left.
        text.push(b'\n');
        serde_json::to_writer(&mut text, line)?;
    }
    file.write_all(&text)?;
    file.sync_data()
}

fn now() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().map_or(0, |elapsed| elapsed.as_secs())
}

fn unreadable(path: &Path) -> impl Fn(io::Error) -> Failure {
    move |error| {
        Failure::config(format!(
            "{} cannot be opened, and may record an earlier run whose outcome is unknown: {error}",
            path.display()
        ))
    }
}
