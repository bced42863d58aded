//! Test harness: the whole protocol, with accounts that are named by strings.

mod calls;
mod conditions;
mod markets;

use std::collections::BTreeMap;

use cosmwasm_std::{Addr, Coin};
use cw_multi_test::AppResponse;
use mars_testing::Actor::Minter;
use mars_testing::{message, Mars, Token, START};
use mars_types::fixed_income::{
    AccountResponse, ConfigResponse, Cw20HookMsg, DateResponse, ExecuteMsg, LoanResponse, QueryMsg,
};
use mars_types::{Asset, Refusal};
use serde::de::DeserializeOwned;

pub const ONE: u128 = 1_000_000;
pub const BTC: u128 = 100_000_000;
pub const DAY: u64 = 86_400;
/// Block time at the start of a test.
pub const NOW: u64 = 1_800_000_000;
/// Maturity of the default market.
pub const MATURITY: u64 = NOW + 90 * DAY;

pub struct World {
    pub mars: Mars,
    pub usdm: Asset,
    /// USDM given to each account by the harness, in uusdm.
    given: BTreeMap<String, u128>,
}

pub fn btc() -> Asset {
    Asset::Native("sats".into())
}

pub fn usdc() -> Asset {
    Asset::Native("uusdc".into())
}

impl World {
    /// Lists BTC, USDC and ETH as collateral, and mints a million USDM to hand out. No pools are open.
    pub fn new() -> Self {
        let mut mars = Mars::builder().guardian_for(NOW - START + 365 * DAY).build();
        mars.mint(Minter, Token::Usdc, 1_000_000 * ONE).unwrap();
        mars.advance_fresh(NOW - START);
        mars.accept_collateral();
        Self { usdm: Asset::Cw20(mars.usdm.clone()), mars, given: BTreeMap::new() }
    }

    pub fn account(&self, name: &str) -> Addr {
        self.mars.app.api().addr_make(name)
    }

    pub fn balance(&self, who: &str, asset: &Asset) -> u128 {
        self.mars.balance_of(self.account(who), asset)
    }

    /// Funds an account. The amount does not count toward its [`World::gain`].
    pub fn give(&mut self, who: &str, asset: &Asset, amount: u128) {
        if amount == 0 {
            return;
        }
        if *asset == self.usdm {
            *self.given.entry(who.into()).or_default() += amount;
        }
        self.mars.give_asset(Minter, self.account(who), asset, amount);
    }

    pub fn usdm_of(&self, who: &str) -> u128 {
        self.balance(who, &self.usdm)
    }

    /// An account's net profit or loss, in uusdm.
    pub fn gain(&self, who: &str) -> i128 {
        let given = self.given.get(who).copied().unwrap_or_default();
        i128::try_from(self.usdm_of(who)).unwrap() - i128::try_from(given).unwrap()
    }

    pub fn execute(&mut self, who: &str, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.execute_with(who, msg, &[])
    }

    pub fn execute_with(
        &mut self,
        who: &str,
        msg: &ExecuteMsg,
        funds: &[Coin],
    ) -> Result<AppResponse, Refusal> {
        self.mars.transact(self.account(who), vec![message(&self.mars.fixed_income, msg, funds.to_vec())])
    }

    /// Sends USDM. The sender is funded if necessary.
    pub fn send(&mut self, who: &str, usdm: u128, hook: &Cw20HookMsg) -> Result<AppResponse, Refusal> {
        let shortfall = usdm.saturating_sub(self.usdm_of(who));
        if shortfall > 0 {
            self.give(who, &self.usdm.clone(), shortfall);
        }
        let (token, contract) = (self.mars.usdm.clone(), self.mars.fixed_income.clone());
        self.mars.send_token(self.account(who), &token, &contract, usdm, hook)
    }

    pub fn query<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.mars.ask_fixed_income(msg)
    }

    pub fn date(&self, date: u64) -> DateResponse {
        self.mars.date(date)
    }

    pub fn config(&self) -> ConfigResponse {
        self.query(&QueryMsg::Config {})
    }

    pub fn holder(&self, who: &str, date: u64) -> AccountResponse {
        self.query(&QueryMsg::Account { date, address: self.account(who).into_string() })
    }

    pub fn loan(&self, who: &str, date: u64, asset: &Asset) -> LoanResponse {
        let (asset, borrower) = (asset.clone().into(), self.account(who).into_string());
        self.query(&QueryMsg::Loan { date, asset, borrower })
    }

    #[track_caller]
    pub fn assert_invariants(&self) {
        self.mars.assert_fixed_income();
    }
}
