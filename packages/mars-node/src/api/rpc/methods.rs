//! The methods of CometBFT 0.38.

use std::sync::Arc;

use mars_codec::time;
use mars_codec::tx::Tx;
use serde::Serialize;
use serde_json::value::RawValue;

use super::envelope::{Code, Id, Request, Response, raw};
use super::params::Params;
use super::shape::{self, Base64, Base64List, Number, Outcome};
use super::{RpcServer, broadcast, dev};
use crate::chain::Reader;
use crate::chain::block::{Block, consensus_params_json};
use crate::chain::index::Query;
use crate::chain::query::{self, WASMD_VERSION};
use crate::node::NodeError;
use crate::node::dev::{Closed, DevError};
use crate::node::metrics::UNKNOWN;

/// All methods with the names of their arguments, in positional order.
pub const METHODS: [(&str, &[&str]); 28] = [
    ("abci_info", &[]),
    ("abci_query", &["path", "data", "height", "prove"]),
    ("block", &["height"]),
    ("block_by_hash", &["hash"]),
    ("block_results", &["height"]),
    ("block_search", &["query", "page", "per_page", "order_by"]),
    ("blockchain", &["minHeight", "maxHeight"]),
    ("broadcast_evidence", &["evidence"]),
    ("broadcast_tx_async", &["tx"]),
    ("broadcast_tx_commit", &["tx"]),
    ("broadcast_tx_sync", &["tx"]),
    ("check_tx", &["tx"]),
    ("commit", &["height"]),
    ("consensus_params", &["height"]),
    ("consensus_state", &[]),
    ("dump_consensus_state", &[]),
    ("genesis", &[]),
    ("genesis_chunked", &["chunk"]),
    ("header", &["height"]),
    ("header_by_hash", &["hash"]),
    ("health", &[]),
    ("net_info", &[]),
    ("num_unconfirmed_txs", &[]),
    ("status", &[]),
    ("tx", &["hash", "prove"]),
    ("tx_search", &["query", "prove", "page", "per_page", "order_by"]),
    ("unconfirmed_txs", &["limit"]),
    ("validators", &["height", "page", "per_page"]),
];

/// The methods that are only available on a websocket.
pub const SUBSCRIPTIONS: [(&str, &[&str]); 3] =
    [("subscribe", &["query"]), ("unsubscribe", &["query"]), ("unsubscribe_all", &[])];

/// The page for `GET /` and for an empty POST.
pub fn page(host: &str) -> String {
    let mut names: Vec<_> = METHODS.iter().chain(&SUBSCRIPTIONS).collect();
    names.sort();
    let host = host.replace(['<', '>', '"', '&'], "");
    let mut page =
        String::from("<html><body><br>Available endpoints:<br><br>Endpoints that require arguments:<br>");
    for (name, arguments) in names {
        let arguments: Vec<String> = arguments.iter().map(|name| format!("{name}=_")).collect();
        let link = format!("//{host}/{name}?{}", arguments.join("&"));
        page.push_str(&format!("<a href=\"{link}\">{link}</a></br>"));
    }
    page.push_str("</body></html>");
    page
}

/// Why a call failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Failure {
    /// The method does not exist.
    Unknown,
    /// The call has no arguments, but its method requires some.
    NoParams,
    /// The arguments are invalid. Contains their format and the reason.
    Params(&'static str, String),
    /// Any other error.
    Internal(String),
    /// The method is a developer control, and these are disabled.
    Closed(Closed),
    /// A developer control failed.
    Access(DevError),
}

impl From<String> for Failure {
    fn from(text: String) -> Self {
        Self::Internal(text)
    }
}

/// The result of a call.
pub type Answer = Result<Box<RawValue>, Failure>;

/// CometBFT's error for missing arguments.
pub const MISSING_ARGUMENTS: &str = "reflect: Call with too few input arguments";

impl Failure {
    /// Its code in JSON-RPC.
    fn code(&self) -> i64 {
        let code = match self {
            Self::Unknown | Self::Closed(_) => Code::MethodNotFound,
            Self::Params(..) => Code::InvalidParams,
            Self::NoParams | Self::Internal(_) => Code::Internal,
            Self::Access(_) => Code::Server,
        };
        code.number().into()
    }

    /// The response over HTTP.
    pub fn response(self, id: Id) -> Response {
        match self {
            Self::Unknown => Response::error(Some(id), Code::MethodNotFound, ""),
            Self::NoParams => Response::error(Some(Id::URI), Code::Internal, MISSING_ARGUMENTS),
            Self::Params(kind, text) => Response::error(
                Some(id),
                Code::InvalidParams,
                format!("error converting {kind} params to arguments: {text}"),
            ),
            Self::Internal(text) => Response::error(Some(id), Code::Internal, text),
            Self::Access(error) => Response::node_error(id, error.kind(), error.to_string()),
            Self::Closed(closed) => Response::error(Some(id), Code::MethodNotFound, closed.to_string()),
        }
    }
}

/// Handles `request`, which may be a method of CometBFT or a developer control.
///
/// # Errors
/// See [`Failure`].
pub async fn dispatch(server: &Arc<RpcServer>, request: &Request) -> Answer {
    let answer = if request.method.starts_with(dev::PREFIX) {
        dev::call(server, request).await
    } else {
        match arguments(request, &METHODS) {
            Ok(params) => call(server, &request.method, &params).await,
            Err(failure) => Err(failure),
        }
    };
    counted(server, &request.method, answer)
}

/// Counts a request in the metrics.
pub fn counted(server: &RpcServer, method: &str, answer: Answer) -> Answer {
    let of_dev = dev::METHODS.iter().map(|method| method.name);
    let mut names = METHODS.iter().map(|(name, _)| *name).chain(of_dev);
    let name = names.find(|name| *name == method).unwrap_or(UNKNOWN);
    server.node.metrics().request("rpc", name, answer.as_ref().map_or_else(Failure::code, |_| 0));
    answer
}

/// Parses the arguments of `request`, whose method must be in `methods`.
///
/// # Errors
/// See [`Failure`].
pub fn arguments(request: &Request, methods: &[(&str, &[&str])]) -> Result<Params, Failure> {
    let (_, names) = methods.iter().find(|(name, _)| *name == request.method).ok_or(Failure::Unknown)?;
    match &request.params {
        Some(params) => Params::json(params, names).map_err(|text| Failure::Params("json", text)),
        None if names.is_empty() => Ok(Params::Json(Default::default())),
        None => Err(Failure::NoParams),
    }
}

/// Reads an argument, or returns the error.
macro_rules! argument {
    ($params:ident.$reader:ident($($argument:expr),*)) => {
        $params.$reader($($argument),*).map_err(|text| Failure::Params($params.kind(), text))?
    };
}

/// A successful result.
pub fn answer<T: Serialize>(value: &T) -> Answer {
    Ok(raw(value)?)
}

/// Calls `method`.
///
/// # Errors
/// See [`Failure`].
pub async fn call(server: &Arc<RpcServer>, method: &str, params: &Params) -> Answer {
    let tx = || Ok::<_, Failure>(argument!(params.bytes("tx", "types.Tx")));
    match method {
        "broadcast_tx_sync" => broadcast::tx_sync(server, tx()?).await,
        "broadcast_tx_async" => broadcast::tx_async(server, tx()?).await,
        "broadcast_tx_commit" => broadcast::tx_commit(server, tx()?).await,
        _ => read(server, method, params).await,
    }
}

/// Calls a method that reads the current version of the chain.
async fn read(server: &Arc<RpcServer>, method: &str, params: &Params) -> Answer {
    let reader = server.node.reader().freeze();
    match method {
        "health" => answer(&shape::Empty {}),
        "status" => status(server, &reader),
        "abci_info" => answer(&shape::Answer {
            response: shape::Info {
                data: "WasmApp",
                version: WASMD_VERSION,
                last_block_height: Number(reader.height()),
                last_block_app_hash: Base64(&reader.app_hash()),
            },
        }),
        "abci_query" => {
            let (path, data) = (argument!(params.string("path")), argument!(params.hex("data")));
            let (height, prove) = (argument!(params.int64("height")), argument!(params.boolean("prove")));
            let reader = server.node.reader().clone();
            server
                .work(move || {
                    let response = reader.abci_query(&path, &data, height.unwrap_or_default(), prove);
                    answer(&shape::Answer { response: shape::Queried::from(&response) })
                })
                .await
        }
        "block" => {
            let height = argument!(params.int64("height"));
            answer(&shape::BlockResult::from(Some(&*block(&reader, height)?)))
        }
        "header" => {
            let height = argument!(params.int64("height"));
            answer(&shape::HeaderResult { header: Some((&block(&reader, height)?.header).into()) })
        }
        "block_by_hash" => {
            let hash = argument!(params.bytes("hash", "[]uint8"));
            answer(&shape::BlockResult::from(by_hash(&reader, &hash).as_deref()))
        }
        "header_by_hash" => {
            let block = by_hash(&reader, &argument!(params.hex("hash")));
            answer(&shape::HeaderResult { header: block.map(|block| (&block.header).into()) })
        }
        "commit" => {
            let block = block(&reader, argument!(params.int64("height")))?;
            answer(&shape::CommitResult::new(&block, block.height() != reader.height()))
        }
        "block_results" => {
            let block = block(&reader, argument!(params.int64("height")))?;
            answer(&shape::BlockResults::new(&block, reader.max_block_gas()))
        }
        "blockchain" => {
            let (min, max) = (argument!(params.int64("minHeight")), argument!(params.int64("maxHeight")));
            blockchain(&reader, min.unwrap_or_default(), max.unwrap_or_default())
        }
        "tx" => {
            let (hash, prove) =
                (argument!(params.bytes("hash", "[]uint8")), argument!(params.boolean("prove")));
            if hash.is_empty() {
                return Err(Failure::Internal("transaction hash cannot be empty".to_owned()));
            }
            let found = <[u8; 32]>::try_from(hash.as_slice()).ok().and_then(|hash| reader.tx(&hash));
            match found {
                Some(tx) => answer(&shape::TxFound::new(&tx, prove)),
                None => Err(Failure::Internal(format!("tx ({}) not found", hex::encode_upper(hash)))),
            }
        }
        "tx_search" => {
            let (text, prove) = (argument!(params.string("query")), argument!(params.boolean("prove")));
            let page =
                Page { page: argument!(params.int("page")), per_page: argument!(params.int("per_page")) };
            let order = argument!(params.string("order_by"));
            server
                .work(move || {
                    let (query, descending) = (search(&text)?, descending(&order, false)?);
                    query.require_hash().map_err(|error| Failure::Internal(error.0))?;
                    let found = reader.search_txs(&query, descending, page.skip(), page.size());
                    page.check(found.total)?;
                    answer(&shape::TxSearch {
                        txs: found.items.iter().map(|tx| shape::TxFound::new(tx, prove)).collect(),
                        total_count: Number(found.total),
                    })
                })
                .await
        }
        "block_search" => {
            let text = argument!(params.string("query"));
            let page =
                Page { page: argument!(params.int("page")), per_page: argument!(params.int("per_page")) };
            let order = argument!(params.string("order_by"));
            server
                .work(move || {
                    let (query, descending) = (search(&text)?, descending(&order, true)?);
                    let found = reader.search_blocks(&query, descending, page.skip(), page.size());
                    page.check(found.total)?;
                    answer(&shape::BlockSearch {
                        blocks: found.items.iter().map(|block| Some(&**block).into()).collect(),
                        total_count: Number(found.total),
                    })
                })
                .await
        }
        "validators" => {
            let height = argument!(params.int64("height"));
            let page =
                Page { page: argument!(params.int("page")), per_page: argument!(params.int("per_page")) };
            let block_height = Number(next_height(&reader, height)?);
            let all = reader.validator().set().validators();
            page.check(all.len())?;
            let validators: Vec<shape::Validator> =
                all.iter().skip(page.skip()).take(page.size()).map(shape::Validator::from).collect();
            let (count, total) = (Number(validators.len()), Number(all.len()));
            answer(&shape::Validators { block_height, validators, count, total })
        }
        "consensus_params" => answer(&shape::ConsensusParams {
            block_height: Number(next_height(&reader, argument!(params.int64("height")))?),
            consensus_params: consensus_params_json(reader.max_block_gas()),
        }),
        "consensus_state" => consensus_state(&reader, step(server)),
        "dump_consensus_state" => dump_consensus_state(&reader, step(server)),
        "net_info" => {
            answer(&shape::NetInfo { listening: false, listeners: [], n_peers: Number(0), peers: [] })
        }
        "genesis" => {
            let genesis = reader.genesis().to_json();
            if raw(&genesis)?.get().len() > CHUNK {
                let text = "genesis response is large, please use the genesis_chunked API instead";
                return Err(Failure::Internal(text.to_owned()));
            }
            answer(&shape::Genesis { genesis })
        }
        "genesis_chunked" => genesis_chunk(&reader, argument!(params.uint("chunk"))),
        "num_unconfirmed_txs" => unconfirmed(server, None).await,
        "unconfirmed_txs" => {
            let limit = Page { page: None, per_page: argument!(params.int("limit")) };
            unconfirmed(server, Some(limit.size())).await
        }
        "check_tx" => {
            let tx = argument!(params.bytes("tx", "types.Tx"));
            let reader = server.node.reader().clone();
            server.work(move || answer(&Outcome::checked(&reader.check(&tx)))).await
        }
        "broadcast_evidence" => {
            argument!(params.evidence("evidence"));
            Err(Failure::Internal("no evidence was provided".to_owned()))
        }
        _ => Err(Failure::Unknown),
    }
}

fn status(server: &RpcServer, reader: &Reader) -> Answer {
    let latest = block(reader, None)?;
    let earliest = reader.block(reader.lowest()).unwrap_or_else(|| latest.clone());
    let Some(info) = reader.validator().set().validators().first() else {
        return Err(Failure::Internal("the chain has no validator".to_owned()));
    };
    let node_info = shape::NodeInfo::new(query::node_info(reader), format!("tcp://{}", server.address));
    answer(&shape::Status {
        node_info,
        sync_info: shape::SyncInfo::new(&earliest, &latest),
        validator_info: shape::Validator::from(info).without_priority(),
    })
}

/// The requested height, by default `latest`. Its block must be stored and not be higher than `latest`.
fn height(reader: &Reader, requested: Option<i64>, latest: u64) -> Result<u64, Failure> {
    let Some(requested) = requested else { return Ok(latest) };
    let error = |text: String| Err(Failure::Internal(text));
    let Some(height) = u64::try_from(requested).ok().filter(|height| *height > 0) else {
        return error(format!("height must be greater than 0, but got {requested}"));
    };
    if height > latest {
        return error(format!(
            "height {height} must be less than or equal to the current blockchain height {latest}"
        ));
    }
    let lowest = reader.lowest();
    if height < lowest {
        return error(format!("height {height} is not available, lowest height is {lowest}"));
    }
    Ok(height)
}

/// The requested height, by default that of the next block, whose validators and parameters are already
/// known.
fn next_height(reader: &Reader, requested: Option<i64>) -> Result<u64, Failure> {
    height(reader, requested, reader.height().saturating_add(1))
}

fn block(reader: &Reader, requested: Option<i64>) -> Result<Arc<Block>, Failure> {
    let height = height(reader, requested, reader.height())?;
    reader.block(height).ok_or_else(|| Failure::Internal(format!("block {height} is not stored")))
}

fn by_hash(reader: &Reader, hash: &[u8]) -> Option<Arc<Block>> {
    reader.block_by_hash(hash.try_into().ok()?)
}

/// Maximum number of blocks in a `blockchain` response.
const MAX_METAS: u64 = 20;

fn blockchain(reader: &Reader, min: i64, max: i64) -> Answer {
    let (Ok(min), Ok(max)) = (u64::try_from(min), u64::try_from(max)) else {
        return Err(Failure::Internal("heights must be non-negative".to_owned()));
    };
    let last = reader.height();
    let max = if max == 0 { last } else { max.min(last) };
    let min = min.max(1).max(reader.lowest()).max((max + 1).saturating_sub(MAX_METAS));
    if min > max {
        return Err(Failure::Internal(format!("min height {min} can't be greater than max height {max}")));
    }
    let blocks = (min..=max).rev().filter_map(|height| reader.block(height));
    answer(&shape::Blockchain {
        last_height: Number(last),
        block_metas: blocks.map(|block| shape::BlockMeta::from(&*block)).collect(),
    })
}

/// Maximum length of a query in bytes.
pub const MAX_QUERY_BYTES: usize = 512;

fn search(text: &str) -> Result<Query, Failure> {
    if text.len() > MAX_QUERY_BYTES {
        return Err(Failure::Internal("maximum query length exceeded".to_owned()));
    }
    Query::parse(text).map_err(|error| Failure::Internal(error.0))
}

fn descending(order: &str, default: bool) -> Result<bool, Failure> {
    match order {
        "" => Ok(default),
        "asc" => Ok(false),
        "desc" => Ok(true),
        _ => Err(Failure::Internal("expected order_by to be either `asc` or `desc` or empty".to_owned())),
    }
}

/// The requested page of a list.
#[derive(Debug, Clone, Copy)]
struct Page {
    page: Option<i64>,
    per_page: Option<i64>,
}

impl Page {
    fn size(self) -> usize {
        match self.per_page.map(usize::try_from) {
            None | Some(Err(_) | Ok(0)) => 30,
            Some(Ok(size)) => size.min(100),
        }
    }

    fn skip(self) -> usize {
        let page = self.page.and_then(|page| usize::try_from(page).ok()).unwrap_or(1);
        page.saturating_sub(1).saturating_mul(self.size())
    }

    /// Checks that a list with `total` items has this page.
    fn check(self, total: usize) -> Result<(), Failure> {
        let pages = total.div_ceil(self.size()).max(1);
        match self.page {
            Some(page) if usize::try_from(page).map_or(true, |page| page == 0 || page > pages) => {
                Err(Failure::Internal(format!("page should be within [1, {pages}] range, given {page}")))
            }
            _ => Ok(()),
        }
    }
}

/// The size in bytes of a chunk of the genesis.
const CHUNK: usize = 16 * 1024 * 1024;

fn genesis_chunk(reader: &Reader, requested: u64) -> Answer {
    let genesis = raw(&reader.genesis().to_json())?;
    let mut chunks = genesis.get().as_bytes().chunks(CHUNK);
    let total = chunks.len();
    let chunk = usize::try_from(requested).unwrap_or(usize::MAX);
    let Some(data) = chunks.nth(chunk) else {
        let last = total.saturating_sub(1);
        return Err(Failure::Internal(format!("there are {last} chunks, {requested} is invalid")));
    };
    answer(&shape::GenesisChunk { chunk: Number(chunk), total: Number(total), data: Base64(data) })
}

/// The transactions in the mempool. The response includes the first `limit` of them.
async fn unconfirmed(server: &RpcServer, limit: Option<usize>) -> Answer {
    let failed = |error: NodeError| Failure::Internal(error.to_string());
    let pending = server.node.pending().await.map_err(failed)?;
    // Whoever finds the mempool empty expects to see the results of its transactions.
    server.node.stored().await.map_err(failed)?;
    let shown = pending.get(..limit.unwrap_or_default().min(pending.len())).unwrap_or_default();
    answer(&shape::Waiting {
        n_txs: Number(limit.map_or(pending.len(), |_| shown.len())),
        total: Number(pending.len()),
        total_bytes: Number(pending.iter().map(Vec::len).sum()),
        txs: limit.map(|_| Base64List(shown)),
    })
}

/// CometBFT's consensus step between two blocks: before a height until its time comes, or at the start of the
/// first round while it waits for transactions.
fn step(server: &RpcServer) -> u8 {
    if server.node.makes_blocks_by_clock() { 1 } else { 2 }
}

/// The consensus state of the next height: the only validator has not voted yet.
fn consensus_state(reader: &Reader, step: u8) -> Answer {
    let Some(validator) = reader.validator().set().validators().first().map(shape::Validator::from) else {
        return Err(Failure::Internal("the chain has no validator".to_owned()));
    };
    answer(&serde_json::json!({
        "round_state": {
            "height/round/step": format!("{}/0/{step}", reader.height().saturating_add(1)),
            "start_time": time::rfc3339(reader.time().0),
            "proposal_block_hash": "",
            "locked_block_hash": "",
            "valid_block_hash": "",
            "height_vote_set": [no_votes()],
            "proposer": { "address": validator.address, "index": 0 },
        },
    }))
}

fn no_votes() -> serde_json::Value {
    let power = crate::chain::block::POWER;
    let bits = format!("BA{{1:_}} 0/{power} = 0.00");
    serde_json::json!({
        "round": 0,
        "prevotes": ["nil-Vote"],
        "prevotes_bit_array": bits,
        "precommits": ["nil-Vote"],
        "precommits_bit_array": bits,
    })
}

fn dump_consensus_state(reader: &Reader, step: u8) -> Answer {
    let set: Vec<shape::Validator> =
        reader.validator().set().validators().iter().map(shape::Validator::from).collect();
    let validators = serde_json::json!({ "validators": &set, "proposer": set.first() });
    let time = time::rfc3339(reader.time().0);
    answer(&serde_json::json!({
        "round_state": {
            "height": reader.height().saturating_add(1).to_string(),
            "round": 0,
            "step": step,
            "start_time": time,
            "commit_time": time,
            "validators": validators,
            "proposal": null,
            "proposal_block": null,
            "proposal_block_parts": null,
            "locked_round": -1,
            "locked_block": null,
            "locked_block_parts": null,
            "valid_round": -1,
            "valid_block": null,
            "valid_block_parts": null,
            "votes": [no_votes()],
            "commit_round": -1,
            "last_commit": { "votes": [], "votes_bit_array": "BA{1:x}", "peer_maj_23s": {} },
            "last_validators": validators,
            "triggered_timeout_precommit": false,
        },
        "peers": [],
    }))
}

/// The hash of a transaction, as in the events of subscriptions.
pub fn tx_hash(bytes: &[u8]) -> String {
    hex::encode_upper(Tx::hash(bytes))
}
