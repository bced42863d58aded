//! `mars-node` as released in 0.15.0.

use std::fmt::Debug;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use cosmos_sdk_proto::Any;
use cosmwasm_std_vm::Uint256;
use imbl::OrdMap;
use mars_exec::context::{Ctx, GasPrice, Time};
use mars_exec::store::{Change, State};
use mars_exec::trace::Trace;
use mars_exec::wasm::VmError;
use mars_node::block::Validator;
use mars_node::dev::{Builder, Closed, DebugLog, Endpoints, NodeInfo, Parameters, Waiting};
use mars_node::index::{Fact, Search};
use mars_node::metrics::Metrics;
use mars_node::postings::Term;
use mars_node::query::QueryResponse;
use mars_node::{
    AbciError, App, Attribute, Backend, BackendError, Block, Broadcast, Chain, ChainError, ClockSource, Coin,
    Controls, Dev, DevError, Disk, DiskError, Error, Event, Found, Genesis, GenesisAccount, GenesisMetadata,
    Included, Made, Memory, Mining, Node, NodeError, PendingBlock, Query, QueryError, Reader, Retention,
    Settings, Snapshot, Stored, TxResult,
};
use redb::StorageBackend;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tendermint::block::{Commit, Header, Id};
use tokio::sync::broadcast::Receiver;

constants! {
    Retention::ALL: u64;
}

constructs! {
    Stored { genesis: String, state: State, app_hash: Vec<u8>, blocks: OrdMap<u64, Arc<Block>>,
        states: OrdMap<u64, (Time, State)> }
    Block { header: Header, id: Id, txs: Vec<Vec<u8>>, last_commit: Option<Commit>, commit: Commit,
        results: Vec<TxResult>, events: Vec<Event>, app_hash: Vec<u8> }
    Retention { blocks: u64, states: u64 }
    Settings { mining: Mining, clock: ClockSource, mempool: usize, tx_bytes: usize, public: bool,
        group_commit: Duration }
}

constructs_variants! {
    ClockSource { System, Steps(Duration) }
    Mining { Auto, Interval(Duration), Manual }
}

reads! {
    BackendError { 0: String }
    PendingBlock { block: Arc<Block>, changes: Vec<Change> }
    Found<String> { items: Vec<String>, total: usize }
    Included { block: Arc<Block>, index: u32 }
    QueryError { 0: String }
    Broadcast { hash: [u8; 32], check: TxResult, included: Option<Included> }
}

matches_variants! {
    DiskError {
        InUse(PathBuf),
        Foreign(PathBuf),
        Format { path: PathBuf, found: Vec<u8> },
        Damaged { path: PathBuf, what: String },
        Io { path: PathBuf, error: std::io::Error },
        Database { path: PathBuf, error: redb::Error },
    }
    ChainError {
        Genesis(String),
        Vm(VmError),
        Backend(BackendError),
        Halted(BackendError),
        Time { last: u64, given: u64 },
        Foreign { ours: String, theirs: String },
        Internal(String),
    }
    DevError {
        Closed(Closed),
        Node(NodeError),
        Refused(AbciError),
        Address { given: String, reason: String },
        Coins { given: String, reason: String },
        NoAccount(String),
        NoContract(String),
        NoCode(u64),
        NoTx(String),
        NotPending(String),
        NoState { height: u64, lowest: u64 },
        Range { what: &'static str, given: i128, least: i128, most: i128 },
        Parameter { name: &'static str, reason: String },
        NoDump,
        Format { found: u32, known: u32 },
        Damaged(String),
        Code { checksum: String, error: VmError },
        Diverged { hash: String, recorded: String, replayed: String },
        System(String),
    }
    NodeError {
        Stopped,
        Chain(ChainError),
        NoSnapshot(u64),
        Past { last: u64, given: u64 },
        Late { latest: u64, given: u64 },
        NoOffset,
    }
}

implements! {
    [Clone + Eq + std::error::Error] BackendError, ChainError, DevError, QueryError, NodeError;
    [std::error::Error] DiskError;
    [Copy + Debug + Default] Memory;
    [Clone + Debug] PendingBlock, Found<String>, Included, Broadcast;
    [Clone + Debug + Default] Stored;
    [Clone + Debug + Eq] Block, Query;
    [Clone] Reader, Snapshot, Controls, Node;
    [Copy + Debug + Default + Eq] Retention, Settings;
    [Copy + Debug + Eq] ClockSource, Mining;
}

converts! {
    DiskError => BackendError;
    BackendError => ChainError;
    Closed => DevError;
    NodeError => DevError;
    ChainError => DevError;
    Error => DevError;
    ChainError => NodeError;
}

calls! {
    Disk::open(&Path) -> Result<Disk, DiskError>;
    [I1: StorageBackend] Disk::on(I1, &Path) -> Result<Disk, DiskError>;
    Disk::with_block_memory(Disk, usize) -> Disk;
    Block::height(&Block) -> u64;
    Block::to_tendermint(&Block) -> tendermint::Block;
    Block::size(&Block) -> usize;
    Chain::new(Genesis, &Path, Box<dyn Backend>, Retention) -> Result<Chain, ChainError>;
    Chain::app(&Chain) -> &Arc<App>;
    Chain::reader(&Chain) -> Reader;
    Chain::ahead(&Chain) -> Reader;
    Chain::uncommitted(&Chain) -> Reader;
    Chain::check_tx(&Chain, &[u8]) -> TxResult;
    Chain::simulate(&Chain, &[u8]) -> TxResult;
    Chain::produce_block(&mut Chain, Vec<Vec<u8>>, u64) -> Result<Arc<Block>, ChainError>;
    Chain::make_block(&mut Chain, Vec<Vec<u8>>, u64) -> Result<Arc<Block>, ChainError>;
    Chain::commit_blocks(&mut Chain) -> Result<Vec<Arc<Block>>, ChainError>;
    Chain::keep_blocks(&mut Chain) -> Result<Vec<Arc<Block>>, ChainError>;
    Chain::require_running(&Chain) -> Result<(), ChainError>;
    [T, I1: FnOnce(&Ctx) -> Result<T, Error>] Chain::edit(&mut Chain, I1)
        -> Result<Result<T, Error>, ChainError>;
    Chain::snapshot(&Chain) -> Snapshot;
    Chain::revert(&mut Chain, &Snapshot) -> Result<(), ChainError>;
    Chain::reset(&mut Chain, Option<Genesis>) -> Result<(), ChainError>;
    Chain::stored(&Chain) -> Stored;
    Chain::load(&mut Chain, Stored) -> Result<(), ChainError>;
    Chain::clear_checks(&Chain);
    Included::bytes(&Included) -> &[u8];
    Included::hash(&Included) -> [u8; 32];
    Included::result(&Included) -> Option<&TxResult>;
    Reader::freeze(&Reader) -> Reader;
    Reader::at(&Reader, u64) -> Result<Reader, Error>;
    Reader::app(&Reader) -> &Arc<App>;
    Reader::genesis(&Reader) -> Arc<Genesis>;
    Reader::validator(&Reader) -> &Validator;
    Reader::gas_prices(&Reader) -> Arc<[GasPrice]>;
    Reader::max_block_gas(&Reader) -> Option<u64>;
    Reader::height(&Reader) -> u64;
    Reader::time(&Reader) -> Time;
    Reader::app_hash(&Reader) -> Vec<u8>;
    Reader::state_len(&Reader) -> usize;
    Reader::lowest(&Reader) -> u64;
    Reader::lowest_state(&Reader) -> u64;
    Reader::block(&Reader, u64) -> Option<Arc<Block>>;
    Reader::block_by_hash(&Reader, &[u8; 32]) -> Option<Arc<Block>>;
    Reader::tx(&Reader, &[u8; 32]) -> Option<Included>;
    Reader::search_txs(&Reader, &Query, bool, usize, usize) -> Found<Included>;
    Reader::search_blocks(&Reader, &Query, bool, usize, usize) -> Found<Arc<Block>>;
    Reader::now(&Reader) -> Time;
    Reader::context(&Reader) -> Ctx;
    Reader::query(&Reader, &str, &[u8]) -> Result<Vec<u8>, Error>;
    Reader::abci_query(&Reader, &str, &[u8], i64, bool) -> QueryResponse;
    Reader::verify_ahead(&Reader, &[u8]) -> Result<(), Error>;
    Reader::checked_account(&Reader, &[u8]) -> Result<Option<mars_exec::auth::Account>, Error>;
    Reader::check(&Reader, &[u8]) -> TxResult;
    Reader::simulate(&Reader, &[u8]) -> TxResult;
    Retention::keeps_all(Retention) -> bool;
    Retention::lowest_in_memory(Retention, u64) -> u64;
    Retention::lowest_block(Retention, u64) -> u64;
    Retention::lowest_state(Retention, u64) -> u64;
    Snapshot::height(&Snapshot) -> u64;
    Controls::new(Node) -> Controls;
    Controls::node(&Controls) -> &Node;
    Controls::reader(&Controls) -> &Reader;
    Controls::mine(&Controls, u64, Option<Duration>).await -> Result<u64, DevError>;
    Controls::set_automine(&Controls, bool).await -> Result<(), DevError>;
    Controls::set_interval(&Controls, Duration).await -> Result<(), DevError>;
    Controls::increase_time(&Controls, Duration).await -> Result<(), DevError>;
    Controls::set_time(&Controls, u64).await -> Result<(), DevError>;
    Controls::set_next_block_time(&Controls, u64).await -> Result<(), DevError>;
    Controls::set_time_offset(&Controls, i64).await -> Result<(), DevError>;
    Controls::snapshot(&Controls).await -> Result<u64, DevError>;
    Controls::revert(&Controls, u64).await -> Result<(), DevError>;
    Controls::dump(&Controls).await -> Result<Vec<u8>, DevError>;
    Controls::load(&Controls, Vec<u8>).await -> Result<(), DevError>;
    Controls::reset(&Controls, Option<Genesis>).await -> Result<(), DevError>;
    Controls::impersonate(&Controls, &str, bool).await -> Result<(), DevError>;
    Controls::impersonate_everyone(&Controls, bool).await -> Result<(), DevError>;
    Controls::lock(&Controls).await -> Result<(), DevError>;
    Controls::sudo(&Controls, &str, &[u8], Option<u64>).await -> Result<Included, DevError>;
    Controls::set_balance(&Controls, &str, &str).await -> Result<(), DevError>;
    Controls::set_sequence(&Controls, &str, u64).await -> Result<(), DevError>;
    Controls::set_contract_state(&Controls, &str, Vec<u8>, Option<Vec<u8>>).await -> Result<(), DevError>;
    Controls::set_contract_code(&Controls, &str, u64).await -> Result<(), DevError>;
    Controls::parameters(&Controls) -> Result<Parameters, DevError>;
    Controls::set_parameters(&Controls, Parameters).await -> Result<(), DevError>;
    Controls::mempool(&Controls).await -> Result<Vec<Waiting>, DevError>;
    Controls::drop_tx(&Controls, [u8; 32]).await -> Result<(), DevError>;
    Controls::debug(&Controls) -> &DebugLog;
    Controls::trace(&Controls, [u8; 32]).await -> Result<Trace, DevError>;
    Controls::trace_unsent(&Controls, Vec<u8>).await -> Result<Trace, DevError>;
    Controls::info(&Controls).await -> Result<NodeInfo, DevError>;
    Dev::start().await -> Result<Dev, DevError>;
    Dev::builder() -> Builder;
    Dev::accounts(&Dev) -> &[mars_node::dev::Account];
    Dev::account(&Dev, usize) -> Result<&mars_node::dev::Account, DevError>;
    Dev::endpoints(&Dev) -> Option<Endpoints>;
    Dev::doors(&Dev) -> Option<Endpoints>;
    [I1: IntoIterator<Item = Any>] Dev::sign(&Dev, &mars_node::dev::Account, I1, u64, &[Coin])
        -> Result<Vec<u8>, DevError>;
    [I1: IntoIterator<Item = Any>] Dev::send(&Dev, &mars_node::dev::Account, I1).await
        -> Result<Included, DevError>;
    [I1: IntoIterator<Item = Any>] Dev::send_as(&Dev, &str, I1).await -> Result<Included, DevError>;
    [I1: Into<Vec<u8>>] Dev::store_code(&Dev, &mars_node::dev::Account, I1).await -> Result<u64, DevError>;
    [I1: Serialize] Dev::instantiate(&Dev, &mars_node::dev::Account, u64, &I1, &[Coin]).await
        -> Result<String, DevError>;
    [I1: Serialize] Dev::execute(&Dev, &mars_node::dev::Account, &str, &I1, &[Coin]).await
        -> Result<Included, DevError>;
    [T: DeserializeOwned, I1: Serialize] Dev::smart(&Dev, &str, &I1) -> Result<T, DevError>;
    Dev::balance(&Dev, &str, &str) -> Result<Uint256, DevError>;
    DevError::kind(&DevError) -> &'static str;
    Query::parse(&str) -> Result<Query, QueryError>;
    Query::require_hash(&Query) -> Result<(), QueryError>;
    Query::hash(&Query) -> Option<Option<[u8; 32]>>;
    Query::equal(&Query, &str) -> Option<&str>;
    Query::heights(&Query, &str) -> RangeInclusive<u64>;
    Query::terms(&Query) -> Vec<Term>;
    Query::matches(&Query, &[Fact<'_>]) -> bool;
    Query::for_txs(&Query) -> Search<'_>;
    Query::for_blocks(&Query) -> Search<'_>;
    Query::matches_tx(&Query, &Block, &[u8], &TxResult) -> bool;
    Query::matches_block(&Query, &Block) -> bool;
    Node::start(Chain, Settings) -> Result<Node, NodeError>;
    Node::is_public(&Node) -> bool;
    Node::debug(&Node) -> &DebugLog;
    Node::lock_controls(&Node);
    Node::require_controls(&Node) -> Result<(), Closed>;
    Node::reader(&Node) -> &Reader;
    Node::makes_blocks_by_clock(&Node) -> bool;
    Node::metrics(&Node) -> &Metrics;
    Node::subscribe(&Node) -> Receiver<Arc<Block>>;
    Node::broadcast(&Node, Vec<u8>).await -> Result<Broadcast, NodeError>;
    Node::broadcast_blocking(&Node, Vec<u8>) -> Result<Broadcast, NodeError>;
    Node::mine(&Node, u64, Option<Duration>).await -> Result<Vec<Arc<Block>>, NodeError>;
    Node::mine_blocking(&Node, u64, Option<Duration>) -> Result<Vec<Arc<Block>>, NodeError>;
    Node::set_mining(&Node, Mining).await -> Result<(), NodeError>;
    Node::increase_time(&Node, Duration).await -> Result<(), NodeError>;
    Node::set_time(&Node, u64).await -> Result<(), NodeError>;
    Node::set_next_block_time(&Node, u64).await -> Result<(), NodeError>;
    Node::snapshot(&Node).await -> Result<u64, NodeError>;
    Node::revert(&Node, u64).await -> Result<(), NodeError>;
    [I1: FnOnce(&Ctx) -> Result<(), Error> + Send + 'static] Node::edit(&Node, I1).await
        -> Result<Result<(), Error>, NodeError>;
    Node::pending(&Node).await -> Result<Vec<Vec<u8>>, NodeError>;
    Node::stored(&Node).await -> Result<(), NodeError>;
    Node::drop_pending(&Node, [u8; 32]).await -> Result<bool, NodeError>;
    Node::halted(&Node).await -> ChainError;
    Node::stop(&Node);
}

mod address {
    use mars_node::address::{
        decode, decode_account, decode_with_any_prefix, derived, encode, module, verify,
    };
}

mod amino {
    use mars_node::amino::{decode, encode};
}

mod app {
    use mars_node::app::{App, Handled, TxResult};
}

mod auth {
    use mars_node::auth::{
        ACCOUNTS, Account, AnteOutcome, PARAMS, TX_COUNTER, address_by_number, default_params, fee_at, get,
        get_module_address, has, module_names, module_permissions, new_account, next_number, params, put,
        put_module, run, update_params, verify_ahead,
    };
}

mod auth_vesting {
    use mars_node::auth::vesting::{create, create_locked, create_periodic, locked};
}

mod authz {
    use mars_node::authz::{GRANTS, NOT_FOUND, exec, grant, remove_expired, revoke};
}

mod backend {
    use std::fmt::Debug;
    use std::ops::RangeInclusive;
    use std::sync::Arc;

    use mars_node::Block;
    use mars_node::backend::{
        Archive, Backend, BackendError, Disk, DiskError, Made, Memory, PendingBlock, Stored,
    };
    use mars_node::postings::{Place, Term};

    implements! {
        [Clone + Debug + Default] Archive;
    }

    calls! {
        Archive::lowest(&Archive) -> Option<u64>;
        Archive::is_same(&Archive, &Archive) -> bool;
        Archive::block(&Archive, u64) -> Option<Arc<Block>>;
        Archive::txs(&Archive, &RangeInclusive<u64>) -> Vec<Place>;
        Archive::rarest(&Archive, &[Term], &RangeInclusive<u64>) -> Vec<Place>;
    }
}

mod bank {
    use mars_node::bank::{
        ALL_METADATA, ALL_SEND_ENABLED, PARAMS, SUPPLIES, all_metadata, amount, amount_of, balance, balances,
        balances_of, burn, handle_multi_send, handle_send, holders_of, locked, metadata, mint, overwrite,
        params, require_receiver, require_send_enabled, send, send_to_module, set_metadata, set_send_enabled,
        supplies, supply, update_params, validated,
    };
}

mod block {
    use mars_codec::error::Error;
    use mars_exec::app::TxResult;
    use mars_node::block::{
        Block, MAX_BYTES, POWER, Proposal, Validator, consensus_params_json, data_hash, results_hash,
    };
    use tendermint::Hash;
    use tendermint::account::Id;
    use tendermint::validator::Set;

    constants! {
        POWER: u32;
    }

    constructs! {
        Proposal<'static> { chain_id: &'static str, height: u64, time: u64, previous: Option<&'static Block>,
            app_hash: &'static [u8], txs: Vec<Vec<u8>>, max_block_gas: Option<u64> }
    }

    calls! {
        Validator::new([u8; 32]) -> Result<Validator, Error>;
        Validator::set(&Validator) -> &Set;
        Validator::address(&Validator) -> Id;
        Validator::make(&Validator, Proposal<'_>) -> Result<Block, Error>;
        results_hash(&[TxResult]) -> Hash;
        data_hash(&[Vec<u8>]) -> Hash;
    }
}

mod chain {
    use mars_exec::context::Time;
    use mars_node::Block;
    use mars_node::chain::{
        Chain, ChainError, Found, Included, Reader, Retention, Snapshot, Tip, block_time,
    };

    implements! {
        [Clone] Tip;
    }

    calls! {
        block_time(&Block) -> Time;
    }
}

mod chain_backend {
    use mars_node::chain::backend::{
        Archive, Backend, BackendError, Disk, DiskError, Made, Memory, PendingBlock, Stored,
    };
}

mod chain_block {
    use mars_node::chain::block::{
        Block, MAX_BYTES, POWER, Proposal, Validator, consensus_params_json, data_hash, results_hash,
    };
}

mod chain_index {
    use mars_node::chain::index::{Fact, Query, QueryError, Search, facts};
}

mod chain_postings {
    use mars_node::chain::postings::{OF_BLOCK, Place, Posting, Postings, Run, Term, note_block};
}

mod chain_query {
    use mars_node::chain::query::{
        COMET_VERSION, QueryResponse, SERVICES, WASMD_VERSION, abci_query, all_metadata, answer, node_info,
    };
}

mod coin {
    use mars_node::coin::{
        Coin, Uint256, add, atomics, decimal, decimal_atomics, digits, integer, integer_digits,
        invalid_integer, is_all_positive, is_denom, merged, no_integer, parse, proto_text, subtract, text,
        to_proto, validate, validate_denom,
    };
}

mod context {
    use mars_node::context::{BlockInfo, Ctx, GasPrice, LoadedCodes, Mode, Policy, Time, TxInfo};
}

mod dev {
    use std::error::Error;
    use std::fmt::Debug;
    use std::net::SocketAddr;
    use std::time::Duration;

    use cosmos_sdk_proto::Any;
    use k256::ecdsa::SigningKey;
    use mars_codec::coin::Coin;
    use mars_exec::app::TxResult;
    use mars_exec::genesis::Genesis;
    use mars_node::dev::{
        Access, Account, Action, Builder, Closed, Controls, DUMP_FORMAT, DebugLine, DebugLog, Dev, DevError,
        Doors, Endpoints, MAX_BLOCKS, MAX_BYTES, MAX_SNAPSHOTS, MAX_STEPS, MIN_INTERVAL, MOST_BLOCKS,
        MOST_BYTES, MOST_SNAPSHOTS, MOST_STEPS, NodeInfo, Overrides, Parameters, Permission, Recorder,
        SHORTEST_INTERVAL, SUDO_GAS, Step, Trace, Waiting, success, unsigned_tx,
    };
    use mars_node::{ClockSource, Mining, Retention};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_BLOCKS: u64;
        MIN_INTERVAL: Duration;
        MAX_SNAPSHOTS: usize;
        SUDO_GAS: u64;
        DUMP_FORMAT: u32;
    }

    constructs! {
        Access { permission: Permission, addresses: Vec<String> }
        Parameters { min_gas_prices: Option<String>, max_block_gas: Option<i64>,
            max_memo_characters: Option<u64>, tx_sig_limit: Option<u64>, tx_size_cost_per_byte: Option<u64>,
            sig_verify_cost_ed25519: Option<u64>, sig_verify_cost_secp256k1: Option<u64>,
            send_enabled: Option<bool>, code_upload_access: Option<Access>,
            instantiate_default_permission: Option<Permission> }
    }

    constructs_variants! {
        Permission { Nobody, Everybody, AnyOfAddresses }
    }

    reads! {
        NodeInfo { chain_id: String, height: u64, time: String, next_time: String, mining: String,
            interval_ms: Option<u64>, clock: String, step_ms: Option<u64>, offset_ms: i64,
            last_block_wall_time: Option<String>, snapshots: Vec<u64>, impersonated: Vec<String>,
            everyone_impersonated: bool, pending: u64, lowest_block: u64, lowest_state: u64 }
        Waiting { hash: String, sender: String, messages: Vec<String>, gas_limit: u64, fee: String,
            bytes: u64 }
        DebugLine { number: u64, during: String, height: u64, tx: Option<String>, contract: String,
            text: String }
        Endpoints { rpc: SocketAddr, rest: SocketAddr, grpc: SocketAddr }
    }

    matches_variants! {
        Closed { Public, Locked }
    }

    implements! {
        [Clone + Debug + Eq + Serialize + DeserializeOwned] NodeInfo, Waiting, DebugLine, Access;
        [Clone + Default] DebugLog;
        [Copy + Eq + Error] Closed;
        [Clone + Debug + Default + Eq + Serialize + DeserializeOwned] Parameters;
        [Copy + Debug + Eq + Serialize + DeserializeOwned] Permission;
        [Clone + Debug] Account;
        [Clone + Debug + Default] Builder;
        [Copy + Debug + Eq] Endpoints;
    }

    calls! {
        success(&TxResult) -> Result<(), DevError>;
        DebugLog::of_tx(&DebugLog, [u8; 32]) -> Vec<DebugLine>;
        DebugLog::after(&DebugLog, u64) -> Vec<DebugLine>;
        DebugLog::wait_after(&DebugLog, u64, Duration).await -> Vec<DebugLine>;
        unsigned_tx(Vec<Any>, u64, u64, &[Coin]) -> Vec<u8>;
        Account::new(&str, SigningKey) -> Account;
        Account::address(&Account) -> &str;
        Account::key(&Account) -> &SigningKey;
        Builder::genesis(Builder, Genesis) -> Builder;
        [I1: Into<String>] Builder::accounts(Builder, u32, I1) -> Builder;
        Builder::mining(Builder, Mining) -> Builder;
        Builder::clock(Builder, ClockSource) -> Builder;
        Builder::retention(Builder, Retention) -> Builder;
        Builder::endpoints(Builder) -> Builder;
        Builder::doors(Builder) -> Builder;
        Builder::start(Builder).await -> Result<Dev, DevError>;
    }
}

mod door {
    use std::fmt::Debug;

    use mars_codec::error::Error;
    use mars_node::Node;
    use mars_node::door::{Door, HEIGHT, QueryService, Refusal, Reply, Status};

    constants! {
        HEIGHT: &str;
    }

    constructs! {
        Status { code: i32, message: String }
    }

    reads! {
        Reply { body: Vec<u8>, height: u64 }
    }

    implements! {
        [Clone] QueryService;
        [Clone + Debug + Eq] Reply, Status;
    }

    converts! {
        Error => Status;
    }

    calls! {
        QueryService::new(Node) -> QueryService;
        QueryService::ask(&QueryService, &str, Vec<u8>, Option<&str>).await -> Result<Reply, Status>;
        QueryService::count(&QueryService, &str, &str, Result<(), &Status>);
    }
}

mod error {
    use mars_node::error::{
        AbciError, Error, Failure, GrpcCode, Kind, Result as _, SystemError, UNREADABLE, go_text,
    };
}

mod error_bank {
    use mars_node::error::bank::{
        INPUT_OUTPUT_MISMATCH, MULTIPLE_SENDERS, NO_INPUTS, NO_OUTPUTS, SEND_DISABLED,
    };
}

mod error_sdk {
    use mars_node::error::sdk::{
        INSUFFICIENT_FEE, INSUFFICIENT_FUNDS, INVALID_ADDRESS, INVALID_COINS, INVALID_GAS_LIMIT,
        INVALID_HEIGHT, INVALID_PUB_KEY, INVALID_REQUEST, INVALID_SIGNER, INVALID_TYPE, IO, KEY_NOT_FOUND,
        LOGIC, MEMO_TOO_LARGE, MEMPOOL_FULL, NO_SIGNATURES, NOT_FOUND, NOT_SUPPORTED, OUT_OF_GAS, PANIC,
        TOO_MANY_SIGNATURES, TX_DECODE, TX_IN_MEMPOOL, TX_TIMEOUT, TX_TIMEOUT_HEIGHT, TX_TOO_LARGE,
        UNAUTHORIZED, UNKNOWN_ADDRESS, UNKNOWN_EXTENSION_OPTIONS, UNKNOWN_REQUEST, UNPACK_ANY,
        WRONG_SEQUENCE,
    };
}

mod error_wasm {
    use mars_node::error::wasm::{
        ACCOUNT_EXISTS, CREATE_FAILED, DUPLICATE, EMPTY, EXCEED_MAX_CALL_DEPTH, EXCEED_MAX_QUERY_STACK_SIZE,
        EXECUTE_FAILED, INSTANTIATE_FAILED, INVALID, INVALID_EVENT, INVALID_MSG, LIMIT, MIGRATION_FAILED,
        NO_SUCH_CODE, NO_SUCH_CONTRACT, NOT_FOUND, QUERY_FAILED, SYNC_PINNED_CODES_FAILED, UNKNOWN_MSG,
        UNSUPPORTED_FOR_CONTRACT, VM,
    };
}

mod event {
    use mars_node::event::{Attribute, Event, Events};
}

mod expiry {
    use mars_node::expiry::{ended, key, nanos, parties, with_length};
}

mod faucet {
    use std::fmt::{Debug, Display};
    use std::time::Duration;

    use k256::ecdsa::SigningKey;
    use mars_codec::coin::Coin;
    use mars_node::Node;
    use mars_node::faucet::{CREDIT, FaucetError, Options, Refusal, account, serve};
    use tokio::net::TcpListener;
    use tokio_util::sync::CancellationToken;

    constants! {
        CREDIT: u64;
    }

    constructs! {
        Options { key: SigningKey, credits: Option<Vec<Coin>>, cooldown: Duration, inclusion: Duration,
            node_url: String }
    }

    matches_variants! {
        FaucetError {
            NotPost,
            NotJson,
            TooLarge,
            Unreadable,
            NotAnObject,
            Ticker,
            NotAString(&'static str),
            Empty(&'static str),
            NotAnAddress,
            TooSoon(Duration),
            NotAvailable(Vec<String>),
            Failed,
        }
    }

    implements! {
        [Clone + Debug] Options;
        [Clone + Debug + Eq + Display] FaucetError;
    }

    calls! {
        [I1: Into<String>] Options::new(SigningKey, I1) -> Options;
        serve(TcpListener, Node, Options, CancellationToken).await;
        account(&SigningKey) -> Vec<u8>;
    }
}

mod feegrant {
    use mars_node::feegrant::{
        ALLOWANCES, allowance, grant, of_grantee, prune, remove_expired, revoke, use_granted_fees,
    };
}

mod gas {
    use mars_node::gas::{GasMeter, length};
}

mod genesis {
    use mars_node::genesis::{
        Genesis, GenesisAccount, GenesisMetadata, MAX_BYTES, consensus_params_json, gas_prices,
    };
}

mod gojson {
    use mars_node::gojson::{sorted, through_floats, to_vec};
}

mod grpc {
    use std::fmt::Debug;
    use std::time::Duration;

    use mars_node::Node;
    use mars_node::grpc::{Options, serve};
    use tokio::net::TcpListener;
    use tokio_util::sync::CancellationToken;

    constructs! {
        Options { message_bytes: usize, streams: u32, connections: usize, read_timeout: Duration }
    }

    implements! {
        [Copy + Debug + Default + Eq] Options;
    }

    calls! {
        serve(TcpListener, Node, Options, CancellationToken).await -> std::io::Result<()>;
    }
}

mod index {
    use std::fmt::Debug;
    use std::ops::RangeInclusive;

    use mars_codec::event::Event;
    use mars_node::index::{Fact, Query, QueryError, Search, facts};
    use mars_node::postings::Term;

    constructs! {
        Fact<'static> { kind: &'static str, name: &'static str, value: &'static str }
    }

    implements! {
        [Copy + Debug + Eq] Fact<'static>;
        [Debug] Search<'static>;
    }

    calls! {
        facts(&[Event]) -> _;
        Search::is_by_height(&Search<'_>) -> bool;
        Search::heights(&Search<'_>) -> RangeInclusive<u64>;
        Search::terms(&Search<'_>) -> Vec<Term>;
        Search::matches(&Search<'_>, u64, &[Event]) -> bool;
    }
}

mod interface {
    use mars_node::interface::{Interface, declared, set_option};
}

mod metrics {
    use std::path::PathBuf;
    use std::time::Duration;

    use mars_node::metrics::{InFlight, Metrics, UNKNOWN, serve};
    use mars_node::{Block, Node, Reader};
    use tokio::net::TcpListener;
    use tokio_util::sync::CancellationToken;

    constants! {
        UNKNOWN: &str;
    }

    calls! {
        serve(TcpListener, Node, Option<PathBuf>, CancellationToken).await;
        Metrics::new() -> prometheus::Result<Metrics>;
        Metrics::block(&Metrics, &Block, u64, Duration);
        Metrics::offered(&Metrics, usize, bool);
        Metrics::mempool(&Metrics, usize, usize);
        Metrics::request(&Metrics, &str, &str, i64);
        Metrics::query(&Metrics) -> InFlight;
        Metrics::text(&Metrics, &Reader, Option<&PathBuf>) -> prometheus::Result<String>;
    }
}

mod node {
    use mars_node::node::{Broadcast, ClockSource, LATEST, MAX_TIME, Mining, Node, NodeError, Settings};

    constants! {
        LATEST: u64;
        MAX_TIME: u64;
    }
}

mod node_dev {
    use mars_node::node::dev::{
        Access, Closed, Controls, DUMP_FORMAT, DebugLine, DebugLog, DevError, MAX_BLOCKS, MAX_SNAPSHOTS,
        MIN_INTERVAL, NodeInfo, Parameters, Permission, SUDO_GAS, Waiting, success, unsigned_tx,
    };
}

mod node_metrics {
    use mars_node::node::metrics::{InFlight, Metrics, UNKNOWN};
}

mod postings {
    use std::fmt::Debug;
    use std::ops::RangeInclusive;
    use std::sync::Arc;

    use mars_codec::event::Event;
    use mars_node::Block;
    use mars_node::postings::{OF_BLOCK, Place, Posting, Postings, Run, Term, note_block};

    constants! {
        OF_BLOCK: u32;
    }

    aliases! {
        Place = (u64, u32);
        Posting = (Term, Place);
    }

    implements! {
        [Copy + Debug + Ord] Term;
        [Debug] Run;
        [Clone + Debug + Default] Postings;
    }

    calls! {
        Term::key(&str) -> Term;
        Term::equal(&str, &str) -> Term;
        Term::tx(&[u8; 32]) -> Term;
        Term::block(&[u8]) -> Term;
        [I1: FnMut(Posting)] note_block(&Block, I1);
        Run::postings(&Run) -> &[Posting];
        [I1: IntoIterator<Item = &'static [Event]>] Postings::insert(&mut Postings, u64, I1);
        Postings::note(&mut Postings, &Arc<Block>) -> Arc<Run>;
        Postings::forget_below(&mut Postings, u64);
        Postings::rarest(&Postings, &[Term], &RangeInclusive<u64>) -> Option<Vec<Place>>;
    }
}

mod proto {
    use mars_node::proto::{
        Any, AnyRef, ContractInfo, QueryCodeInfoRequest, QueryCodeInfoResponse, QueryContractInfoResponse,
        QueryPinnedCodesResponse, QueryWasmLimitsConfigResponse, Timestamp, TxBody, any, cosmos, type_url,
        wasm,
    };
}

mod query {
    use std::fmt::Debug;

    use mars_codec::error::Error;
    use mars_node::Reader;
    use mars_node::query::{
        COMET_VERSION, QueryResponse, SERVICES, WASMD_VERSION, abci_query, all_metadata, answer, node_info,
    };
    use tendermint_proto::p2p::DefaultNodeInfo;

    constants! {
        SERVICES: [&str; _];
        COMET_VERSION: &str;
        WASMD_VERSION: &str;
    }

    reads! {
        QueryResponse { code: u32, log: String, key: Vec<u8>, value: Vec<u8>, height: i64, codespace: String }
    }

    implements! {
        [Clone + Debug + Default + Eq] QueryResponse;
    }

    calls! {
        answer(&Reader, &str, &[u8]) -> Result<Vec<u8>, Error>;
        abci_query(&Reader, &str, &[u8], i64, bool) -> QueryResponse;
        node_info(&Reader) -> DefaultNodeInfo;
    }
}

mod rest {
    use std::fmt::Debug;
    use std::time::Duration;

    use mars_node::Node;
    use mars_node::rest::{Options, serve};
    use tokio::net::TcpListener;
    use tokio_util::sync::CancellationToken;

    constructs! {
        Options { body_bytes: usize, connections: usize, read_timeout: Duration }
    }

    implements! {
        [Copy + Debug + Default + Eq] Options;
    }

    calls! {
        serve(TcpListener, Node, Options, CancellationToken).await -> std::io::Result<()>;
    }
}

mod rpc {
    use std::fmt::Debug;
    use std::time::Duration;

    use mars_node::Node;
    use mars_node::rpc::{Options, serve};
    use tokio::net::TcpListener;
    use tokio_util::sync::CancellationToken;

    constructs! {
        Options { body_bytes: usize, batch: usize, connections: usize, subscription_clients: usize,
            subscriptions_per_client: usize, read_timeout: Duration, commit_timeout: Duration }
    }

    implements! {
        [Copy + Debug + Default + Eq] Options;
    }

    calls! {
        serve(TcpListener, Node, Options, CancellationToken).await -> std::io::Result<()>;
    }
}

mod store {
    use mars_node::store::{Bytes, Change, Cursor, Kv, Order, State, StoreKey, Working};
}

mod time {
    use mars_node::time::{
        END_SECOND, FIRST_SECOND, GO_ZERO, go, nanos, parse, rfc3339, rfc3339_seconds, sortable, timestamp,
        validate, validate_duration,
    };
}

mod tx {
    use mars_node::tx::{
        AMINO_JSON, DIRECT, MAX_GAS_WANTED, Msg, PubKey, SignatureData, SignerData, Tx, camel, decode_error,
        go_full_name, go_interface, go_name, go_type,
    };
}

mod tx_text {
    use mars_node::tx::text::packed;
}

mod wasm {
    use mars_node::wasm::{CAPABILITIES, DebugSink, Salt, Vm, VmError, classic, predictable};
}

mod wasm_authorization {
    use mars_node::wasm::authorization::{Authorization, Left};
}

mod wasm_keeper {
    use mars_node::wasm::keeper::{
        ANY_OF_ADDRESSES, CODES, EVERYBODY, MAX_CODE_BYTES, MOST_CODE_BYTES, NOBODY, NewContract, PARAMS,
        PINNED, POSITION, QUERY_GAS, Salt, by_code_prefix, by_creator_prefix, change_uploaders, checksums,
        code_info, contract_info, contract_store, default_params, execute, has_contract, history_prefix,
        instantiate, is_pinned, migrate, no_such_code, no_such_contract, params, pin, pinned_checksums,
        put_code, query_smart, query_smart_limited, require_authority, set_access, set_admin, set_label,
        set_params, store_code, store_prefix, sudo, unpin, validate_address, validate_basic, validate_json,
    };
}

mod wasm_querier {
    use mars_node::wasm::querier::{Answer, ask};
}

mod wasm_types {
    use mars_node::wasm::types::{
        AdminMsg, AllMetadataQuery, AnyMsg, BalanceQuery, BankMsg, BankQuery, BlockInfo, BurnMsg,
        CodeInfoQuery, CodeInfoResponse, Coin, ContractAddress, ContractInfoQuery, ContractInfoResponse,
        ContractResult, CosmosMsg, DelegatorQuery, DenomQuery, DistributionQuery, Env, Event, EventAttribute,
        ExecuteMsg, IbcQuery, InstantiateMsg, MessageInfo, MigrateInfo, MigrateMsg, MsgResponse, PageRequest,
        QueryRequest, QueryResult, RawQuery, RawRangeQuery, RawRangeResponse, Reply, ReplyOn, Response,
        SendMsg, SmartQuery, StakingQuery, SubMsg, SubMsgResponse, SubMsgResult, TransactionInfo, WasmMsg,
        WasmQuery,
    };
}

mod wasm_vm {
    use mars_node::wasm::vm::{
        Api, CAPABILITIES, Call, ContractQuerier, ContractStorage, DebugSink, Invocation, Vm, VmError,
    };
}
