//! The virtual machine for contracts: code cache, instances, storage access and gas.

use std::collections::{HashMap, HashSet, VecDeque};
use std::fs::File;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, OnceLock, PoisonError, RwLock};
use std::{fmt, thread};

use cosmwasm_std_vm::{
    Binary, Checksum, ContractResult as StdResult, Record, SystemError as StdSystemError, SystemResult,
};
use cosmwasm_vm::{
    AnalysisReport, Backend, BackendApi, BackendError, BackendResult, Cache, CacheOptions, GasInfo, Instance,
    InstanceOptions, Querier, Size, Storage, VmResult,
};
use mars_codec::address;
use mars_codec::error::{Error, SystemError};

use super::compiled::Compiled;
use super::{gas, keeper, querier};
use crate::context::{Ctx, Mode};
use crate::gas::GasMeter;
use crate::store::{Cursor, Kv, Order};
use crate::trace::{Action, Recorder};

/// The capabilities of wasmd 0.61. Contracts require one by exporting `requires_NAME`.
pub const CAPABILITIES: [&str; 11] = [
    "iterator",
    "staking",
    "stargate",
    "cosmwasm_1_1",
    "cosmwasm_1_2",
    "cosmwasm_1_3",
    "cosmwasm_1_4",
    "cosmwasm_2_0",
    "cosmwasm_2_1",
    "cosmwasm_2_2",
    "ibc2",
];

/// Maximum memory of a running contract.
const INSTANCE_MEMORY: Size = Size::mebi(32);
/// Size of the in-memory cache of compiled code.
const CODE_MEMORY: Size = Size::mebi(100);
/// Maximum number of codes on disk that no transaction has stored.
const MAX_SIMULATED: usize = 16;
/// Maximum number of iterators in one call.
const MAX_ITERATORS: usize = 32_768;

/// Receives what contracts print with `deps.api.debug`: the context, the contract's address and the text.
pub type DebugSink = Arc<dyn Fn(&Ctx, &str, &str) + Send + Sync>;

/// An error of the virtual machine. Errors that a contract returns are not included.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VmError(pub String);

impl VmError {
    /// Whether the host's files or memory caused this error, so that another node would not have had it. A
    /// contract can choose how the text of an error ends, but not how it starts.
    fn is_host_failure(&self) -> bool {
        const NO_RESOURCES: &str =
            "Error instantiating a Wasm module: Error instantiating module: Insufficient resources";
        let Some(text) = self.0.strip_prefix("Error calling the VM: ") else {
            return self.0.starts_with("Error writing ");
        };
        text.starts_with("Cache error: Error ")
            || text.starts_with("Hash doesn't match stored data")
            || (text.starts_with(NO_RESOURCES) && text.contains("(os error "))
    }
}

impl fmt::Display for VmError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for VmError {}

impl From<cosmwasm_vm::VmError> for VmError {
    fn from(error: cosmwasm_vm::VmError) -> Self {
        match error {
            cosmwasm_vm::VmError::GasDepletion { .. } => Self("Out of gas".to_owned()),
            other => Self(format!("Error calling the VM: {other}")),
        }
    }
}

/// The virtual machine of a chain. Several threads may call contracts at the same time.
pub struct Vm {
    cache: Cache<Api, ContractStorage, ContractQuerier>,
    /// The folder with the original code, one file `<checksum>.wasm` each.
    codes: PathBuf,
    compiled: Compiled,
    compiling: Compiling,
    /// How often [`Vm::store`] has compiled a code.
    compilations: AtomicU64,
    reports: RwLock<HashMap<Checksum, Arc<AnalysisReport>>>,
    debug: RwLock<Option<DebugSink>>,
    simulated: Mutex<Simulated>,
    host_failure: OnceLock<VmError>,
}

/// Codes on disk that were only stored in a simulation. The transaction usually follows, and need not compile them again.
#[derive(Default)]
struct Simulated {
    /// At most [`MAX_SIMULATED`], the oldest first.
    waiting: VecDeque<Checksum>,
    /// Codes that transactions have stored since the start. They stay on disk.
    stored: HashSet<Checksum>,
    /// Codes on disk that have been validated since the start, and need no second validation.
    valid: HashSet<Checksum>,
}

/// The codes that are being compiled. A thread that needs one of them waits for it.
#[derive(Default)]
struct Compiling {
    codes: Mutex<HashSet<Checksum>>,
    finished: Condvar,
}

/// The exclusive right to compile and write a code.
struct Turn<'a>(&'a Compiling, Checksum);

impl Compiling {
    fn turn(&self, checksum: Checksum) -> Turn<'_> {
        let codes = self.codes.lock().unwrap_or_else(PoisonError::into_inner);
        let codes = self.finished.wait_while(codes, |codes| codes.contains(&checksum));
        codes.unwrap_or_else(PoisonError::into_inner).insert(checksum);
        Turn(self, checksum)
    }
}

impl Drop for Turn<'_> {
    fn drop(&mut self) {
        self.0.codes.lock().unwrap_or_else(PoisonError::into_inner).remove(&self.1);
        self.0.finished.notify_all();
    }
}

/// An entry point with its arguments in JSON.
pub enum Call<'a> {
    Instantiate { info: &'a [u8], msg: &'a [u8] },
    Execute { info: &'a [u8], msg: &'a [u8] },
    Migrate { msg: &'a [u8], info: &'a [u8] },
    Sudo { msg: &'a [u8] },
    Reply { reply: &'a [u8] },
    Query { msg: &'a [u8] },
}

/// A call of a contract.
pub struct Invocation<'a> {
    pub checksum: &'a [u8],
    pub contract: &'a [u8],
    /// The block and the transaction, in JSON.
    pub env: &'a [u8],
    pub entry: &'a Call<'a>,
    /// Maximum CosmWasm gas of the call.
    pub gas_limit: u64,
}

impl Vm {
    /// Creates a virtual machine that stores code in the folder `home`.
    ///
    /// # Errors
    /// The folder cannot be created or cleared of damaged compiled code.
    #[allow(unsafe_code)]
    pub fn new(home: &Path) -> Result<Self, VmError> {
        let compiled = Compiled::open(home.join("cache"))
            .map_err(|error| VmError(format!("Error clearing compiled code: {error}")))?;
        let capabilities: HashSet<String> = CAPABILITIES.iter().map(|name| (*name).to_owned()).collect();
        let options = CacheOptions::new(home, capabilities, CODE_MEMORY, INSTANCE_MEMORY);
        // SAFETY: compiled code in the folder is executed without checks, so only this process may write
        // there. The folder is in the node's home or a new temporary folder, both private to the user.
        let cache = unsafe { Cache::new(options) }?;
        Ok(Self {
            cache,
            codes: home.join("state").join("wasm"),
            compiled,
            compiling: Compiling::default(),
            compilations: AtomicU64::new(0),
            reports: RwLock::default(),
            debug: RwLock::default(),
            simulated: Mutex::default(),
            host_failure: OnceLock::new(),
        })
    }

    /// Sets the receiver of debug output, if any.
    pub fn set_debug(&self, sink: Option<DebugSink>) {
        *self.debug.write().unwrap_or_else(PoisonError::into_inner) = sink;
    }

    /// The first failure of the host, such as a full disk, during the execution of a block. Results from then
    /// on must not be recorded, not even successful ones, because a contract may have caught the error.
    pub fn host_failure(&self) -> Option<&VmError> {
        self.host_failure.get()
    }

    /// Runs `work` for a message or query in `ctx`, and remembers a [failure of the host](Self::host_failure).
    pub(super) fn checked<T>(
        &self,
        ctx: &Ctx,
        work: impl FnOnce(&Self) -> Result<T, VmError>,
    ) -> Result<T, VmError> {
        work(self).inspect_err(|error| {
            if ctx.mode == Mode::Finalize && ctx.recorder.is_none() && error.is_host_failure() {
                self.host_failure.get_or_init(|| error.clone());
            }
        })
    }

    /// Statistics of the code cache.
    pub fn cache_metrics(&self) -> cosmwasm_vm::Metrics {
        self.cache.metrics()
    }

    /// How often a code has been compiled since the start.
    #[doc(hidden)]
    pub fn compilations(&self) -> u64 {
        self.compilations.load(Ordering::Relaxed).saturating_add(self.cache.stats().misses.into())
    }

    /// Validates and compiles `code`. If `persist` is set, it is also written to disk before this returns, and remains there
    /// even if no block ends up using it. Otherwise the result is kept for a while.
    ///
    /// # Errors
    /// The code is invalid, or cannot be written.
    pub fn store(&self, code: &[u8], persist: bool) -> Result<[u8; 32], VmError> {
        let checksum = Checksum::generate(code);
        if !persist {
            self.simulate_store(code, checksum)?;
            return bytes(&checksum);
        }
        let compiled = {
            let mut simulated = self.simulated();
            simulated.stored.insert(checksum);
            let waiting = simulated.waiting.len();
            simulated.waiting.retain(|other| *other != checksum);
            simulated.waiting.len() < waiting
        };
        if !compiled {
            self.compile(code, &checksum)?;
        }
        // Sync the file and its parent folders up to the home.
        for path in self.file(&checksum).ancestors().take(4) {
            let synced = File::open(path).and_then(|file| file.sync_all());
            synced.map_err(|error| VmError(format!("Error writing {} to disk: {error}", path.display())))?;
        }
        bytes(&checksum)
    }

    /// Like [`Vm::store`] with `persist` for each code, in order and on all cores.
    ///
    /// # Errors
    /// The first code that is invalid or cannot be written, and its error.
    #[doc(hidden)]
    pub fn store_all<'a>(&self, codes: &[&'a [u8]]) -> Result<(), (&'a [u8], VmError)> {
        let results: Vec<_> = codes.iter().map(|code| (*code, OnceLock::new())).collect();
        let queue = Mutex::new(results.iter());
        let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
        let work = || {
            while let Some((code, result)) = next() {
                result.get_or_init(|| self.store(code, true));
            }
        };
        // Not on the compiler's thread pool: the cache may wait for that while it holds its lock.
        thread::scope(|scope| {
            for _ in 0..thread::available_parallelism().map_or(1, NonZeroUsize::get).min(codes.len()) {
                scope.spawn(work);
            }
        });
        let failed = results.iter().find_map(|(code, result)| Some((*code, result.get()?.clone().err()?)));
        failed.map_or(Ok(()), Err)
    }

    fn file(&self, checksum: &Checksum) -> PathBuf {
        self.codes.join(checksum.to_hex()).with_extension("wasm")
    }

    fn simulate_store(&self, code: &[u8], checksum: Checksum) -> Result<(), VmError> {
        if !self.simulated().waiting.contains(&checksum) && self.compile(code, &checksum)? {
            let mut simulated = self.simulated();
            if !simulated.stored.contains(&checksum) && !simulated.waiting.contains(&checksum) {
                simulated.waiting.push_back(checksum);
            }
            if simulated.waiting.len() > MAX_SIMULATED
                && let Some(oldest) = simulated.waiting.pop_front()
            {
                simulated.valid.remove(&oldest);
                // A file that cannot be deleted only takes space.
                let _ = self.cache.remove_wasm(&oldest);
            }
        }
        Ok(())
    }

    /// Validates and compiles `code`. Returns whether it was written to disk. Existing files are not written again, because
    /// blocks may depend on them and a crash could leave them incomplete.
    fn compile(&self, code: &[u8], checksum: &Checksum) -> Result<bool, VmError> {
        let _turn = self.compiling.turn(*checksum);
        let is_new = match self.cache.load_wasm(checksum) {
            // The file may be intact, although it cannot be read right now.
            Err(error @ cosmwasm_vm::VmError::CacheErr { .. }) if self.file(checksum).exists() => {
                return Err(error.into());
            }
            loaded => loaded.is_err(),
        };
        if is_new || !self.simulated().valid.contains(checksum) {
            self.compilations.fetch_add(1, Ordering::Relaxed);
            self.cache.store_code(code, true, is_new)?;
            self.simulated().valid.insert(*checksum);
        }
        Ok(is_new)
    }

    /// Parses the checksum of a code that transactions may use. What was only simulated is missing, as on wasmd.
    fn find(&self, checksum: &[u8]) -> Result<Checksum, VmError> {
        let checksum =
            Checksum::try_from(checksum).map_err(|_| VmError("Checksum not of length 32".to_owned()))?;
        match self.simulated().waiting.contains(&checksum) {
            true => Err(VmError(
                "Error calling the VM: Cache error: Error opening Wasm file for reading".to_owned(),
            )),
            false => Ok(checksum),
        }
    }

    fn simulated(&self) -> MutexGuard<'_, Simulated> {
        self.simulated.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The code with this checksum.
    ///
    /// # Errors
    /// The code does not exist.
    pub fn code(&self, checksum: &[u8]) -> Result<Vec<u8>, VmError> {
        Ok(self.cache.load_wasm(&self.find(checksum)?)?)
    }

    /// Pins exactly the codes with these checksums.
    ///
    /// # Errors
    /// The code does not exist.
    pub fn pin_only(&self, checksums: &[Vec<u8>]) -> Result<(), VmError> {
        let checksums: Result<Vec<_>, _> = checksums.iter().map(|checksum| self.find(checksum)).collect();
        Ok(self.cache.sync_pinned_codes(&checksums?)?)
    }

    /// Analyzes the exports and requirements of a code.
    ///
    /// # Errors
    /// The code does not exist.
    pub fn analyze(&self, checksum: &[u8]) -> Result<Arc<AnalysisReport>, VmError> {
        let checksum = self.find(checksum)?;
        if let Some(report) = self.reports.read().unwrap_or_else(PoisonError::into_inner).get(&checksum) {
            return Ok(report.clone());
        }
        let report = Arc::new(self.cache.analyze(&checksum)?);
        self.reports.write().unwrap_or_else(PoisonError::into_inner).insert(checksum, report.clone());
        Ok(report)
    }

    /// Calls a contract, and charges the gas meter of `ctx` for storage and queries. Returns the CosmWasm gas
    /// of its own execution, and its result in JSON.
    pub fn call(&self, ctx: &Ctx, invocation: &Invocation<'_>) -> (u64, Result<Vec<u8>, VmError>) {
        let Invocation { checksum, contract, env, entry, gas_limit } = *invocation;
        let backend = Backend {
            api: Api { prefix: ctx.app.prefix.as_str().into() },
            storage: ContractStorage {
                kv: keeper::contract_store(ctx, contract),
                cursors: Vec::new(),
                recorder: ctx.recorder.clone(),
            },
            querier: ContractQuerier { ctx: ctx.clone(), caller: contract.to_vec() },
        };
        let instance = self.checked(ctx, |vm| {
            let checksum = vm.find(checksum)?;
            let instance = vm.cache.get_instance(&checksum, backend, InstanceOptions { gas_limit })?;
            vm.compiled.keep(checksum);
            Ok(instance)
        });
        let mut instance = match instance {
            Ok(instance) => instance,
            Err(error) => return (0, Err(error)),
        };
        let sink = self.debug.read().unwrap_or_else(PoisonError::into_inner).clone();
        // A recorder means a replay or a simulation, whose output must not reach the sink.
        match (ctx.recorder.clone(), sink) {
            (Some(recorder), _) => instance.set_debug_handler(move |text, _| recorder.debug(text)),
            (None, Some(sink)) => {
                let (ctx, contract) = (ctx.clone(), ctx.text(contract));
                instance.set_debug_handler(move |text, _| sink(&ctx, &contract, text));
            }
            (None, None) => {}
        }
        let answer = run(&mut instance, env, entry);
        let used = instance.create_gas_report().used_internally;
        (used, answer.map_err(VmError::from))
    }
}

fn bytes(checksum: &Checksum) -> Result<[u8; 32], VmError> {
    checksum.as_slice().try_into().map_err(|_| VmError("Checksum not of length 32".to_owned()))
}

fn run(
    instance: &mut Instance<Api, ContractStorage, ContractQuerier>,
    env: &[u8],
    call: &Call<'_>,
) -> VmResult<Vec<u8>> {
    match call {
        Call::Instantiate { info, msg } => cosmwasm_vm::call_instantiate_raw(instance, env, info, msg),
        Call::Execute { info, msg } => cosmwasm_vm::call_execute_raw(instance, env, info, msg),
        Call::Migrate { msg, info } => cosmwasm_vm::call_migrate_with_info_raw(instance, env, msg, info),
        Call::Sudo { msg } => cosmwasm_vm::call_sudo_raw(instance, env, msg),
        Call::Reply { reply } => cosmwasm_vm::call_reply_raw(instance, env, reply),
        Call::Query { msg } => cosmwasm_vm::call_query_raw(instance, env, msg),
    }
}

/// The address functions for contracts.
#[derive(Clone)]
pub struct Api {
    prefix: Arc<str>,
}

impl BackendApi for Api {
    fn addr_validate(&self, input: &str) -> BackendResult<()> {
        match address::decode_account(&self.prefix, input) {
            Err(error) => {
                (Err(BackendError::user_err(error.to_string())), GasInfo::with_cost(gas::CANONICALIZE))
            }
            Ok(bytes) => {
                let normal = address::encode(&self.prefix, &bytes) == input;
                let result =
                    if normal { Ok(()) } else { Err(BackendError::user_err("address not normalized")) };
                (result, GasInfo::with_cost(gas::CANONICALIZE + gas::HUMANIZE))
            }
        }
    }

    fn addr_canonicalize(&self, human: &str) -> BackendResult<Vec<u8>> {
        let bytes = address::decode_account(&self.prefix, human);
        (
            bytes.map_err(|error| BackendError::user_err(error.to_string())),
            GasInfo::with_cost(gas::CANONICALIZE),
        )
    }

    fn addr_humanize(&self, canonical: &[u8]) -> BackendResult<String> {
        let text = address::verify(canonical).map(|()| address::encode(&self.prefix, canonical));
        (text.map_err(|error| BackendError::user_err(error.to_string())), GasInfo::with_cost(gas::HUMANIZE))
    }
}

/// The storage of a contract during a call.
pub struct ContractStorage {
    kv: Kv,
    cursors: Vec<Cursor>,
    recorder: Option<Recorder>,
}

/// Runs `work`, and reports the gas that it used to the virtual machine. This is not necessary if the gas
/// meter ran out, because the virtual machine then stops.
fn metered<T>(meter: &GasMeter, work: impl FnOnce() -> Result<T, Error>) -> BackendResult<T> {
    let before = meter.consumed();
    match work() {
        Ok(value) => {
            let used = meter.consumed().saturating_sub(before).saturating_mul(gas::MULTIPLIER);
            (Ok(value), GasInfo::with_externally_used(used))
        }
        Err(Error::OutOfGas(_)) => (Err(BackendError::out_of_gas()), GasInfo::free()),
        Err(Error::Failed(_)) => (Err(BackendError::foreign_panic()), GasInfo::free()),
    }
}

impl ContractStorage {
    /// Runs `work`, and records the action that `what` returns for its result, if there is a recorder.
    fn recorded<T>(
        &self,
        describe: impl FnOnce(Option<&T>) -> Action,
        work: impl FnOnce() -> Result<T, Error>,
    ) -> BackendResult<T> {
        let Some(recorder) = &self.recorder else { return metered(self.kv.gas(), work) };
        let before = self.kv.gas().consumed();
        let outcome = metered(self.kv.gas(), work);
        recorder.action(self.kv.gas().consumed().saturating_sub(before), describe(outcome.0.as_ref().ok()));
        outcome
    }

    fn step(&mut self, iterator_id: u32) -> BackendResult<Option<Record>> {
        let index = usize::try_from(iterator_id).ok().and_then(|id| id.checked_sub(1));
        let Some(cursor) = index.and_then(|index| self.cursors.get_mut(index)) else {
            return (Err(BackendError::iterator_does_not_exist(iterator_id)), GasInfo::free());
        };
        let Some((key, value)) = cursor.current() else { return (Ok(None), GasInfo::free()) };
        let record = (key.to_vec(), value.to_vec());
        let before = self.kv.gas().consumed();
        let outcome = metered(self.kv.gas(), || cursor.advance().map(|()| Some(record.clone())));
        if let Some(recorder) = &self.recorder {
            let gas = self.kv.gas().consumed().saturating_sub(before);
            recorder.action(gas, Action::next(&record.0, &record.1));
        }
        outcome
    }
}

impl Storage for ContractStorage {
    fn get(&self, key: &[u8]) -> BackendResult<Option<Vec<u8>>> {
        self.recorded(
            |value: Option<&Option<Vec<u8>>>| Action::read(key, value.and_then(Option::as_deref)),
            || Ok(self.kv.get(key)?.map(|value| value.to_vec())),
        )
    }

    fn scan(
        &mut self,
        start: Option<&[u8]>,
        end: Option<&[u8]>,
        order: cosmwasm_std_vm::Order,
    ) -> BackendResult<u32> {
        let order = match order {
            cosmwasm_std_vm::Order::Ascending => Order::Ascending,
            cosmwasm_std_vm::Order::Descending => Order::Descending,
        };
        if self.cursors.len() >= MAX_ITERATORS {
            let text = format!("reached iterator limit ({MAX_ITERATORS})");
            return (Err(BackendError::user_err(text)), GasInfo::free());
        }
        let kv = &self.kv;
        let (cursor, gas) = self.recorded(
            |_| Action::scan(start, end, order == Order::Descending),
            || kv.iterate(start, end, order),
        );
        let id = cursor.map(|cursor| {
            self.cursors.push(cursor);
            u32::try_from(self.cursors.len()).unwrap_or(u32::MAX)
        });
        (id, gas)
    }

    fn next(&mut self, iterator_id: u32) -> BackendResult<Option<Record>> {
        self.step(iterator_id)
    }

    fn set(&mut self, key: &[u8], value: &[u8]) -> BackendResult<()> {
        self.recorded(|_| Action::write(key, value), || self.kv.set(key, value))
    }

    fn remove(&mut self, key: &[u8]) -> BackendResult<()> {
        self.recorded(|_| Action::remove(key), || self.kv.delete(key))
    }
}

/// Runs the queries of a contract.
pub struct ContractQuerier {
    ctx: Ctx,
    caller: Vec<u8>,
}

impl Querier for ContractQuerier {
    fn query_raw(&self, request: &[u8], gas_limit: u64) -> BackendResult<SystemResult<StdResult<Binary>>> {
        metered(&self.ctx.gas, || {
            Ok(match querier::ask(&self.ctx, &self.caller, request, gas_limit)? {
                querier::Answer::Ok(bytes) => SystemResult::Ok(StdResult::Ok(bytes.into())),
                querier::Answer::Refused(text) => SystemResult::Ok(StdResult::Err(text)),
                querier::Answer::System(error) => SystemResult::Err(system_error(error)),
            })
        })
    }
}

/// Converts the error for contracts.
fn system_error(error: SystemError) -> StdSystemError {
    match error {
        SystemError::InvalidRequest { error, request } => {
            StdSystemError::InvalidRequest { error, request: request.into() }
        }
        SystemError::NoSuchContract { addr } => StdSystemError::NoSuchContract { addr },
        SystemError::NoSuchCode { code_id } => StdSystemError::NoSuchCode { code_id },
        SystemError::Unknown {} => StdSystemError::Unknown {},
        SystemError::UnsupportedRequest { kind } => StdSystemError::UnsupportedRequest { kind },
    }
}
