//! The names of release 0.1.0, for tests that still use them.
#![allow(non_snake_case, non_upper_case_globals, reason = "these were variants of an enum")]

use cosmwasm_std::{CosmosMsg, Uint128};
use mars_types::Bps;
use mars_types::swap::PoolResponse;

use crate::{Contract, Manual, Mars, Quirk, Token};

#[doc(hidden)]
impl Mars {
    pub fn freeze(&self) -> String {
        self.export_state()
    }

    pub fn thaw(frozen: &str) -> Self {
        Self::import_state(frozen)
    }

    pub fn pretend_version(&mut self, contract: Contract, name: &str, version: &str) {
        self.set_stored_version(contract, name, version);
    }

    #[track_caller]
    pub fn assert_migrates_only_up(&mut self, contract: Contract) {
        self.assert_migrates_only_forward(contract);
    }

    pub fn worth(&self, pool: &PoolResponse) -> u128 {
        self.pool_value(pool)
    }
}

#[doc(hidden)]
impl Token {
    pub fn first_price(self) -> &'static str {
        self.initial_price()
    }
}

#[doc(hidden)]
impl Manual {
    pub fn written() -> Self {
        Self::generate()
    }
}

#[doc(hidden)]
impl Quirk {
    pub const ANSWERS: [(Self, bool); 5] = Self::WRONG_ANSWERS;

    pub const Sticks: Self = Self::RefusesTransfers;
    pub const Idles: Self = Self::TransfersNothing;
    pub const IsMute: Self = Self::FailsQueries;
    pub const Babbles: Self = Self::AnswersNonsense;

    pub const fn Taxes(fee: Bps) -> Self {
        Self::TakesFee(fee)
    }

    pub const fn Boasts(balance: Uint128) -> Self {
        Self::ReportsBalance(balance)
    }

    pub const fn HasDecimals(decimals: u8) -> Self {
        Self::ReportsDecimals(decimals)
    }

    pub const fn Calls(message: CosmosMsg) -> Self {
        Self::Reenters(message)
    }
}
