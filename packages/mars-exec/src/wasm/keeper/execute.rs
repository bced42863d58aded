//! Calling contracts: instantiate, execute, migrate, sudo, reply and query.

use cosmwasm_std_vm::Binary;
use mars_codec::coin::Coin;
use mars_codec::error::{Error, Result, sdk, wasm as kind};
use mars_codec::event::{Event, Events};
use mars_codec::gojson;
use mars_codec::proto::ContractInfo;
use mars_codec::proto::wasm::{AbsoluteTxPosition, CodeInfo, ContractCodeHistoryEntry};

use super::access::{allows, instantiation_policy, policy, require_admin};
use super::state::{
    INIT, LAST_CONTRACT_ID, append_history, by_creator_prefix, change_code, code_info, contract_info,
    has_contract, index_by_code, is_pinned, kv, next_id, no_such_code, no_such_contract, position_bytes,
    put_contract,
};
use super::validate::{validate_address, validate_funds};
use crate::context::{Ctx, Policy};
use crate::gas::{GasMeter, length};
use crate::trace::Action;
use crate::wasm::address::{classic, predictable};
use crate::wasm::types::{
    BlockInfo, Coin as WasmCoin, ContractAddress, ContractResult, Env, MessageInfo, MigrateInfo, QueryResult,
    Reply, Response, TransactionInfo,
};
use crate::wasm::vm::{Call, Invocation};
use crate::wasm::{dispatch, gas};
use crate::{auth, bank};

const MAX_PAYLOAD_BYTES: usize = 128 * 1_024;
const MAX_QUERY_DEPTH: u32 = 10;
const MAX_CALL_DEPTH: u32 = 100;
/// Maximum SDK gas of a client's query.
pub const QUERY_GAS: u64 = 3_000_000;

/// The remaining gas of this context, in CosmWasm gas.
pub(super) fn machine_gas(ctx: &Ctx) -> Result<u64> {
    if ctx.gas.is_out_of_gas() {
        return Ok(0);
    }
    if !ctx.gas.is_limited() {
        return Ok(u64::MAX);
    }
    let left = ctx.gas.limit().saturating_sub(ctx.gas.consumed_to_limit());
    Ok(left.wrapping_mul(gas::MULTIPLIER))
}

pub(super) fn pay_machine(ctx: &Ctx, used: u64) -> Result<()> {
    ctx.gas.consume(used / gas::MULTIPLIER, "wasm contract")?;
    if ctx.gas.is_out_of_gas() {
        return Err(Error::OutOfGas("Wasm engine function execution"));
    }
    Ok(())
}

fn encode<T: serde::Serialize>(value: &T) -> Result<Vec<u8>> {
    gojson::to_vec(value).map_err(Error::panic)
}

fn env(ctx: &Ctx, contract: &[u8]) -> Result<Vec<u8>> {
    let transaction = ctx
        .tx
        .as_ref()
        .and_then(|tx| Some(TransactionInfo { index: tx.counter?, hash: Binary::from(tx.hash.as_slice()) }));
    encode(&Env {
        block: BlockInfo {
            height: ctx.block.height,
            time: ctx.block.time.0.to_string(),
            chain_id: ctx.app.chain_id.clone(),
        },
        transaction,
        contract: ContractAddress { address: ctx.text(contract) },
    })
}

pub(super) fn info(ctx: &Ctx, sender: &[u8], funds: &[Coin]) -> Result<Vec<u8>> {
    let funds = funds
        .iter()
        .map(|coin| WasmCoin { denom: coin.denom.clone(), amount: coin.amount.to_string() })
        .collect();
    encode(&MessageInfo { sender: ctx.text(sender), funds })
}

/// Calls a contract, charges its gas, and decodes the result.
fn call<T: serde::de::DeserializeOwned>(
    ctx: &Ctx,
    checksum: &[u8],
    contract: &[u8],
    entry: &Call<'_>,
) -> Result<T> {
    ctx.recorded(|| Action::call(ctx, contract, entry), || call_unrecorded(ctx, checksum, contract, entry))
}

fn call_unrecorded<T: serde::de::DeserializeOwned>(
    ctx: &Ctx,
    checksum: &[u8],
    contract: &[u8],
    entry: &Call<'_>,
) -> Result<T> {
    let env = env(ctx, contract)?;
    let limit = machine_gas(ctx)?;
    let invocation = Invocation { checksum, contract, env: &env, entry, gas_limit: limit };
    let (mut used, answer) = ctx.app.vm.call(ctx, &invocation);
    let answer = answer.map_err(|error| error.0).and_then(|bytes| {
        ctx.amend(|action| action.answer(&bytes));
        let cost = gas::DESERIALIZE_PER_BYTE.saturating_mul(length(&bytes));
        if limit < cost.saturating_add(used) {
            return Err(format!(
                "insufficient gas left to deserialize contract execution result ({} bytes)",
                bytes.len()
            ));
        }
        used = used.saturating_add(cost);
        serde_json::from_slice(&bytes).map_err(|error| error.to_string())
    });
    pay_machine(ctx, used)?;
    answer.map_err(|text| kind::VM.wrap(text))
}

fn call_for_response(
    ctx: &Ctx,
    checksum: &[u8],
    contract: &[u8],
    entry: &Call<'_>,
    failed: mars_codec::error::Kind,
) -> Result<Response> {
    let result: ContractResult = call(ctx, checksum, contract, entry)?;
    if !result.error.is_empty() {
        return Err(failed.wrap(result.error).show_to_contracts());
    }
    let response = result.ok.ok_or_else(|| kind::VM.wrap("internal wasmvm error"))?;
    for (index, message) in response.messages.iter().enumerate() {
        let size = message.payload.as_ref().map_or(0, |payload| payload.len());
        if size > MAX_PAYLOAD_BYTES {
            return Err(kind::VM.wrap(format!(
                "reply contains submessage at index {index} with payload larger than {MAX_PAYLOAD_BYTES} bytes: {size} bytes"
            )));
        }
    }
    Ok(response)
}

fn load(ctx: &Ctx, checksum: &[u8], code_id: u64, descriptor: &'static str) -> Result<()> {
    let pinned = is_pinned(ctx, code_id)?;
    let discounted = pinned
        || ctx
            .tx
            .as_ref()
            .is_some_and(|tx| checksum.try_into().is_ok_and(|checksum| tx.loaded.load(checksum)));
    ctx.gas.consume(gas::setup(discounted), descriptor)
}

fn instance(ctx: &Ctx, contract: &[u8]) -> Result<(ContractInfo, CodeInfo)> {
    let info = contract_info(ctx, contract)?.ok_or_else(|| no_such_contract(&ctx.text(contract)))?;
    let code = code_info(ctx, info.code_id)?.ok_or_else(|| no_such_code(info.code_id))?;
    Ok((info, code))
}

/// Processes a contract's response: charges for and emits its events, then executes its messages. Returns the
/// data, which a reply may have replaced.
fn handle_response(
    ctx: &Ctx,
    contract: &[u8],
    ibc_port: &str,
    response: Response,
) -> Result<Option<Vec<u8>>> {
    ctx.gas
        .consume(gas::events(&response.attributes, &response.events), "Custom contract event attributes")?;
    if !response.attributes.is_empty() {
        ctx.emit(dispatch::contract_event(ctx, contract, "wasm".to_owned(), &response.attributes)?);
    }
    let custom: Result<Vec<Event>> = response
        .events
        .iter()
        .map(|event| {
            let name = event.kind.trim();
            if name.len() <= 2 {
                return Err(kind::INVALID_EVENT.wrap(format!("Event type too short: '{name}'")));
            }
            dispatch::contract_event(ctx, contract, format!("wasm-{name}"), &event.attributes)
        })
        .collect();
    for event in custom? {
        ctx.emit(event);
    }
    let depth = ctx.call_depth.saturating_add(1);
    if depth > MAX_CALL_DEPTH {
        return Err(kind::EXCEED_MAX_CALL_DEPTH.plain());
    }
    let ctx = Ctx { call_depth: depth, ..ctx.clone() };
    let data = response.data.map(Vec::from);
    Ok(dispatch::sub_messages(&ctx, contract, ibc_port, response.messages)?.or(data))
}

/// Transfers the funds of a call. Unlike `MsgSend`, it emits no `message` event.
fn transfer(ctx: &Ctx, from: &[u8], to: &[u8], coins: &[Coin]) -> Result<()> {
    if coins.is_empty() {
        return Ok(());
    }
    let inner = ctx.with_events(Events::default());
    bank::require_send_enabled(&inner, coins.iter().map(|coin| coin.denom.as_str()))?;
    bank::require_receiver(&inner, to, &ctx.text(to))?;
    bank::send(&inner, from, to, coins)?;
    ctx.events.emit_all(inner.events.take().into_iter().filter(|event| event.kind != "message"));
    Ok(())
}

/// How the address of a new contract is derived.
#[derive(Debug, Clone, Copy)]
pub enum Salt<'a> {
    /// From the number of contracts on the chain.
    Counted,
    /// From a salt, and also from the instantiation message if `fixed_msg` is set.
    Chosen { salt: &'a [u8], fixed_msg: bool },
}

/// The parameters of an instantiation.
#[derive(Debug, Clone, Copy)]
pub struct NewContract<'a> {
    pub code_id: u64,
    pub sender: &'a str,
    /// Empty for none.
    pub admin: &'a str,
    pub label: &'a str,
    pub msg: &'a [u8],
    pub funds: &'a [mars_codec::proto::cosmos::base::v1beta1::Coin],
    pub salt: Salt<'a>,
}

/// Gives a new contract its account. Anyone can create a vesting account at a predictable address, so such
/// an account is replaced, and the coins that it was created with are burned.
fn claim_account(ctx: &Ctx, contract: &[u8]) -> Result<()> {
    let Some(existing) = auth::get(ctx, contract)? else {
        return auth::new_account(ctx, contract).map(drop);
    };
    if existing.sequence() != 0 || existing.pub_key()?.is_some() {
        return Err(kind::ACCOUNT_EXISTS.wrap("address is claimed by external account"));
    }
    let Some(vesting) = existing.vesting() else { return Ok(()) };
    auth::new_account(ctx, contract)?;

    let free = ctx.with_gas(GasMeter::infinite());
    let mut coins = bank::validated(&vesting.original_vesting)?;
    for coin in &mut coins {
        coin.amount = coin.amount.min(bank::balance(&free, contract, &coin.denom)?);
    }
    coins.retain(|coin| !coin.amount.is_zero());
    bank::send_to_module(&free, contract, "wasm", &coins)?;
    bank::burn(&free, "wasm", &coins)
}

/// Instantiates a contract. Returns its address and the data of its response.
pub fn instantiate(ctx: &Ctx, new: NewContract<'_>) -> Result<(Vec<u8>, Vec<u8>)> {
    let NewContract { code_id, msg, .. } = new;
    let creator = validate_address(ctx, new.sender, "sender")?;
    let funds = validate_funds(new.funds)?;
    let code = code_info(ctx, code_id)?.ok_or_else(|| no_such_code(code_id))?;
    load(ctx, &code.code_hash, code_id, "Loading CosmWasm module: instantiate")?;
    let policy = instantiation_policy(ctx, new.sender);
    if policy == Policy::Sender && !allows(code.instantiate_config.as_ref(), new.sender)? {
        return Err(sdk::UNAUTHORIZED.wrap("can not instantiate"));
    }
    let contract = match new.salt {
        Salt::Counted => classic(code_id, next_id(ctx, LAST_CONTRACT_ID)?),
        Salt::Chosen { salt, fixed_msg } => {
            predictable(&code.code_hash, &creator, salt, if fixed_msg { msg } else { &[] })
        }
    };
    if has_contract(ctx, &contract)? {
        return Err(kind::DUPLICATE.wrap(
            "contract address already exists, try a different combination of creator, checksum and salt",
        ));
    }
    claim_account(ctx, &contract)?;
    transfer(ctx, &creator, &contract, &funds)?;

    let info = info(ctx, &creator, &funds)?;
    let entry = Call::Instantiate { info: &info, msg };
    let response = call_for_response(ctx, &code.code_hash, &contract, &entry, kind::INSTANTIATE_FAILED)?;

    let created = AbsoluteTxPosition { block_height: ctx.block.height, tx_index: ctx.block.gas.consumed() };
    let report =
        ctx.app.vm.checked(ctx, |vm| vm.analyze(&code.code_hash)).map_err(|error| kind::VM.wrap(error))?;
    let ibc_port_id =
        if report.has_ibc_entry_points { format!("wasm.{}", ctx.text(&contract)) } else { String::new() };
    let entry = ContractCodeHistoryEntry {
        operation: INIT,
        code_id,
        updated: Some(created.clone()),
        msg: msg.to_vec(),
    };
    let contract_info = ContractInfo {
        code_id,
        creator: ctx.text(&creator),
        admin: new.admin.to_owned(),
        label: new.label.to_owned(),
        created: Some(created),
        ibc_port_id: ibc_port_id.clone(),
        extension: None,
        ibc2_port_id: ibc2_port(ctx, &contract),
    };
    index_by_code(ctx, &contract, &entry)?;
    let position = position_bytes(entry.updated.as_ref());
    kv(ctx).set(&[by_creator_prefix(&creator), position, contract.clone()].concat(), &[])?;
    append_history(ctx, &contract, &entry)?;
    put_contract(ctx, &contract, &contract_info)?;
    ctx.emit(
        Event::new("instantiate")
            .with("_contract_address", ctx.text(&contract))
            .with("code_id", code_id.to_string()),
    );
    let ctx = &Ctx { may_make_any: policy == Policy::Authority, ..ctx.clone() };
    let data =
        handle_response(ctx, &contract, &ibc_port_id, response).map_err(|error| error.wrap("dispatch"))?;
    Ok((contract, data.unwrap_or_default()))
}

fn ibc2_port(ctx: &Ctx, contract: &[u8]) -> String {
    let text = ctx.text(contract);
    format!("wasm2{}", text.strip_prefix(&ctx.app.prefix).unwrap_or(&text))
}

/// Executes a contract. Returns the data of its response.
pub fn execute(
    ctx: &Ctx,
    contract: &str,
    sender: &str,
    msg: &[u8],
    funds: &[mars_codec::proto::cosmos::base::v1beta1::Coin],
) -> Result<Vec<u8>> {
    let caller = validate_address(ctx, sender, "sender")?;
    let contract = validate_address(ctx, contract, "contract")?;
    let funds = validate_funds(funds)?;
    let (contract_info, code) = instance(ctx, &contract)?;
    load(ctx, &code.code_hash, contract_info.code_id, "Loading CosmWasm module: execute")?;
    transfer(ctx, &caller, &contract, &funds)?;
    let info = info(ctx, &caller, &funds)?;
    let entry = Call::Execute { info: &info, msg };
    let response = call_for_response(ctx, &code.code_hash, &contract, &entry, kind::EXECUTE_FAILED)?;
    ctx.emit(Event::new("execute").with("_contract_address", ctx.text(&contract)));
    Ok(handle_response(ctx, &contract, &contract_info.ibc_port_id, response)?.unwrap_or_default())
}

/// Migrates a contract to another code. Returns the data of its response.
pub fn migrate(ctx: &Ctx, contract: &str, sender: &str, code_id: u64, msg: &[u8]) -> Result<Vec<u8>> {
    let caller = validate_address(ctx, sender, "sender")?;
    let contract = validate_address(ctx, contract, "contract")?;
    let mut info =
        contract_info(ctx, &contract)?.ok_or_else(|| sdk::INVALID_REQUEST.wrap("unknown contract"))?;
    require_admin(ctx, &info, sender, "can not migrate")?;
    let code = code_info(ctx, code_id)?.ok_or_else(|| sdk::INVALID_REQUEST.wrap("unknown code"))?;
    if policy(ctx, sender) == Policy::Sender && !allows(code.instantiate_config.as_ref(), sender)? {
        return Err(sdk::UNAUTHORIZED.wrap("to use new code"));
    }
    let analyze = |checksum: &[u8]| {
        ctx.app.vm.checked(ctx, |vm| vm.analyze(checksum)).map_err(|error| kind::VM.wrap(error))
    };
    let report = analyze(&code.code_hash)?;
    if report.has_ibc_entry_points {
        if info.ibc_port_id.is_empty() {
            info.ibc_port_id = format!("wasm.{}", ctx.text(&contract));
        }
    } else if !info.ibc_port_id.is_empty() {
        return Err(kind::MIGRATION_FAILED.wrap("requires ibc callbacks"));
    }
    info.ibc2_port_id = ibc2_port(ctx, &contract);
    let old = code_info(ctx, info.code_id)?.ok_or_else(|| no_such_code(info.code_id))?;
    let old_version = analyze(&old.code_hash)?.contract_migrate_version;
    let same_version =
        report.contract_migrate_version.is_some() && report.contract_migrate_version == old_version;
    let response = if same_version {
        None
    } else {
        load(ctx, &code.code_hash, code_id, "Loading CosmWasm module: migrate")?;
        let migrate_info =
            encode(&MigrateInfo { sender: ctx.text(&caller), old_migrate_version: old_version })?;
        let entry = Call::Migrate { msg, info: &migrate_info };
        Some(call_for_response(ctx, &code.code_hash, &contract, &entry, kind::MIGRATION_FAILED)?)
    };
    change_code(ctx, &contract, &mut info, code_id, msg)?;
    ctx.emit(
        Event::new("migrate")
            .with("code_id", code_id.to_string())
            .with("_contract_address", ctx.text(&contract)),
    );
    let Some(response) = response else { return Ok(Vec::new()) };
    let ctx = &Ctx { may_make_any: false, ..ctx.clone() };
    let data = handle_response(ctx, &contract, &info.ibc_port_id, response);
    Ok(data.map_err(|error| error.wrap("dispatch"))?.unwrap_or_default())
}

/// Calls the `sudo` entry point of a contract. Returns the data of its response.
pub fn sudo(ctx: &Ctx, contract: &str, msg: &[u8]) -> Result<Vec<u8>> {
    let contract = validate_address(ctx, contract, "contract")?;
    let (info, code) = instance(ctx, &contract)?;
    load(ctx, &code.code_hash, info.code_id, "Loading CosmWasm module: sudo")?;
    let response =
        call_for_response(ctx, &code.code_hash, &contract, &Call::Sudo { msg }, kind::EXECUTE_FAILED)?;
    ctx.emit(Event::new("sudo").with("_contract_address", ctx.text(&contract)));
    let data = handle_response(ctx, &contract, &info.ibc_port_id, response);
    Ok(data.map_err(|error| error.wrap("dispatch"))?.unwrap_or_default())
}

/// Calls the `reply` entry point of a contract. Returns the data of its response.
pub(in crate::wasm) fn reply(ctx: &Ctx, contract: &[u8], reply: &Reply) -> Result<Option<Vec<u8>>> {
    ctx.recorded(|| Action::reply(reply), || reply_unrecorded(ctx, contract, reply))
}

fn reply_unrecorded(ctx: &Ctx, contract: &[u8], reply: &Reply) -> Result<Option<Vec<u8>>> {
    let (info, code) = instance(ctx, contract)?;
    ctx.gas.consume(gas::reply(reply), "Loading CosmWasm module: reply")?;
    let encoded = encode(reply)?;
    let entry = Call::Reply { reply: &encoded };
    let response = call_for_response(ctx, &code.code_hash, contract, &entry, kind::EXECUTE_FAILED)?;
    ctx.emit(Event::new("reply").with("_contract_address", ctx.text(contract)));
    handle_response(ctx, contract, &info.ibc_port_id, response).map_err(|error| error.wrap("dispatch"))
}

/// Queries a contract.
///
/// # Errors
/// Errors of the contract and of the call.
pub fn query_smart(ctx: &Ctx, contract: &[u8], msg: &[u8]) -> Result<Vec<u8>> {
    let depth = ctx.query_depth.saturating_add(1);
    if depth > MAX_QUERY_DEPTH {
        return Err(kind::EXCEED_MAX_QUERY_STACK_SIZE.plain());
    }
    let ctx = &Ctx { query_depth: depth, ..ctx.clone() };
    let (info, code) = instance(ctx, contract)?;
    load(ctx, &code.code_hash, info.code_id, "Loading CosmWasm module: query")?;
    let result: QueryResult = call(ctx, &code.code_hash, contract, &Call::Query { msg })?;
    if !result.error.is_empty() {
        return Err(kind::QUERY_FAILED.wrap(result.error).show_to_contracts());
    }
    Ok(result.ok.unwrap_or_default().into())
}

/// Queries a contract for a client, with at most [`QUERY_GAS`].
///
/// # Errors
/// Those of [`query_smart`], and exceeding the gas limit.
pub fn query_smart_limited(ctx: &Ctx, contract: &[u8], msg: &[u8]) -> Result<Vec<u8>> {
    let ctx = ctx.with_gas(GasMeter::limited(ctx.gas.remaining().min(QUERY_GAS)));
    query_smart(&ctx, contract, msg).map_err(|error| match error {
        Error::OutOfGas(descriptor) => sdk::OUT_OF_GAS.wrap(format!(
            "out of gas in location: {descriptor}; gasWanted: {}, gasUsed: {}",
            ctx.gas.limit(),
            ctx.gas.consumed()
        )),
        other => other,
    })
}
