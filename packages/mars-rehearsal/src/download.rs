//! Reads the protocol from a node at one height. Anyone can add contracts, coins and pools, so it takes only what
//! the network file, the DAO's settings and the proposal name.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::CosmosMsg;
use futures_util::try_join;
use mars_client::chain::together;
use mars_client::chain::{Chain, storage};
use mars_client::io::http;
use mars_client::io::json::json_of;
use mars_client::network::names::{DAO, GATEWAY, INCENTIVES, ORACLE, SWAP, TREASURY};
use mars_client::proto::cosmos::auth::v1beta1::{BaseAccount, QueryParamsRequest, QueryParamsResponse};
use mars_client::proto::cosmos::bank::v1beta1::{QuerySupplyOfRequest, QuerySupplyOfResponse};
use mars_client::proto::cosmos::base::query::v1beta1::PageRequest;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::proto::cosmwasm::wasm::v1::{
    CodeInfo, Model, QueryCodesRequest, QueryCodesResponse, QueryContractInfoRequest,
    QueryPinnedCodesRequest, QueryPinnedCodesResponse,
};
use mars_client::protocol::pools::{self, Selection};
use mars_client::recipient::CONTRACT_ADDRESS_BYTES;
use mars_client::tx::wasm;
use mars_client::{AccountId, Error, Mars};
use mars_deploy::releases::Released;
use mars_format::figures::{count, length};
use mars_node::proto::{ContractInfo, QueryContractInfoResponse};
use mars_types::oracle;
use mars_types::swap::{PoolResponse, QueryMsg};
use serde_json::json;

use crate::Progress;
use crate::mentions::Mentions;

/// How many entries of one contract lie between two lines of progress.
const PROGRESS_ENTRIES: usize = 5_000;

#[derive(Default)]
pub struct Download {
    pub height: u64,
    pub time: u64,
    pub codes: BTreeMap<u64, Code>,
    pub contracts: BTreeMap<String, Instance>,
    /// The other addresses that were looked up, with their accounts.
    pub accounts: BTreeMap<String, Option<BaseAccount>>,
    /// Of the coins of USDM and XMS.
    pub supplies: Vec<Coin>,
    /// The addresses in the proposal.
    pub named: BTreeSet<String>,
}

pub struct Code {
    pub info: CodeInfo,
    pub wasm: Vec<u8>,
    pub is_pinned: bool,
}

pub struct Instance {
    pub info: ContractInfo,
    pub state: Vec<Model>,
    pub coins: Vec<Coin>,
}

/// A client for the block that `--height` names, or else the latest. Fails unless the node has its state.
pub async fn pinned(chain: &Chain) -> Result<Chain, Error> {
    let live = chain.clone().at(chain.pinned_height().filter(|height| *height > 0)).pinned().await?;
    let response: Result<QueryParamsResponse, _> =
        live.query("/cosmos.auth.v1beta1.Query/Params", &QueryParamsRequest {}).await;
    response.map_err(|error| explained(&live, error))?;
    Ok(live)
}

/// Says what to do if a failure is due to pruning.
pub fn explained(live: &Chain, failure: Error) -> Error {
    if !failure.to_string().contains("failed to load state") {
        return failure;
    }
    let height = live.pinned_height().unwrap_or_default();
    Error::NotFound(format!(
        "the node has pruned the state of block {height}, so nothing was rehearsed; select a node that keeps more \
         blocks with --node"
    ))
}

/// None if the node's error has one of these texts. Its code is not enough: a pruned block is "not found" too.
fn unless<T>(reasons: &[&str], response: Result<T, Error>) -> Result<Option<T>, Error> {
    let is_expected = |text: &str| reasons.iter().any(|reason| text.contains(reason));
    match response {
        Err(Error::NotFound(text)) if is_expected(&text) => Ok(None),
        Err(Error::Rejected(refused)) if is_expected(&refused.log) => Ok(None),
        response => response.map(Some),
    }
}

/// A contract that cannot be queried may be the very one that the proposal repairs.
fn unless_broken<T>(response: Result<T, Error>) -> Result<Option<T>, Error> {
    match response {
        Err(error) if error.is_unexpected_contract_response() => Ok(None),
        response => unless(&["query wasm contract failed", "wasmvm error", "out of gas"], response),
    }
}

/// None if the chain has no such account. A copy needs only its key.
pub async fn account(live: &Chain, address: &str) -> Result<Option<BaseAccount>, Error> {
    let found = unless(&[&format!("{address} not found")], live.account_with_key(address).await)?;
    Ok(found.map(|(_, pub_key)| BaseAccount { address: address.into(), pub_key, ..Default::default() }))
}

/// None if there is no contract at this address.
pub async fn contract_info(live: &Chain, address: &str) -> Result<Option<ContractInfo>, Error> {
    if address.parse::<AccountId>().is_ok_and(|id| id.to_bytes().len() != CONTRACT_ADDRESS_BYTES) {
        return Ok(None);
    }
    let request = QueryContractInfoRequest { address: address.into() };
    let response: Option<QueryContractInfoResponse> =
        unless(&["no such contract"], live.query("/cosmwasm.wasm.v1.Query/ContractInfo", &request).await)?;
    Ok(response.and_then(|response| response.contract_info))
}

impl Download {
    /// The chain of `mars` must be [`pinned`].
    pub async fn of(mars: &Mars, messages: &[CosmosMsg], progress: &Progress<'_>) -> Result<Self, Error> {
        let height = mars.chain().pinned_height().unwrap_or_default();
        progress(&format!("copying block {height} from {}", http::redact(mars.chain().node())));
        let mut wanted = Mentions::default();
        wanted.add(mars.prefix(), &json_of(&messages)?);
        let named = wanted.addresses.clone();
        let (time, pools) = try_join!(mars.chain().block_time(), add_protocol(mars, &mut wanted))?;
        let mut download = Self { height, time, named, ..Self::default() };
        download.add_addresses(mars, &wanted, &Selection::new(&pools), progress).await?;
        for (name, listed) in &mars.network_file()?.mars.contracts {
            if !download.contracts.contains_key(&listed.address) {
                return Err(Error::config(format!(
                    "block {height} has no {name} contract at {}",
                    listed.address
                )));
            }
        }
        wanted.codes.extend(download.contracts.values().map(|contract| contract.info.code_id));
        let supplies = wanted.denoms.into_iter().filter(|denom| mars.token_behind(denom).is_some());
        let supplies = supplies.map(|denom| async move {
            let (path, request) = ("/cosmos.bank.v1beta1.Query/SupplyOf", QuerySupplyOfRequest { denom });
            mars.chain().query::<_, QuerySupplyOfResponse>(path, &request).await
        });
        let ((), supplies) = try_join!(download.add_codes(mars.chain(), wanted.codes), together(supplies))?;
        download.supplies.extend(supplies.into_iter().filter_map(|supply| supply.amount));
        Ok(download)
    }

    pub fn unreleased_codes(&self) -> Vec<u64> {
        let is_released = |code: &Code| Released::find(&hex::encode(&code.info.code_hash)).is_some();
        self.codes.iter().filter(|(_, code)| !is_released(code)).map(|(id, _)| *id).collect()
    }

    async fn add_addresses(
        &mut self,
        mars: &Mars,
        wanted: &Mentions,
        pools: &Selection,
        progress: &Progress<'_>,
    ) -> Result<(), Error> {
        let (chain, mut contracts, mut others) = (mars.chain(), vec![], vec![]);
        let infos = together(wanted.addresses.iter().map(|address| contract_info(chain, address))).await?;
        for (address, info) in wanted.addresses.iter().zip(infos) {
            match info {
                Some(info) => contracts.push((address, info)),
                None => others.push(address),
            }
        }
        let accounts = others.into_iter().map(|address| async move {
            account(chain, address).await.map(|account| (address.clone(), account))
        });
        let contracts = contracts.into_iter().map(|(address, info)| async move {
            let (name, mut reported) = (mars.name(address), 0);
            let seek = |key: &[u8]| Some(if name == SWAP { pools.seek(key) } else { key.into() });
            let report = |entries: usize| {
                if entries >= reported + PROGRESS_ENTRIES {
                    reported = entries;
                    progress(&format!("  {name}: {} so far", count(length(entries), "record")));
                }
            };
            let (state, coins) = try_join!(
                storage::scan(chain, address, storage::MAX_PAGE, seek, report),
                chain.balances_including(address, || wanted.denoms.iter().cloned().collect()),
            )?;
            Ok((address.clone(), Instance { info, state, coins }))
        });
        let (accounts, contracts) = try_join!(together(accounts), together(contracts))?;
        self.accounts.extend(accounts);
        self.contracts.extend(contracts);
        Ok(())
    }

    /// Reads the list of codes from each missing id on, and downloads only the wasm that marsd does not carry.
    async fn add_codes(&mut self, live: &Chain, mut missing: BTreeSet<u64>) -> Result<(), Error> {
        while let Some(&first) = missing.first() {
            let key = first.to_be_bytes().into();
            let pagination = Some(PageRequest { key, limit: storage::MAX_PAGE, ..Default::default() });
            let request = QueryPinnedCodesRequest { pagination: pagination.clone() };
            let pinned: QueryPinnedCodesResponse =
                live.query("/cosmwasm.wasm.v1.Query/PinnedCodes", &request).await?;
            let page: QueryCodesResponse =
                live.query("/cosmwasm.wasm.v1.Query/Codes", &QueryCodesRequest { pagination }).await?;
            for listed in page.code_infos.into_iter().filter(|listed| missing.remove(&listed.code_id)) {
                let wasm = match Released::find(&hex::encode(&listed.data_hash)).and_then(|it| it.wasm) {
                    Some(built_in) => built_in.into(),
                    None => live.code(listed.code_id).await?.1,
                };
                if wasm::checksum(&wasm) != *listed.data_hash {
                    let reason = format!("code {} does not match its checksum", listed.code_id);
                    return Err(Error::Protocol { node: http::redact(live.node()), reason });
                }
                let info = CodeInfo {
                    code_hash: listed.data_hash,
                    creator: listed.creator,
                    instantiate_config: listed.instantiate_permission,
                };
                let is_pinned = pinned.code_ids.contains(&listed.code_id);
                self.codes.insert(listed.code_id, Code { info, wasm, is_pinned });
            }
            // The chain may have no such code.
            missing.remove(&first);
        }
        Ok(())
    }
}

/// Adds the contracts of the network file, and what their settings name. Returns the pools among that.
async fn add_protocol(mars: &Mars, wanted: &mut Mentions) -> Result<Vec<PoolResponse>, Error> {
    let (network, coins) = (mars.network_file()?, mars.coins());
    wanted.addresses.extend(network.mars.contracts.values().map(|listed| listed.address.clone()));
    wanted.denoms.extend(network.assets.iter().filter_map(|asset| coins.denom(&asset.into())));
    let configs = [DAO, TREASURY, SWAP, GATEWAY].map(|name| (name, json!({"config": {}})));
    let lists = [
        (TREASURY, json!({"assets": {}})),
        (ORACLE, json!({"sources": {"limit": oracle::MAX_ASSETS}})),
        (INCENTIVES, json!({"pools": {}})),
    ];
    let queries = configs.into_iter().chain(lists);
    let settings = queries.filter_map(|(name, query)| Some((network.contract(name).ok()?, query))).map(
        |(contract, query)| async move { unless_broken(mars.chain().smart(&contract.address, &query).await) },
    );
    let (settings, pools) =
        try_join!(together(settings), async { unless_broken(pools::known(mars, &[]).await) })?;
    settings.iter().flatten().for_each(|settings| wanted.add(mars.prefix(), settings));
    let mut pools = pools.unwrap_or_default();
    for &pool in &wanted.pools {
        if pools.iter().all(|known| known.pool != pool) {
            let swap = mars.contract(SWAP)?;
            pools.extend(unless_broken::<PoolResponse>(
                mars.chain().smart(swap, &QueryMsg::Pool { pool }).await,
            )?);
        }
    }
    wanted.add(mars.prefix(), &json_of(&pools)?);
    Ok(pools)
}
