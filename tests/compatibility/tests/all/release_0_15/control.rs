//! `mars-control` as released in 0.15.0.

use std::error::Error;
use std::fmt::{Debug, Display};

use cosmwasm_std::{
    Addr, Api, Coin, Deps, DepsMut, Env, MessageInfo, OverflowError, Response, StdError, StdResult, Storage,
    Uint128,
};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;
use mars_control::{
    ControlError, PauseRole, Received, Sent, Stopper, accept, assert_control_ratio, assert_deadline,
    assert_min_out, assert_nonzero, assert_not_paused, assert_owner, assert_token, boosted_account,
    confirm_pause, guardian, initialize, load_switch, membership, nonpayable, nonzero, on_time, parse_hook,
    pause, pause_as, pause_role, pause_with_role, pauses, query, query_pauses, recipient, refuse_low_control,
    refuse_paused, sent, set_guardian, set_membership, stopper, subtract, switch, unpause, update_ownership,
    upgrade,
};
use mars_math::MathError;
use mars_types::pause::{GuardianPause, PausesResponse};
use mars_types::{Guardian, GuardianUnchecked, InvalidInput, ListError, PauseSwitch, Refusal};
use serde::de::DeserializeOwned;

constructs_variants! {
    PauseRole { Owner, Guardian }
}

reads! {
    Received<String> { sender: Addr, amount: Uint128, message: String }
}

matches_variants! {
    ControlError {
        Unauthorized { sender: String, role: &'static str },
        Paused { switch: String, until: String },
        AlreadyPaused { switch: String, until: String },
        PauseResting { now: u64, until: u64 },
        NotPaused { switch: String },
        NoTransfer { sender: String },
        NotNewer { from: String, to: String },
        WrongFunds { got: String, expected: &'static str },
        WrongToken { got: String, expected: String },
        UnknownHook { bytes: usize, known: &'static str },
        DeadlinePassed { now: u64, deadline: u64 },
        MinOut { out: Uint128, min: Uint128 },
        TooSmall { amount: Uint128 },
        Insufficient { what: &'static str, amount: Uint128, available: Uint128 },
        SameDelegate { delegate: String },
        ControlRatio { ratio: Option<Uint128> },
        NoAnswer { contract: String },
        Passed(Refusal),
        Invalid(InvalidInput),
        List(ListError),
        Math(MathError),
        Chain(StdError),
    }
}

implements! {
    [PartialEq + Error] ControlError;
    [Copy + Debug + Eq] PauseRole;
}

converts! {
    Refusal => ControlError;
    OverflowError => ControlError;
}

calls! {
    boosted_account(Deps, &Addr, &str, u16) -> Result<Addr, ControlError>;
    membership(&dyn Storage) -> StdResult<Option<Addr>>;
    set_membership(DepsMut, &Addr, Option<String>) -> Result<Response, ControlError>;
    ControlError::wrong_funds(&[Coin], &'static str) -> ControlError;
    assert_token(&Addr, &Addr) -> Result<(), ControlError>;
    [M: DeserializeOwned] parse_hook(&dyn Api, Cw20ReceiveMsg, &'static str)
        -> Result<Received<M>, ControlError>;
    assert_owner(&dyn Storage, &Addr) -> Result<(), ControlError>;
    guardian(&dyn Storage) -> Result<Option<Guardian>, ControlError>;
    initialize(DepsMut, &Env, &MessageInfo, (&str, &str), &str, Option<GuardianUnchecked>)
        -> Result<(), ControlError>;
    pause_role(&dyn Storage, &Env, &Addr) -> Result<PauseRole, ControlError>;
    set_guardian(DepsMut, &Env, &Addr, Option<GuardianUnchecked>) -> Result<Response, ControlError>;
    update_ownership(DepsMut, &Env, &Addr, Action) -> Result<Response, ControlError>;
    nonpayable(&MessageInfo) -> Result<(), ControlError>;
    assert_control_ratio(Uint128, bool, Option<Uint128>) -> Result<(), ControlError>;
    assert_not_paused(&dyn Storage, &Env, &str) -> Result<(), ControlError>;
    confirm_pause(&mut dyn Storage, &Env, &Addr, &str) -> Result<Response, ControlError>;
    load_switch(&dyn Storage, &str) -> Result<PauseSwitch, ControlError>;
    pause(&mut dyn Storage, &Env, &Addr, &str, GuardianPause) -> Result<Response, ControlError>;
    pause_with_role(&mut dyn Storage, &Env, &Addr, PauseRole, &str, GuardianPause)
        -> Result<Response, ControlError>;
    [S: Display, I1: IntoIterator<Item = S>] query_pauses(&dyn Storage, &Env, I1)
        -> Result<PausesResponse<S>, ControlError>;
    unpause(&mut dyn Storage, &Env, &Addr, &str) -> Result<Response, ControlError>;
    assert_deadline(&Env, u64) -> Result<(), ControlError>;
    assert_min_out(Uint128, Uint128) -> Result<(), ControlError>;
    assert_nonzero(Uint128) -> Result<(), ControlError>;
    recipient(&dyn Api, &Env, &Addr, Option<String>, &str) -> Result<Addr, ControlError>;
    subtract(u128, Uint128, &'static str) -> Result<u128, ControlError>;
}

mod tokens {
    use cosmwasm_std::{Addr, Coin, CosmosMsg, QuerierWrapper, StdResult, Uint128};
    use mars_control::ControlError;
    use mars_control::tokens::{
        allow, balance, burn, call, execute, held_invariant, increase_allowance, is_held, mint, pay, send,
        transfer, transfer_from,
    };
    use mars_types::{Asset, Invariant};
    use serde::Serialize;

    calls! {
        balance(QuerierWrapper, &Addr, &Asset) -> Result<Uint128, ControlError>;
        [I1: Into<String>] held_invariant(QuerierWrapper, &Addr, &Asset, I1, Uint128) -> Invariant;
        pay(&Asset, &Addr, Uint128) -> StdResult<CosmosMsg>;
        transfer(&Addr, &Addr, Uint128) -> StdResult<CosmosMsg>;
        [I1: Serialize] send(&Addr, &Addr, Uint128, &I1) -> StdResult<CosmosMsg>;
        transfer_from(&Addr, &Addr, &Addr, Uint128) -> StdResult<CosmosMsg>;
        increase_allowance(&Addr, &Addr, Uint128) -> StdResult<CosmosMsg>;
        mint(&Addr, &Addr, Uint128) -> StdResult<CosmosMsg>;
        burn(&Addr, Uint128) -> StdResult<CosmosMsg>;
        [I1: Serialize] execute(&Addr, &I1, Vec<Coin>) -> StdResult<CosmosMsg>;
    }
}
