//! A chain with tokens, for tests of a contract that do not need the whole protocol.
//!
//! The tokens are the real ones. What else a contract talks to is up to its tests.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "test helpers fail by panicking")]

#[doc(hidden)]
pub mod chain;
mod storage;

use std::fmt::Debug;

use cosmwasm_std::{
    Addr, Coin, CosmosMsg, Decimal, Empty, Storage, Timestamp, Uint128, WasmMsg, to_json_binary,
};
use cw_multi_test::{
    App, AppBuilder, AppResponse, BankKeeper, BankSudo, Contract, ContractWrapper, Executor, MockApiBech32,
};
use cw20::{BalanceResponse, Cw20ExecuteMsg, Cw20QueryMsg};
use mars_types::token::{InstantiateMsg, LpInstantiateMsg};
use mars_types::{Asset, Refusal, RefusalCode};
use serde::Serialize;
use serde::de::DeserializeOwned;

pub use crate::chain::Chain;
pub use crate::storage::SharedStorage;

const PREFIX: &str = "mars";

pub struct Sandbox {
    pub app: App<BankKeeper, MockApiBech32>,
}

impl Sandbox {
    /// Starts at this block time in seconds.
    pub fn new(now: u64) -> Self {
        let app = AppBuilder::new().with_api(MockApiBech32::new(PREFIX)).build(|_, _, _| {});
        let mut sandbox = Self { app };
        sandbox.set_time(now);
        sandbox
    }

    /// Every name has the same address on every chain.
    pub fn account(&self, name: &str) -> Addr {
        MockApiBech32::new(PREFIX).addr_make(name)
    }

    pub fn now(&self) -> u64 {
        self.app.block_info().time.seconds()
    }

    pub fn set_time(&mut self, now: u64) {
        self.app.update_block(|block| {
            block.time = Timestamp::from_seconds(now);
            block.height += 1;
        });
    }

    pub fn advance(&mut self, seconds: u64) {
        self.set_time(self.now() + seconds);
    }

    /// Instantiates a contract as `owner`, who can migrate it.
    pub fn install(
        &mut self,
        owner: &Addr,
        code: Box<dyn Contract<Empty>>,
        msg: &impl Serialize,
    ) -> Result<Addr, Refusal> {
        let code = self.app.store_code_with_creator(owner.clone(), code);
        let admin = Some(owner.to_string());
        self.app.instantiate_contract(code, owner.clone(), msg, &[], "test", admin).map_err(refusal)
    }

    /// Creates a token with 6 decimals that `minter` can mint.
    pub fn token(&mut self, minter: &Addr, symbol: &str) -> Addr {
        let minter_name = minter.to_string();
        let (name, symbol) = (format!("Test {symbol}"), symbol.to_string());
        let msg: InstantiateMsg = LpInstantiateMsg { name, symbol, minter: minter_name }.into();
        self.install(minter, token_code(), &msg).unwrap()
    }

    /// Mints cw20 tokens as their minter, or native coins.
    pub fn mint(&mut self, minter: &Addr, asset: &Asset, to: &Addr, amount: u128) {
        match asset {
            Asset::Cw20(token) => {
                let msg = Cw20ExecuteMsg::Mint { recipient: to.to_string(), amount: amount.into() };
                self.execute(minter, token, &msg, &[]).unwrap();
            }
            Asset::Native(denom) => {
                let amount = vec![Coin::new(amount, denom)];
                self.app.sudo(BankSudo::Mint { to_address: to.to_string(), amount }.into()).unwrap();
            }
        }
    }

    pub fn balance(&self, who: &Addr, asset: &Asset) -> u128 {
        match asset {
            Asset::Native(denom) => self.app.wrap().query_balance(who, denom).unwrap().amount.u128(),
            Asset::Cw20(token) => {
                let balance = Cw20QueryMsg::Balance { address: who.to_string() };
                self.query::<BalanceResponse>(token, &balance).balance.u128()
            }
        }
    }

    /// Executes a message. An error without a refusal fails the test.
    pub fn execute(
        &mut self,
        sender: &Addr,
        contract: &Addr,
        msg: &impl Serialize,
        funds: &[Coin],
    ) -> Result<AppResponse, Refusal> {
        let msg = to_json_binary(msg).unwrap();
        let message: CosmosMsg =
            WasmMsg::Execute { contract_addr: contract.to_string(), msg, funds: funds.to_vec() }.into();
        self.app.execute(sender.clone(), message).map_err(refusal)
    }

    /// Sends cw20 tokens to a contract with a message for it.
    pub fn send(
        &mut self,
        sender: &Addr,
        token: &Addr,
        contract: &Addr,
        amount: u128,
        hook: &impl Serialize,
    ) -> Result<AppResponse, Refusal> {
        let (contract, msg) = (contract.to_string(), to_json_binary(hook).unwrap());
        let send = Cw20ExecuteMsg::Send { contract, amount: Uint128::new(amount), msg };
        self.execute(sender, token, &send, &[])
    }

    pub fn query<T: DeserializeOwned>(&self, contract: &Addr, msg: &impl Serialize) -> T {
        self.app.wrap().query_wasm_smart(contract, msg).unwrap()
    }

    pub fn migrate(
        &mut self,
        admin: &Addr,
        contract: &Addr,
        code: u64,
        msg: &impl Serialize,
    ) -> Result<AppResponse, Refusal> {
        self.app.migrate_contract(admin.clone(), contract.clone(), msg, code).map_err(refusal)
    }

    /// Changes the storage of a contract directly.
    pub fn store(&mut self, contract: &Addr, change: impl FnOnce(&mut dyn Storage)) {
        change(&mut *self.app.contract_storage_mut(contract));
    }
}

fn token_code() -> Box<dyn Contract<Empty>> {
    use mars_cw20::contract;
    Box::new(ContractWrapper::new(contract::execute, contract::instantiate, contract::query))
}

fn refusal(error: impl Debug + std::fmt::Display) -> Refusal {
    let text = format!("{error:#}");
    Refusal::find(&text).unwrap_or_else(|| panic!("an error without a refusal: {text}"))
}

/// Asserts that a call was refused with this code, value and limit.
#[track_caller]
pub fn refused<T: Debug>(
    result: Result<T, Refusal>,
    code: RefusalCode,
    value: impl ToString,
    limit: impl ToString,
) {
    let refusal = result.expect_err("a refusal");
    assert_eq!(
        (refusal.code, refusal.value.as_str(), refusal.limit.as_str()),
        (code, value.to_string().as_str(), limit.to_string().as_str()),
        "{refusal}"
    );
}

/// A decimal from its text.
pub fn decimal(text: &str) -> Decimal {
    text.parse().unwrap()
}
