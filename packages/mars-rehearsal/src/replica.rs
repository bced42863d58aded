//! The copy: an embedded chain in memory, on which any account can act without a signature.
//!
//! It must never listen on a port, because the live chain's signed transactions would be valid there.

use std::sync::Arc;

use cosmwasm_std::{Binary, Coin, CosmosMsg, WasmMsg};
use cw20::Cw20ExecuteMsg;
use mars_client::chain::Chain;
use mars_client::chain::rpc::{METHOD_NOT_FOUND, Responder, RpcError};
use mars_client::io::json::json_of;
use mars_client::proto::cosmwasm::wasm::v1::{AccessConfig, Params};
use mars_client::{Error, Mars, Refused};
use mars_node::context::{Ctx, LoadedCodes, TxInfo};
use mars_node::dev::Recorder;
use mars_node::gas::GasMeter;
use mars_node::wasm::{self, keeper};
use mars_node::{AbciError, Event, Genesis, Memory, Reader, Retention, Snapshot, address, auth, bank, coin};
use mars_types::AssetUnchecked;
use serde::Serialize;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::download::{Download, Instance};

const NANOS_PER_SECOND: u64 = 1_000_000_000;
/// Ends a message that would run for ever. A block of the Mars chain has this much.
const MAX_GAS: u64 = 50_000_000;
/// The prefix of a cw20 token's balances. A map's name follows its length.
const BALANCES: &str = "\0\x07balance";

pub struct Replica {
    /// Its queries go to the copy.
    pub mars: Mars,

    chain: mars_node::Chain,
    _compiled: TempDir,
}

impl Replica {
    pub fn start(mars: &Mars, chain_id: &str, download: &Download) -> Result<Self, Error> {
        let folder = tempfile::tempdir()
            .map_err(|error| Error::config(format!("there is no temporary folder for the code: {error}")))?;
        let genesis = Genesis {
            time: 0,
            initial_height: download.height,
            ..Genesis::new(chain_id, mars.prefix(), "uxms")
        };
        let chain = mars_node::Chain::new(genesis, folder.path(), Box::new(Memory), Retention::default())
            .map_err(Error::internal)?;
        let codes: Vec<&[u8]> = download.codes.values().map(|code| code.wasm.as_slice()).collect();
        chain.app().vm.store_all(&codes).map_err(|(code, error)| {
            let checksum = hex::encode(mars_client::tx::wasm::checksum(code));
            Error::config(format!("the code with checksum {checksum} cannot be compiled here: {error}"))
        })?;
        let queries = Queries { reader: chain.reader(), height: download.height };
        let client = Chain::in_process("memory://copy", Arc::new(queries));
        let mut replica = Self { mars: mars.on(client), chain, _compiled: folder };
        replica.mine(1, download.time)?;
        replica.edit(|ctx| import(ctx, download))?;
        Ok(replica)
    }

    /// The time of the latest block, in which all queries and messages run.
    pub fn now(&self) -> u64 {
        self.chain.reader().time().0 / NANOS_PER_SECOND
    }

    /// Adds empty blocks at `time`, or now if that has passed.
    pub fn mine(&mut self, blocks: u64, time: u64) -> Result<(), Error> {
        let start = time.saturating_mul(NANOS_PER_SECOND).max(self.chain.reader().time().0);
        for block in 1..=blocks {
            self.chain.make_block(vec![], start.saturating_add(block)).map_err(Error::internal)?;
        }
        self.chain.commit_blocks().map(drop).map_err(Error::internal)
    }

    pub fn snapshot(&self) -> Snapshot {
        self.chain.snapshot()
    }

    /// Also fails if this computer has failed since the start, so that a full disk never passes for a refusal.
    pub fn revert(&mut self, snapshot: &Snapshot) -> Result<(), Error> {
        self.chain.revert(snapshot).map_err(Error::internal)
    }

    /// Changes the state, or nothing if `change` fails.
    pub fn edit<T>(&mut self, change: impl FnOnce(&Ctx) -> Result<T, mars_node::Error>) -> Result<T, Error> {
        self.chain.edit(change).map_err(Error::internal)?.map_err(|error| {
            let AbciError { codespace, code, log } = error.abci();
            Error::Rejected(Refused { codespace, code, log })
        })
    }

    /// Writes a key of a contract's storage, or deletes it.
    pub fn set_state(&mut self, contract: &str, key: &[u8], value: Option<Value>) -> Result<(), Error> {
        self.edit(|ctx| {
            let store = keeper::contract_store(ctx, &ctx.address(contract)?);
            value.map_or_else(|| store.delete(key), |value| store.set(key, value.to_string().as_bytes()))
        })
    }

    /// A token's supply stays, as if a holder had paid.
    pub fn set_balance(&mut self, account: &str, asset: &AssetUnchecked, amount: u128) -> Result<(), Error> {
        match asset {
            AssetUnchecked::Native(denom) => {
                self.edit(|ctx| bank::overwrite(ctx, &ctx.address(account)?, &coin::Coin::new(denom, amount)))
            }
            AssetUnchecked::Cw20(token) => self.set_state(
                token,
                format!("{BALANCES}{account}").as_bytes(),
                Some(amount.to_string().into()),
            ),
        }
    }

    /// Gives `sender` an amount, and returns the call that pays it to a contract.
    pub fn funded(
        &mut self,
        sender: &str,
        (asset, amount): (&AssetUnchecked, u128),
        contract: String,
        msg: &Value,
    ) -> Result<CosmosMsg, Error> {
        self.set_balance(sender, asset, amount)?;
        match asset {
            AssetUnchecked::Native(denom) => execute(contract, msg, vec![Coin::new(amount, denom)]),
            AssetUnchecked::Cw20(token) => {
                let msg = Binary::from(msg.to_string().into_bytes());
                execute(token.clone(), &Cw20ExecuteMsg::Send { contract, amount: amount.into(), msg }, vec![])
            }
        }
    }

    pub fn send(
        &mut self,
        sender: &str,
        message: &CosmosMsg,
        recorder: Option<Recorder>,
    ) -> Result<Vec<Event>, Error> {
        let message = serde_json::from_str(&json_of(message)?.to_string()).map_err(Error::internal)?;
        let tx =
            TxInfo { bytes: Arc::default(), hash: [0; 32], counter: Some(0), loaded: LoadedCodes::default() };
        self.edit(|ctx| {
            let ctx = Ctx { tx: Some(tx), recorder, ..ctx.with_gas(GasMeter::limited(MAX_GAS)) };
            wasm::send_as(&ctx, &ctx.address(sender)?, &message)?;
            Ok(ctx.events.take())
        })
    }

    pub fn traced_query(
        &mut self,
        contract: &str,
        query: &Value,
        recorder: Recorder,
    ) -> Result<Value, Error> {
        let response = self.edit(|ctx| {
            let ctx = Ctx { recorder: Some(recorder), ..ctx.clone() };
            keeper::query_smart_limited(&ctx, &ctx.address(contract)?, query.to_string().as_bytes())
        })?;
        serde_json::from_slice(&response).map_err(Error::internal)
    }

    /// Calls the contract with this name in the network file.
    pub fn call(&mut self, sender: &str, name: &str, msg: &impl Serialize) -> Result<Vec<Event>, Error> {
        self.send(sender, &execute(self.address(name)?, msg, vec![])?, None)
    }

    pub fn address(&self, name: &str) -> Result<String, Error> {
        Ok(self.mars.contract(name)?.to_string())
    }

    /// USDM and XMS.
    pub fn tokens(&self) -> Result<[AssetUnchecked; 2], Error> {
        Ok([self.address("usdm")?, self.address("xms")?].map(AssetUnchecked::Cw20))
    }

    /// An account that has never used the protocol.
    pub fn newcomer(&self) -> String {
        address::encode(self.mars.prefix(), &address::module("newcomer of a rehearsal"))
    }
}

pub fn execute(contract_addr: String, msg: &impl Serialize, funds: Vec<Coin>) -> Result<CosmosMsg, Error> {
    Ok(WasmMsg::Execute { contract_addr, msg: json_of(msg)?.to_string().into_bytes().into(), funds }.into())
}

fn import(ctx: &Ctx, download: &Download) -> Result<(), mars_node::Error> {
    // Otherwise a message could upload and run code that the user was never asked about.
    let nobody = AccessConfig { permission: keeper::NOBODY, addresses: vec![] };
    keeper::set_params(ctx, &Params { code_upload_access: Some(nobody), ..keeper::default_params() })?;
    for (id, code) in &download.codes {
        keeper::import_code(ctx, *id, &code.info)?;
        if code.is_pinned {
            keeper::pin(ctx, *id)?;
        }
    }
    for account in download.accounts.values().flatten() {
        let mut account = account.clone();
        account.account_number = auth::next_number(ctx)?;
        auth::put(ctx, &ctx.address(&account.address)?, &auth::Account::Base(account))?;
    }
    for (address, Instance { info, state, coins }) in &download.contracts {
        let address = ctx.address(address)?;
        auth::new_account(ctx, &address)?;
        keeper::import_contract(ctx, &address, info, state)?;
        for held in coins {
            bank::overwrite(
                ctx,
                &address,
                &coin::Coin::new(&held.denom, bank::amount(held.amount.as_bytes())),
            )?;
        }
    }
    // One account stands for all other holders, because contracts read only the supply.
    for supply in &download.supplies {
        let rest = bank::amount(supply.amount.as_bytes()).saturating_sub(bank::supply(ctx, &supply.denom)?);
        bank::overwrite(ctx, &address::module("other holders"), &coin::Coin::new(&supply.denom, rest))?;
    }
    Ok(())
}

/// Answers a client from the latest state. The height never changes, or the client would take a revert for lag.
struct Queries {
    reader: Reader,
    height: u64,
}

impl std::fmt::Debug for Queries {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "a copy of block {}", self.height)
    }
}

impl Responder for Queries {
    fn respond(&self, method: &str, params: &Value) -> Result<Value, RpcError> {
        let text = |name: &str| params.get(name).and_then(Value::as_str).unwrap_or_default();
        let height = self.height.to_string();
        match method {
            "abci_query" => {
                let data =
                    hex::decode(text("data")).map_err(|error| RpcError::Protocol(error.to_string()))?;
                let found = self.reader.abci_query(text("path"), &data, 0, false);
                Ok(json!({"response": {"code": found.code, "codespace": found.codespace, "log": found.log,
                    "value": Binary::from(found.value), "height": height}}))
            }
            "status" => Ok(json!({
                "node_info": {"network": self.reader.app().chain_id, "moniker": "copy", "version": ""},
                "sync_info": {"latest_block_height": height, "catching_up": false,
                    "latest_block_time": mars_node::time::rfc3339(self.reader.time().0)},
            })),
            _ => Err(RpcError::Refused {
                code: METHOD_NOT_FOUND,
                message: "Method not found".into(),
                data: method.into(),
            }),
        }
    }
}
