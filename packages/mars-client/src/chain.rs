//! Queries a chain and broadcasts transactions, all through CometBFT's RPC. Like CosmJS, it sends gRPC
//! queries with `abci_query`.

mod backlog;
mod cw2;
mod delivery;
mod fee_market;
pub mod governance;
pub mod health_check;
pub(crate) mod history;
mod lookup;
mod memory;
pub mod modules;
mod pace;
pub(crate) mod response;
pub mod rpc;
pub mod search;
pub mod storage;
mod transport;
mod unpaid;
mod validators;

use std::collections::{BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use cosmrs::proto::cosmos::auth::v1beta1::{
    BaseAccount, ModuleAccount, QueryAccountRequest, QueryAccountResponse,
};
use cosmrs::proto::cosmos::bank::v1beta1 as bank;
use cosmrs::proto::cosmos::base::query::v1beta1::{PageRequest, PageResponse};
use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmrs::proto::cosmos::tx::v1beta1::{SimulateRequest, SimulateResponse};
use cosmrs::proto::cosmos::vesting::v1beta1 as vesting;
use cosmrs::proto::cosmwasm::wasm::v1 as wasm;
use cosmrs::tendermint::Time;
use futures_util::try_join;
use mars_types::RefusalCode;
use prost::{Message, Name};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use tokio::time::Instant;

use self::delivery::Pending;
pub use self::delivery::Standing;
pub(crate) use self::delivery::Validity;
use self::fee_market::Discovery;
pub use self::lookup::Missing;
use self::memory::Memory;
use self::response::{AbciInfo, AbciQuery, AbciResponse, ConsensusState, NodeStatus};
pub use self::response::{Attribute, BlockResponse, BlockResults, Event};
use self::rpc::Responder;
pub use self::transport::together;
use self::transport::{Call, Transport, Travel, Verdict};
pub(crate) use self::unpaid::last_block;
use crate::error::{Refused, UNEXPECTED_CONTRACT_RESPONSE};
use crate::io::http;
use crate::{Error, Result};

/// A small query that every chain has. Like all, it names the height of its state.
const AUTH_PARAMS: &str = "/cosmos.auth.v1beta1.Query/Params";
const SIMULATE: &str = "/cosmos.tx.v1beta1.Service/Simulate";
const CODE: &str = "/cosmwasm.wasm.v1.Query/Code";
const NO_SIMULATIONS: &str = "unknown query path: this node cannot simulate transactions; set grpc.enable or \
                              api.enable to true in its app.toml, or use another node";
/// A simulation can take long if the transaction stores code.
const SIMULATION_BUDGET: Duration = Duration::from_secs(130);
/// Blocks of a local chain take half a second.
const POLL_INTERVAL: Duration = Duration::from_millis(150);
const FIRST_BLOCK_TIMEOUT: Duration = Duration::from_secs(20);
const PAGE_SIZE: u64 = 100;

/// A client for a chain. It repeats requests that fail for a temporary reason, and waits for a node that is behind
/// a block that it has seen. Clones share the connections and that knowledge.
///
/// Queries that are awaited together, with [`together`] or `try_join!`, reach the node in batches.
#[derive(Debug, Clone)]
pub struct Chain {
    shared: Arc<Shared>,
    height: Option<u64>,
    is_impatient: bool,
    memory: Option<Arc<Memory>>,
}

#[derive(Debug)]
struct Shared {
    transport: Transport,
    /// The latest broadcasts.
    sent: Mutex<VecDeque<Pending>>,
    fee_market: Mutex<Discovery>,
    /// That of the first [witness](Chain::witness).
    first_height: OnceLock<u64>,
}

/// The status of a node.
#[derive(Debug, Clone, Serialize)]
pub struct Status {
    pub chain_id: String,
    pub moniker: String,
    /// Version of CometBFT.
    pub version: String,
    pub height: u64,
    /// Time of the latest block in seconds since 1970.
    pub block_time: u64,
    #[serde(skip)]
    pub block_hash: String,
    pub catching_up: bool,
}

/// An account of any type.
#[derive(Debug, Clone, Serialize)]
pub struct Account {
    pub address: String,
    pub account_number: u64,
    /// Sequence of its next transaction.
    pub sequence: u64,
    /// Type of the account, like `BaseAccount`.
    pub kind: String,
}

/// What a transaction would do.
pub(crate) struct Simulation {
    pub gas_used: u64,
    pub events: Vec<Event>,
}

/// A transaction in a block.
#[derive(Debug, Clone)]
pub struct Included {
    pub txhash: String,
    pub height: u64,
    /// Its position in the block.
    pub index: usize,
    pub codespace: String,
    pub code: u32,
    /// The chain's message, empty on success.
    pub log: String,
    pub gas_used: u64,
    pub gas_wanted: u64,
    pub events: Vec<Event>,
    /// The encoded transaction.
    pub tx: Vec<u8>,
}

impl Included {
    /// Returns the transaction if it succeeded, otherwise its error.
    pub fn success(self) -> Result<Self> {
        if self.code == 0 {
            return Ok(self);
        }
        Err(Error::Failed {
            txhash: self.txhash,
            height: self.height,
            gas_used: self.gas_used,
            gas_wanted: self.gas_wanted,
            refused: Refused { codespace: self.codespace, code: self.code, log: self.log },
        })
    }

    /// Whether the transaction used its sequence and paid its fee. One that fails before that, for example behind
    /// another version of itself, has no events.
    pub fn used_its_sequence(&self) -> bool {
        self.code == 0 || !self.events.is_empty()
    }

    /// Values of `key` in all events of type `kind`, in order.
    pub fn attributes<'a>(&'a self, kind: &'a str, key: &'a str) -> impl Iterator<Item = &'a str> {
        self.events.iter().filter(move |e| e.kind == kind).filter_map(move |e| e.attribute(key))
    }
}

impl Chain {
    /// Creates a client for the RPC at `node` (`http://…`, `https://…` or `tcp://…`) without connecting.
    pub fn new(node: &str) -> Result<Self> {
        Self::with_nodes(&[node], None)
    }

    /// Creates a client that uses the node that is furthest ahead, and another if that fails. Of several nodes,
    /// those with an invalid address or another chain than `chain_id` are not used.
    pub fn with_nodes(nodes: &[&str], chain_id: Option<&str>) -> Result<Self> {
        Transport::new(nodes, chain_id).map(Self::over)
    }

    /// Creates a client for a node in this process. Errors call it `name`.
    pub fn in_process(name: &str, node: Arc<dyn Responder>) -> Self {
        Self::over(Transport::in_process(name, node))
    }

    fn over(transport: Transport) -> Self {
        let shared = Shared {
            transport,
            sent: Mutex::default(),
            fee_market: Mutex::default(),
            first_height: OnceLock::new(),
        };
        Self { shared: Arc::new(shared), height: None, is_impatient: false, memory: None }
    }

    /// Queries the state after block `height` from now on.
    pub fn at(mut self, height: Option<u64>) -> Self {
        self.height = height;
        self
    }

    /// The block that [`Chain::at`] or [`Chain::pinned`] has set.
    pub fn pinned_height(&self) -> Option<u64> {
        self.height
    }

    /// A client whose queries all see the same block: the one set by [`Chain::at`], or else the latest.
    pub async fn pinned(&self) -> Result<Self> {
        if self.height.is_some() {
            return Ok(self.clone());
        }
        Ok(self.clone().at(Some(self.executed_height().await?).filter(|height| *height > 0)))
    }

    /// The latest block whose state can be queried. The status can name one that is stored, but not executed yet.
    async fn executed_height(&self) -> Result<u64> {
        match self.witness().await? {
            0 => Ok(self.call::<AbciInfo>("abci_info", json!({})).await?.response.last_block_height),
            height => Ok(height),
        }
    }

    /// The height of the latest state, or 0. It travels alone, so that a load balancer may give it to another node than
    /// the queries beside it.
    async fn witness(&self) -> Result<u64> {
        let may_share = self.remembers() || self.shared.first_height.get().is_none();
        let call = Call { travel: Travel::Alone, may_share, ..query_call(AUTH_PARAMS, &[], 0) };
        let AbciResponse { height, .. } =
            self.recall(call.key(), Box::pin(self.send_query(&call, 0))).await?;
        self.shared.first_height.get_or_init(|| height);
        Ok(height)
    }

    /// The address of the node in use, as given. It may contain an API key; see [`http::redact`].
    pub fn node(&self) -> &str {
        self.shared.transport.address()
    }

    /// Queries the status of the node. Fails with `Unreachable`, or with `Protocol` if it is not CometBFT.
    pub async fn status(&self) -> Result<Status> {
        let NodeStatus { node_info, sync_info } = self.node_status().await?;
        let time = Time::parse_from_rfc3339(&sync_info.latest_block_time);
        let block_time = time.map_err(|e| self.protocol(format!("invalid latest block time: {e}")))?;
        Ok(Status {
            chain_id: node_info.network,
            moniker: node_info.moniker,
            version: node_info.version,
            height: sync_info.latest_block_height,
            block_time: u64::try_from(block_time.unix_timestamp()).unwrap_or(0),
            block_hash: sync_info.latest_block_hash,
            catching_up: sync_info.catching_up,
        })
    }

    async fn node_status(&self) -> Result<NodeStatus> {
        let transport = &self.shared.transport;
        let seen = transport.height();
        let judge = |status: &Result<NodeStatus>| match status {
            Ok(status) if status.sync_info.latest_block_height >= seen => Verdict::Accept,
            _ => Verdict::Elsewhere,
        };
        let call = Call { may_share: self.remembers(), ..Call::new("status", json!({})) };
        let ask = async {
            let status = transport.call(&call, judge).await??;
            transport.saw_height(status.sync_info.latest_block_height.saturating_sub(1));
            Ok(status)
        };
        self.recall(call.key(), Box::pin(ask)).await
    }

    /// The time of the block set by [`Chain::at`], or else of the latest, in seconds since 1970.
    pub async fn block_time(&self) -> Result<u64> {
        let Some(height) = self.height else { return Ok(self.status().await?.block_time) };
        self.time_of(height).await
    }

    /// The name of the application that the node runs, such as `WasmApp` for stock wasmd.
    pub async fn app_name(&self) -> Result<String> {
        self.app_info("/response/data").await
    }

    /// The version of the application that the node runs, such as `0.18.0`.
    pub async fn app_version(&self) -> Result<String> {
        self.app_info("/response/version").await
    }

    async fn app_info(&self, pointer: &str) -> Result<String> {
        let info: Value = self.recall("abci_info".into(), self.call("abci_info", json!({}))).await?;
        Ok(info.pointer(pointer).and_then(Value::as_str).unwrap_or_default().into())
    }

    /// Whether the node is waiting for transactions before it produces the next block. Nodes that produce
    /// blocks at an interval are in this state only briefly.
    pub async fn waits_for_txs(&self) -> Result<bool> {
        /// CometBFT's `RoundStepNewRound` of the first round.
        const NEW_ROUND: &str = "/0/2";
        let state: ConsensusState = self.call("consensus_state", json!({})).await?;
        Ok(state.round_state.height_round_step.ends_with(NEW_ROUND))
    }

    /// Sends a gRPC query. `path` is the full method, like `/cosmos.bank.v1beta1.Query/Balance`.
    pub async fn query<Req: Message, Res: Message + Default>(
        &self,
        path: &str,
        request: &Req,
    ) -> Result<Res> {
        self.try_query(path, request).await?.map_err(query_error)
    }

    /// Sends a gRPC query and returns an error code of the node as a value.
    async fn try_query<Req: Message, Res: Message + Default>(
        &self,
        path: &str,
        request: &Req,
    ) -> Result<Result<Res, Refused>> {
        let data = request.encode_to_vec();
        let start = Instant::now();
        let answer = loop {
            let answer = self.abci_query(path, &data).await?;
            // A new chain can only respond after its first block.
            if !answer.log.contains("please wait for first block") || start.elapsed() > FIRST_BLOCK_TIMEOUT {
                break answer;
            }
            self.sleep(POLL_INTERVAL).await;
        };
        if answer.code != 0 {
            return Ok(Err(Refused { codespace: answer.codespace, code: answer.code, log: answer.log }));
        }
        match Res::decode(answer.value.as_slice()) {
            Ok(response) => Ok(Ok(response)),
            Err(e) => Err(self.protocol(format!("{path}: {e}"))),
        }
    }

    async fn abci_query(&self, path: &str, data: &[u8]) -> Result<AbciResponse> {
        let at = self.height.map_or(Ok(0), check_height)?;
        let call = Call { may_share: self.remembers(), ..query_call(path, data, at) };
        let ask = self.recall(call.key(), Box::pin(self.send_query(&call, at)));
        if at != 0 {
            return ask.await;
        }
        // Without a height to compare with, a load balancer's lagging node would go unnoticed.
        let (first, response) = try_join!(self.first_height(), ask)?;
        if !(1..first.min(self.shared.transport.height())).contains(&response.height) {
            return Ok(response);
        }
        let response = Box::pin(self.send_query(&call, at)).await?;
        self.note(call.key(), response.clone());
        Ok(response)
    }

    async fn first_height(&self) -> Result<u64> {
        match self.shared.first_height.get() {
            Some(height) => Ok(*height),
            None => self.witness().await,
        }
    }

    /// `at` is the call's height, or 0 for the latest.
    async fn send_query(&self, call: &Call<'_>, at: u64) -> Result<AbciResponse> {
        let transport = &self.shared.transport;
        let seen = transport.height();
        // Some errors come without a height.
        let is_stale = |response: &AbciResponse| at == 0 && (1..seen).contains(&response.height);
        let judge = |query: &Result<AbciQuery>| match query {
            Ok(AbciQuery { response }) if is_stale(response) => Verdict::Behind,
            Ok(AbciQuery { response }) if response.log.contains("height in the future") => {
                self.if_missing(at)
            }
            Ok(AbciQuery { response }) if !response.log.contains("failed to load state") => Verdict::Accept,
            _ => Verdict::Elsewhere,
        };
        let AbciQuery { response } = transport.call(call, judge).await??;
        if at != 0 && ![0, at].contains(&response.height) {
            return Err(
                self.protocol(format!("it returned the state of block {}, not {at}", response.height))
            );
        }
        if is_stale(&response) {
            transport.rewind(response.height);
        } else if at == 0 {
            transport.saw_height(response.height);
        }
        Ok(response)
    }

    /// What to do if a node has not reached `height`. It is only worth waiting for a block that exists.
    fn if_missing(&self, height: u64) -> Verdict {
        if height <= self.shared.transport.height() { Verdict::Behind } else { Verdict::Elsewhere }
    }

    /// Queries an account. Fails with `NotFound` if it has never had a coin of the bank module.
    pub async fn account(&self, address: &str) -> Result<Account> {
        Ok(self.account_with_key(address).await?.0)
    }

    /// Also returns the public key, which the chain learns from the account's first transaction.
    pub async fn account_with_key(&self, address: &str) -> Result<(Account, Option<cosmrs::Any>)> {
        let request = QueryAccountRequest { address: address.into() };
        let response: QueryAccountResponse =
            self.query("/cosmos.auth.v1beta1.Query/Account", &request).await?;
        let any = response
            .account
            .ok_or_else(|| self.protocol("the account is missing from the response".into()))?;
        let base = base_account(&any).map_err(|reason| self.protocol(reason))?;
        let account = Account {
            address: base.address,
            account_number: base.account_number,
            sequence: base.sequence,
            kind: any.type_url.rsplit('.').next().unwrap_or_default().to_string(),
        };
        Ok((account, base.pub_key))
    }

    /// Queries the balance of a coin, which is 0 if the account has none.
    pub async fn balance(&self, address: &str, denom: &str) -> Result<Coin> {
        let request = bank::QueryBalanceRequest { address: address.into(), denom: denom.into() };
        let response: bank::QueryBalanceResponse =
            self.query("/cosmos.bank.v1beta1.Query/Balance", &request).await?;
        Ok(response.balance.unwrap_or(Coin { denom: denom.into(), amount: "0".into() }))
    }

    /// Queries all coins of an account, sorted by denom.
    pub async fn balances(&self, address: &str) -> Result<Vec<Coin>> {
        let mut coins = Vec::new();
        let mut page = first_page();
        while let Some(pagination) = page {
            let request = bank::QueryAllBalancesRequest {
                address: address.into(),
                pagination: Some(pagination),
                resolve_denom: false,
            };
            let response: bank::QueryAllBalancesResponse =
                self.query("/cosmos.bank.v1beta1.Query/AllBalances", &request).await?;
            coins.extend(response.balances);
            page = next_page(response.pagination);
        }
        Ok(coins)
    }

    /// Anyone can send an account thousands of coins. This returns one page of them, and any others among `denoms`, which
    /// it calls only if there are more.
    pub async fn balances_including(
        &self,
        address: &str,
        denoms: impl FnOnce() -> Vec<String>,
    ) -> Result<Vec<Coin>> {
        let request = bank::QueryAllBalancesRequest {
            address: address.into(),
            pagination: first_page(),
            resolve_denom: false,
        };
        let bank::QueryAllBalancesResponse { mut balances, pagination } =
            self.query("/cosmos.bank.v1beta1.Query/AllBalances", &request).await?;
        let mut others = BTreeSet::from_iter(next_page(pagination).map(|_| denoms()).unwrap_or_default());
        others.retain(|denom| balances.iter().all(|coin| coin.denom != *denom));
        balances.extend(together(others.iter().map(|denom| self.balance(address, denom))).await?);
        balances.retain(|coin| coin.amount != "0");
        balances.sort_by(|left, right| left.denom.cmp(&right.denom));
        Ok(balances)
    }

    /// Queries the supply of every coin.
    pub async fn supply(&self) -> Result<Vec<Coin>> {
        let mut coins = Vec::new();
        let mut page = first_page();
        while let Some(pagination) = page {
            let request = bank::QueryTotalSupplyRequest { pagination: Some(pagination) };
            let response: bank::QueryTotalSupplyResponse =
                self.query("/cosmos.bank.v1beta1.Query/TotalSupply", &request).await?;
            coins.extend(response.supply);
            page = next_page(response.pagination);
        }
        Ok(coins)
    }

    /// Sends a smart query to a contract.
    pub async fn smart<T: DeserializeOwned>(&self, contract: &str, query: &impl Serialize) -> Result<T> {
        let query_data = serde_json::to_vec(query).map_err(|e| Error::Internal(e.to_string()))?;
        let request = wasm::QuerySmartContractStateRequest { address: contract.into(), query_data };
        let response: wasm::QuerySmartContractStateResponse =
            self.query("/cosmwasm.wasm.v1.Query/SmartContractState", &request).await?;
        serde_json::from_slice(&response.data)
            .map_err(|e| self.protocol(format!("{UNEXPECTED_CONTRACT_RESPONSE} {contract}: {e}")))
    }

    /// Like [`Chain::smart`], but returns none if the contract has no such entry.
    pub async fn smart_if_found<T: DeserializeOwned>(
        &self,
        contract: &str,
        query: &impl Serialize,
    ) -> Result<Option<T>> {
        match self.smart(contract, query).await {
            Err(Error::Rejected(refused))
                if refused.refusal().is_some_and(|it| it.code == RefusalCode::NotFound) =>
            {
                Ok(None)
            }
            response => response.map(Some),
        }
    }

    /// Reads a key of a contract's storage. Empty if it does not exist.
    pub async fn raw(&self, contract: &str, key: &[u8]) -> Result<Vec<u8>> {
        let request =
            wasm::QueryRawContractStateRequest { address: contract.into(), query_data: key.to_vec() };
        let response: wasm::QueryRawContractStateResponse =
            self.query("/cosmwasm.wasm.v1.Query/RawContractState", &request).await?;
        Ok(response.data)
    }

    /// Reads a contract's whole storage.
    pub async fn contract_state(&self, contract: &str) -> Result<Vec<wasm::Model>> {
        storage::scan(self, contract, storage::MAX_PAGE, |key| Some(key.into()), drop).await
    }

    /// Queries code, creator, admin and label of a contract. Fails with `NotFound` if it does not exist.
    pub async fn contract_info(&self, address: &str) -> Result<wasm::ContractInfo> {
        let request = wasm::QueryContractInfoRequest { address: address.into() };
        let response: wasm::QueryContractInfoResponse =
            self.query("/cosmwasm.wasm.v1.Query/ContractInfo", &request).await?;
        response.contract_info.ok_or_else(|| Error::NotFound(format!("no contract at {address}")))
    }

    /// Queries the addresses of all contracts of a code, oldest first.
    pub async fn contracts_by_code(&self, code_id: u64) -> Result<Vec<String>> {
        let mut contracts = Vec::new();
        let mut page = first_page();
        while let Some(pagination) = page {
            let request = wasm::QueryContractsByCodeRequest { code_id, pagination: Some(pagination) };
            let response: wasm::QueryContractsByCodeResponse =
                self.query("/cosmwasm.wasm.v1.Query/ContractsByCode", &request).await?;
            contracts.extend(response.contracts);
            page = next_page(response.pagination);
        }
        Ok(contracts)
    }

    /// Queries the addresses of all contracts that an account has instantiated, oldest first.
    pub async fn contracts_by_creator(&self, creator: &str) -> Result<Vec<String>> {
        let mut contracts = Vec::new();
        let mut page = first_page();
        while let Some(pagination) = page {
            let creator_address = creator.into();
            let request =
                wasm::QueryContractsByCreatorRequest { creator_address, pagination: Some(pagination) };
            let response: wasm::QueryContractsByCreatorResponse =
                self.query("/cosmwasm.wasm.v1.Query/ContractsByCreator", &request).await?;
            contracts.extend(response.contract_addresses);
            page = next_page(response.pagination);
        }
        Ok(contracts)
    }

    /// A contract's instantiation and migrations, oldest first. Fails with `NotFound` if there is no such contract.
    pub async fn code_history(&self, contract: &str) -> Result<Vec<wasm::ContractCodeHistoryEntry>> {
        let (mut entries, mut pagination) = (Vec::new(), first_page());
        while pagination.is_some() {
            let request = wasm::QueryContractHistoryRequest { address: contract.into(), pagination };
            let page: wasm::QueryContractHistoryResponse =
                self.query("/cosmwasm.wasm.v1.Query/ContractHistory", &request).await?;
            entries.extend(page.entries);
            pagination = next_page(page.pagination);
        }
        if entries.is_empty() {
            return Err(Error::NotFound(format!("no such contract: {contract}")));
        }
        Ok(entries)
    }

    /// Queries the message that instantiated a contract.
    pub async fn instantiation(&self, contract: &str) -> Result<Value> {
        let first = self.code_history(contract).await?.into_iter().next().unwrap_or_default();
        serde_json::from_slice(&first.msg).map_err(|e| {
            self.protocol(format!("contract {contract} was instantiated with invalid JSON: {e}"))
        })
    }

    /// Queries a stored code and its wasm.
    pub async fn code(&self, code_id: u64) -> Result<(wasm::CodeInfoResponse, Vec<u8>)> {
        let request = wasm::QueryCodeRequest { code_id };
        let response: wasm::QueryCodeResponse = self.query(CODE, &request).await?;
        let info = response.code_info.ok_or_else(|| Error::NotFound(format!("no code {code_id}")))?;
        Ok((info, response.data))
    }

    /// Queries all stored codes, oldest first.
    pub async fn codes(&self) -> Result<Vec<wasm::CodeInfoResponse>> {
        let mut codes = Vec::new();
        let mut page = first_page();
        while let Some(pagination) = page {
            let request = wasm::QueryCodesRequest { pagination: Some(pagination) };
            let response: wasm::QueryCodesResponse =
                self.query("/cosmwasm.wasm.v1.Query/Codes", &request).await?;
            codes.extend(response.code_infos);
            page = next_page(response.pagination);
        }
        Ok(codes)
    }

    /// Simulates a transaction without checking its signature, and returns the gas used.
    pub async fn simulate(&self, tx_bytes: Vec<u8>) -> Result<u64> {
        Ok(self.simulation(tx_bytes).await?.gas_used)
    }

    pub(crate) async fn simulation(&self, tx_bytes: Vec<u8>) -> Result<Simulation> {
        #[allow(deprecated)] // the field `tx` is part of the generated struct
        let request = SimulateRequest { tx: None, tx_bytes };
        let answer: Result<SimulateResponse, Refused> = self.try_query(SIMULATE, &request).await?;
        // Every error is one of the simulated transaction, even if its code means "not found".
        let response = answer.map_err(|refused| match refused.log.starts_with("unknown query path") {
            true => Error::Rejected(Refused { log: NO_SIMULATIONS.into(), ..refused }),
            false => Error::Rejected(refused),
        })?;
        let events = response.result.unwrap_or_default().events.into_iter().map(|event| {
            let attributes =
                event.attributes.into_iter().map(|pair| Attribute { key: pair.key, value: pair.value });
            Event { kind: event.r#type, attributes: attributes.collect() }
        });
        Ok(Simulation { gas_used: response.gas_info.unwrap_or_default().gas_used, events: events.collect() })
    }

    /// Queries a block, by default the latest.
    pub async fn block(&self, height: Option<u64>) -> Result<BlockResponse> {
        self.call_at("block", height).await
    }

    /// Queries the results of a block's transactions.
    pub async fn block_results(&self, height: u64) -> Result<BlockResults> {
        self.call_at("block_results", Some(height)).await
    }

    pub(crate) async fn call<T: DeserializeOwned>(&self, method: &str, params: Value) -> Result<T> {
        let judge =
            |response: &Result<T>| if response.is_ok() { Verdict::Accept } else { Verdict::Elsewhere };
        let call = Call { may_share: self.remembers(), ..Call::new(method, params) };
        Box::pin(self.shared.transport.call(&call, judge)).await?
    }

    /// Calls a method about a block, which one node may not have yet and another no longer.
    async fn call_at<T: DeserializeOwned>(&self, method: &str, height: Option<u64>) -> Result<T> {
        self.call_about(Call::new(method, at_height(height)?), height).await
    }

    async fn call_about<T: DeserializeOwned>(&self, call: Call<'_>, height: Option<u64>) -> Result<T> {
        let judge = |response: &Result<T>| match (response, height) {
            (Ok(_), _) => Verdict::Accept,
            (Err(Error::NotFound(why)), Some(height)) if why.contains("less than or equal") => {
                self.if_missing(height)
            }
            _ => Verdict::Elsewhere,
        };
        let call = Call { may_share: self.remembers(), ..call };
        Box::pin(self.shared.transport.call(&call, judge)).await?
    }

    /// The error for a response that makes no sense.
    pub(crate) fn protocol(&self, reason: String) -> Error {
        Error::Protocol { node: http::redact(self.node()), reason }
    }
}

fn query_call(path: &str, data: &[u8], at: u64) -> Call<'static> {
    let params = json!({ "path": path, "data": hex::encode(data), "height": at.to_string(), "prove": false });
    let call = Call::new("abci_query", params);
    match path {
        SIMULATE => Call { budget: SIMULATION_BUDGET, travel: Travel::Simulation, ..call },
        CODE => Call { travel: Travel::Alone, ..call },
        _ => call,
    }
}

/// Converts an error code of a query.
fn query_error(refused: Refused) -> Error {
    let not_found = refused.log.contains("code = NotFound")
        || (refused.codespace == "sdk" && matches!(refused.code, 22 | 38))
        || refused.log.contains("no such contract")
        || refused.log.contains("no such code");
    if not_found && refused.refusal().is_none() {
        Error::NotFound(refused.to_string())
    } else {
        Error::Rejected(refused)
    }
}

/// Checks that CometBFT can parse the height.
fn check_height(height: u64) -> Result<u64> {
    match i64::try_from(height) {
        Ok(_) => Ok(height),
        Err(_) => Err(Error::Usage(format!("block height {height} is too large; the maximum is 2^63 - 1"))),
    }
}

fn at_height(height: Option<u64>) -> Result<Value> {
    Ok(match height {
        Some(height) => json!({ "height": check_height(height)?.to_string() }),
        None => json!({}),
    })
}

pub(crate) fn first_page() -> Option<PageRequest> {
    Some(PageRequest { limit: PAGE_SIZE, ..Default::default() })
}

pub(crate) fn next_page(response: Option<PageResponse>) -> Option<PageRequest> {
    let key = response?.next_key;
    if key.is_empty() { None } else { Some(PageRequest { key, limit: PAGE_SIZE, ..Default::default() }) }
}

fn base_account(any: &cosmrs::Any) -> Result<BaseAccount, String> {
    fn read<T: Message + Name + Default>(any: &cosmrs::Any) -> Result<T, String> {
        T::decode(any.value.as_slice()).map_err(|e| format!("{}: {e}", any.type_url))
    }
    let base = match any.type_url.as_str() {
        "/cosmos.auth.v1beta1.BaseAccount" => Some(read::<BaseAccount>(any)?),
        "/cosmos.auth.v1beta1.ModuleAccount" => read::<ModuleAccount>(any)?.base_account,
        "/cosmos.vesting.v1beta1.BaseVestingAccount" => {
            read::<vesting::BaseVestingAccount>(any)?.base_account
        }
        "/cosmos.vesting.v1beta1.ContinuousVestingAccount" => {
            read::<vesting::ContinuousVestingAccount>(any)?.base_vesting_account.and_then(|v| v.base_account)
        }
        "/cosmos.vesting.v1beta1.DelayedVestingAccount" => {
            read::<vesting::DelayedVestingAccount>(any)?.base_vesting_account.and_then(|v| v.base_account)
        }
        "/cosmos.vesting.v1beta1.PeriodicVestingAccount" => {
            read::<vesting::PeriodicVestingAccount>(any)?.base_vesting_account.and_then(|v| v.base_account)
        }
        "/cosmos.vesting.v1beta1.PermanentLockedAccount" => {
            read::<vesting::PermanentLockedAccount>(any)?.base_vesting_account.and_then(|v| v.base_account)
        }
        other => return Err(format!("accounts of type {other} are not supported")),
    };
    base.ok_or_else(|| format!("{} without a base account", any.type_url))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_all_account_types() {
        let base = BaseAccount { address: "mars1a".into(), account_number: 7, sequence: 3, pub_key: None };
        let vested =
            || Some(vesting::BaseVestingAccount { base_account: Some(base.clone()), ..Default::default() });
        let any = |type_url: &str, value: Vec<u8>| cosmrs::Any { type_url: type_url.into(), value };
        let continuous = vesting::ContinuousVestingAccount { base_vesting_account: vested(), start_time: 1 };
        let delayed = vesting::DelayedVestingAccount { base_vesting_account: vested() };
        let module = ModuleAccount { base_account: Some(base.clone()), ..Default::default() };
        for any in [
            any("/cosmos.auth.v1beta1.BaseAccount", base.encode_to_vec()),
            any("/cosmos.auth.v1beta1.ModuleAccount", module.encode_to_vec()),
            any("/cosmos.vesting.v1beta1.ContinuousVestingAccount", continuous.encode_to_vec()),
            any("/cosmos.vesting.v1beta1.DelayedVestingAccount", delayed.encode_to_vec()),
        ] {
            assert_eq!(base_account(&any).unwrap(), base, "{}", any.type_url);
        }
        assert!(
            base_account(&any("/ethermint.types.v1.EthAccount", vec![])).unwrap_err().contains("EthAccount")
        );
    }

    #[test]
    fn distinguishes_not_found_from_rejected() {
        let refused = |codespace: &str, code, log: &str| {
            query_error(Refused { codespace: codespace.into(), code, log: log.into() }).kind()
        };
        use crate::Kind::*;
        let account = "rpc error: code = NotFound desc = account mars1x not found: key not found";
        assert_eq!(refused("sdk", 22, account), NotFound);
        assert_eq!(refused("wasm", 22, "no such contract: mars1x: not found"), NotFound);
        assert_eq!(refused("sdk", 18, "rpc error: code = InvalidArgument desc = invalid address"), Rejected);
        let own =
            "not_found: there is no feed (value native:uatom, limit registered): query wasm contract failed";
        assert_eq!(refused("wasm", 9, own), Rejected);
    }

    #[tokio::test]
    async fn error_names_the_unreachable_node() {
        let chain = Chain::new("tcp://127.0.0.1:1").unwrap();
        let error = chain.status().await.unwrap_err();
        assert_eq!(error.kind(), crate::Kind::Unreachable);
        assert!(error.to_string().contains("127.0.0.1:1"), "{error}");
        assert!(matches!(Chain::new("not a url"), Err(Error::Usage(_))));
    }
}
