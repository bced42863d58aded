//! A contract of 0.1.0 that is built on our libraries.

use cosmwasm_std::{Addr, Api, DepsMut, Env, MessageInfo, Response, Storage, Uint128};
use cw20::{Cw20ExecuteMsg, Cw20ReceiveMsg};
use mars_control::{ControlError, Sent, Stopper};
use mars_cw20::{ContractError, SentToMinter};
use mars_types::pause::{GuardianPause, PauseRefused, PausesResponse};
use mars_types::{PauseSwitch, Refusal, RefusalCode};

constants! {
    mars_types::swap::MAX_POOLS_A_CALL: usize;
    mars_types::treasury::KEEPER_MOST: Uint128;
}

calls! {
    mars_control::sent(&dyn Api, Cw20ReceiveMsg, &'static str) -> Result<Sent<u8>, ControlError>;
    mars_control::stopper(&dyn Storage, &Env, &Addr) -> Result<Stopper, ControlError>;
    mars_control::switch(&dyn Storage, &str) -> Result<PauseSwitch, ControlError>;
    mars_control::pause_as(&mut dyn Storage, &Env, &Addr, Stopper, &str, GuardianPause)
        -> Result<Response, ControlError>;
    mars_control::pauses(&dyn Storage, &Env, [u8; 2]) -> Result<PausesResponse<u8>, ControlError>;
    mars_control::refuse_paused(&dyn Storage, &Env, &str) -> Result<(), ControlError>;
    mars_control::refuse_low_control(Uint128, bool, Option<Uint128>) -> Result<(), ControlError>;
    mars_control::on_time(&Env, u64) -> Result<(), ControlError>;
    mars_control::accept(Uint128, Uint128) -> Result<(), ControlError>;
    mars_control::nonzero(Uint128) -> Result<(), ControlError>;
    mars_cw20::execute(DepsMut, &Env, MessageInfo, Cw20ExecuteMsg, SentToMinter)
        -> Result<Response, ContractError>;
    PauseSwitch::by_guardian(PauseSwitch, u64, GuardianPause) -> Result<PauseSwitch, PauseRefused>;
}

#[test]
fn kept_means_credited_even_as_a_pattern() {
    let burns = |mode| match mode {
        SentToMinter::Kept => false,
        SentToMinter::Burned => true,
    };
    assert!(!burns(mars_cw20::SendToMinter::Credited));
    assert!(burns(mars_cw20::SendToMinter::Burned));
}

#[test]
fn a_borrowed_token_error_converts_to_its_refusal() {
    let error = ContractError::Balance { amount: Uint128::new(2), balance: Uint128::one() };
    assert_eq!(Refusal::from(&error).code, RefusalCode::Balance);
}
