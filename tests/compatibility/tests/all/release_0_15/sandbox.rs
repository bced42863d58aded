//! `mars-sandbox` as released in 0.15.0.

use std::fmt::Debug;

use cosmwasm_std::{Addr, Coin, Decimal, Empty, Storage};
use cw_multi_test::{App, AppResponse, BankKeeper, Contract, MockApiBech32};
use mars_sandbox::{Sandbox, decimal, refused};
use mars_types::{Asset, Refusal, RefusalCode};
use serde::Serialize;
use serde::de::DeserializeOwned;

reads! {
    Sandbox { app: App<BankKeeper, MockApiBech32> }
}

calls! {
    Sandbox::new(u64) -> Sandbox;
    Sandbox::account(&Sandbox, &str) -> Addr;
    Sandbox::now(&Sandbox) -> u64;
    Sandbox::set_time(&mut Sandbox, u64);
    Sandbox::advance(&mut Sandbox, u64);
    [I1: Serialize] Sandbox::install(&mut Sandbox, &Addr, Box<dyn Contract<Empty>>, &I1)
        -> Result<Addr, Refusal>;
    Sandbox::store_token_code(&mut Sandbox) -> u64;
    Sandbox::token(&mut Sandbox, &Addr, &str) -> Addr;
    Sandbox::mint(&mut Sandbox, &Addr, &Asset, &Addr, u128);
    Sandbox::balance(&Sandbox, &Addr, &Asset) -> u128;
    [I1: Serialize] Sandbox::execute(&mut Sandbox, &Addr, &Addr, &I1, &[Coin])
        -> Result<AppResponse, Refusal>;
    [I1: Serialize] Sandbox::send(&mut Sandbox, &Addr, &Addr, &Addr, u128, &I1)
        -> Result<AppResponse, Refusal>;
    [T: DeserializeOwned, I1: Serialize] Sandbox::query(&Sandbox, &Addr, &I1) -> T;
    [I1: Serialize] Sandbox::migrate(&mut Sandbox, &Addr, &Addr, u64, &I1) -> Result<AppResponse, Refusal>;
    [I1: FnOnce(&mut dyn Storage)] Sandbox::store(&mut Sandbox, &Addr, I1);
    [T: Debug, I1: ToString, I2: ToString] refused(Result<T, Refusal>, RefusalCode, I1, I2);
    decimal(&str) -> Decimal;
}
