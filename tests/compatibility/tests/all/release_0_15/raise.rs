//! `mars-raise` as released in 0.15.0.

use std::error::Error;
use std::fmt::Debug;

use cosmwasm_schema::schemars::JsonSchema;
use cosmwasm_std::{Addr, Coin, Decimal, Deps, DepsMut, Env, Event, Response, StdResult, Storage, Uint128};
use cw_storage_plus::Item;
use mars_control::ControlError;
use mars_math::MathError;
use mars_raise::{
    ContractError, DEPOSITS, Deposit, Due, Payment, Portion, RAISE, Raise, Rules, WINDOW, Window, account,
    accounts, cancel, deposit, deposits, due, fund, held, non_circulating, release, reschedule, settle,
    start,
};
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::NonCirculatingResponse;
use mars_types::raise::{DepositResponse, DepositsResponse, Status};
use mars_types::{Asset, Refusal};
use serde::Serialize;
use serde::de::DeserializeOwned;

constants! {
    DEPOSITS: PackedMap<&Addr, Deposit>;
    RAISE: PackedItem<Raise>;
    WINDOW: Item<Window>;
}

constructs! {
    Due<String> { part: String, amount: Uint128, bit: u8 }
    Deposit { amount: u128, weight: u128, paid: u8 }
    Raise { status: Status, funded: bool, deposits: u128, weights: u128 }
    Window { asset: Asset, start: u64, end: u64 }
}

reads! {
    Portion { paid_in: u128, refund: u128 }
    Rules { xms: Uint128, account_cap: Uint128, full_weight: u64 }
}

matches_variants! {
    Payment { Native(Vec<Coin>), Cw20(Addr, Uint128) }
    ContractError {
        WrongStatus { status: Status, expected: &'static str },
        Window { what: &'static str, now: u64, limit: String },
        Unfunded { missing: Uint128 },
        WrongFunding { amount: Uint128, expected: String },
        AccountCap { amount: Uint128, cap: Uint128 },
        NoDeposit { account: Addr },
        Claimed { what: String },
        RaiseShort { usdm: Uint128, minimum: Uint128 },
        Credit { credited: Decimal, best: Decimal },
        NotAll { accepted: Uint128, wanted: Uint128 },
        Emission { planned: String, total: Uint128 },
        Control(ControlError),
    }
}

implements! {
    [PartialEq + Error] ContractError;
    [Copy + Debug + Default + Serialize + DeserializeOwned] Deposit;
    [Copy + Debug + Serialize + DeserializeOwned] Raise;
    [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Window;
}

calls! {
    Portion::of(&Deposit, &Raise, Uint128) -> Result<Portion, MathError>;
    Portion::share(&Deposit, &Raise, Uint128) -> Result<u128, MathError>;
    Portion::share_by_weight(&Deposit, &Raise, Uint128) -> Result<u128, MathError>;
    [P: Copy + PartialEq + ToString] due(&Deposit, Vec<Due<P>>, Option<P>) -> Result<Vec<Due<P>>,
        ContractError>;
    [P: ToString] settle(&mut dyn Storage, &Addr, &Deposit, &[Due<P>]) -> Result<Vec<Event>, ContractError>;
    ContractError::refusal(&ContractError) -> Refusal;
    Raise::assert_open(&Raise, &'static str) -> Result<(), ContractError>;
    cancel(DepsMut, &Env, &Addr) -> Result<Response, ContractError>;
    reschedule(DepsMut, &Env, &Addr, u64) -> Result<Response, ContractError>;
    start(&mut dyn Storage, &Env, &Window, bool) -> Result<(), ContractError>;
    account(Deps, &str, &[&str]) -> Result<DepositResponse, ContractError>;
    accounts(Deps, Option<String>, Option<u32>, &[&str]) -> Result<DepositsResponse, ContractError>;
    deposits(Deps, Option<String>, Option<u32>) -> Result<(Vec<Deposit>, bool), ContractError>;
    non_circulating(Deps) -> Result<NonCirculatingResponse, ContractError>;
    fund(&mut dyn Storage, Addr, Uint128, Uint128) -> Result<Response, ContractError>;
    held(&dyn Storage) -> StdResult<Uint128>;
    release(&mut dyn Storage, Uint128) -> Result<(), ContractError>;
}
