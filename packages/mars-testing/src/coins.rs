//! USDM and XMS as bank coins.

use cosmwasm_std::{Addr, Api, BankMsg, Coin, Uint128, WasmMsg, coins, to_json_binary};
use cw_multi_test::{AppResponse, BankSudo};
use mars_types::token::{CoinsResponse, ExecuteMsg, MigrateMsg, QueryMsg, XMS_SUPPLY};
use mars_types::{Asset, Refusal};

use crate::actions::message;
use crate::actors::Actor::Owner;
use crate::actors::Who;
use crate::deploy::Mars;

/// USDM in the genesis of a chain, in uusdm.
const USDM_COINS: u128 = 1_000_000_000_000_000_000;

impl Mars {
    /// Creates `uusdm` and `uxms` as a genesis would, and opens both.
    pub fn open_coins(&mut self) {
        for (token, coin) in [
            (self.usdm.clone(), Coin::new(USDM_COINS, "uusdm")),
            (self.xms.clone(), Coin::new(XMS_SUPPLY, "uxms")),
        ] {
            self.name_coin(&token, &coin.denom).unwrap();
            self.create_coins(Owner, coin.clone());
            let open = ExecuteMsg::OpenCoins { max_locked: Uint128::zero() };
            self.transact(Owner, vec![message(&token, &open, vec![coin])]).unwrap();
        }
    }

    /// Sets a token's bank denom through a migration.
    pub fn name_coin(&mut self, token: &Addr, denom: &str) -> Result<AppResponse, Refusal> {
        let contract = self.app.contract_data(token).unwrap();
        let msg = to_json_binary(&MigrateMsg { coin: Some(denom.into()) }).unwrap();
        let migrate = WasmMsg::Migrate { contract_addr: token.into(), new_code_id: contract.code_id, msg };
        self.transact(contract.admin.expect("an admin"), vec![migrate.into()])
    }

    /// The bank mints coins.
    pub fn create_coins(&mut self, to: impl Who, coin: Coin) {
        self.app.sudo(BankSudo::Mint { to_address: to.address().into(), amount: vec![coin] }.into()).unwrap();
    }

    /// The bank burns coins, as it does in a slash.
    pub fn destroy_coins(&mut self, of: impl Who, amount: u128, denom: &str) {
        self.transact(of, vec![BankMsg::Burn { amount: coins(amount, denom) }.into()]).unwrap();
    }

    /// Converts tokens to coins for `recipient`.
    pub fn pay_coins(
        &mut self,
        who: impl Who,
        recipient: impl Who,
        token: &Addr,
        amount: u128,
    ) -> Result<AppResponse, Refusal> {
        let msg =
            ExecuteMsg::ToCoins { amount: Some(amount.into()), recipient: Some(recipient.address().into()) };
        self.transact(who, vec![message(token, &msg, vec![])])
    }

    pub fn coins(&self, token: &Addr) -> CoinsResponse {
        self.app.wrap().query_wasm_smart(token, &QueryMsg::Coins {}).unwrap()
    }

    pub fn coins_of(&self, who: impl Who, denom: &str) -> u128 {
        self.balance_of(who, &Asset::Native(denom.into()))
    }

    /// A 20-byte user address. Actor addresses have 32 bytes.
    pub fn key_address(&self, seed: u8) -> Addr {
        self.app.api().addr_humanize(&[seed; 20].into()).unwrap()
    }

    /// Asserts that every coin is backed by a token.
    #[track_caller]
    pub fn assert_coins(&self) {
        for coins in [&self.usdm, &self.xms].map(|token| self.coins(token)) {
            assert!(!coins.open || coins.outside <= coins.locked, "{coins:?}");
        }
    }
}
