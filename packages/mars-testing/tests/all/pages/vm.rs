//! Runs a query of a contract of `prebuilt/` on the harness's state, and counts gas like wasmd.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::rc::Rc;
use std::sync::LazyLock;

use cosmwasm_std::testing::mock_env;
use cosmwasm_std::{Addr, Querier as _, QueryRequest, WasmQuery, from_json, to_json_vec};
use cosmwasm_std_vm::{Binary, ContractResult, Order, Record, SystemResult};
use cosmwasm_vm::testing::MockApi;
use cosmwasm_vm::{Backend, BackendResult, GasInfo, Instance, InstanceOptions, Querier, Size, Storage};
use mars_testing::{Contract, Mars, OnBench};

/// Gas of the virtual machine per unit of the chain's gas.
const MULTIPLIER: u64 = 140_000;
/// Loading a contract that is not pinned, with its contract and code records.
const INSTANCE_GAS: u64 = 64_000;
/// wasmd prefixes each key with a byte and the contract's address.
const KEY_PREFIX: usize = 33;

static PREBUILT: LazyLock<PathBuf> = LazyLock::new(|| {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("prebuilt");
    std::fs::create_dir_all(&folder).unwrap();
    let archive = format!("{}/prebuilt/contracts.tar.xz", super::ROOT);
    assert!(Command::new("tar").args(["-xJf", &archive]).current_dir(&folder).status().unwrap().success());
    folder
});

/// Compiles the contract, and returns a function from a query to its response and gas.
pub fn load(
    mars: &Rc<Mars>,
    contract: Contract,
) -> impl FnMut(&[u8]) -> (ContractResult<Binary>, u64) + use<> {
    let wasm = std::fs::read(PREBUILT.join(contract.info().wasm)).unwrap();
    let mut env = mock_env();
    (env.block, env.contract.address) = (mars.app.block_info(), contract.address(mars).clone());
    let storage = State { mars: mars.clone(), contract: env.contract.address.clone(), iterators: vec![] };
    let backend =
        Backend { api: MockApi::default().with_prefix("mars"), storage, querier: Chain(mars.clone()) };
    let gas_limit = 1_000_000_000 * MULTIPLIER;
    let mut instance =
        Instance::from_code(&wasm, backend, InstanceOptions { gas_limit }, Some(Size::mebi(32))).unwrap();
    move |msg: &[u8]| {
        let before = instance.get_gas_left();
        let response = cosmwasm_vm::call_query_raw(&mut instance, &to_json_vec(&env).unwrap(), msg).unwrap();
        let gas = INSTANCE_GAS + (before - instance.get_gas_left()) / MULTIPLIER;
        (serde_json::from_slice(&response).unwrap(), gas)
    }
}

fn charge<T>(result: T, flat: u64, bytes: usize) -> BackendResult<T> {
    (Ok(result), GasInfo::with_externally_used((flat + 3 * u64::try_from(bytes).unwrap()) * MULTIPLIER))
}

struct State {
    mars: Rc<Mars>,
    contract: Addr,
    iterators: Vec<std::vec::IntoIter<Record>>,
}

impl Storage for State {
    fn get(&self, key: &[u8]) -> BackendResult<Option<Vec<u8>>> {
        let value = self.mars.app.contract_storage(&self.contract).get(key);
        let bytes = KEY_PREFIX + key.len() + value.as_ref().map_or(0, Vec::len);
        charge(value, 1_000, bytes)
    }

    fn scan(&mut self, start: Option<&[u8]>, end: Option<&[u8]>, order: Order) -> BackendResult<u32> {
        let order = i32::from(order).try_into().unwrap();
        let records: Vec<_> =
            self.mars.app.contract_storage(&self.contract).range(start, end, order).collect();
        self.iterators.push(records.into_iter());
        charge(self.iterators.len().try_into().unwrap(), 30, 0)
    }

    fn next(&mut self, iterator: u32) -> BackendResult<Option<Record>> {
        let record = self.iterators[usize::try_from(iterator).unwrap() - 1].next();
        let bytes = record.as_ref().map_or(0, |(key, value)| KEY_PREFIX + key.len() + value.len());
        charge(record, 30, bytes)
    }

    fn set(&mut self, _: &[u8], _: &[u8]) -> BackendResult<()> {
        unreachable!("queries do not write")
    }

    fn remove(&mut self, _: &[u8]) -> BackendResult<()> {
        unreachable!("queries do not write")
    }
}

struct Chain(Rc<Mars>);

impl Querier for Chain {
    fn query_raw(&self, request: &[u8], _: u64) -> BackendResult<SystemResult<ContractResult<Binary>>> {
        let mars = &self.0;
        let parsed: QueryRequest = from_json(request).unwrap();
        if let QueryRequest::Wasm(WasmQuery::Smart { contract_addr, msg }) = parsed {
            let is_target = |it: &Contract| *it != Contract::Lp && it.address(mars).as_str() == contract_addr;
            let (response, gas) = load(mars, Contract::ALL.into_iter().find(is_target).unwrap())(&msg);
            return charge(SystemResult::Ok(response), gas, 0);
        }
        let response = mars.app.raw_query(request).unwrap().unwrap().to_vec();
        let bytes = request.len() + response.len();
        charge(SystemResult::Ok(ContractResult::Ok(response.into())), 1_000, bytes)
    }
}
