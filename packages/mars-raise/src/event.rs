use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage};
use cw_storage_plus::Item;
use mars_access::{assert_owner, pause_role};
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::Held;
use mars_types::raise::Status;
use mars_types::{Asset, InvalidInput, events};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;
use crate::xms::HELD;

/// The deposit asset and the deposit period.
#[cw_serde]
pub struct Window {
    pub asset: Asset,
    /// Deposits are open from `start` (inclusive) to `end` (exclusive), in Unix seconds.
    pub start: u64,
    pub end: u64,
}

/// Status and running totals of a genesis event or sale.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Raise {
    pub status: Status,
    /// Whether the raise has been funded with XMS.
    pub funded: bool,
    /// Total deposits, in base units of the deposit asset.
    pub deposits: u128,
    /// Sum of all bonus weights, in base units × seconds.
    pub weights: u128,
}

/// An account's deposit.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Deposit {
    /// Amount deposited, in base units of the deposit asset.
    pub amount: u128,
    /// Bonus weight, in base units × seconds; 0 if deposits are not time-weighted.
    pub weight: u128,
    /// Bitmask of the payouts already claimed.
    pub paid: u8,
}

impl Deposit {
    /// Whether the payout with this bit has been claimed.
    pub fn is_paid(&self, bit: u8) -> bool {
        self.paid & bit != 0
    }
}

pub const WINDOW: Item<Window> = Item::new("window");
pub const RAISE: PackedItem<Raise> = PackedItem::new("raise");
pub const DEPOSITS: PackedMap<&Addr, Deposit> = PackedMap::new("deposit");

/// Initializes a raise, which must start within a year.
pub fn start(
    storage: &mut dyn Storage,
    env: &Env,
    window: &Window,
    funded: bool,
) -> Result<(), ContractError> {
    validate_start_time(env, window.start)?;
    WINDOW.save(storage, window)?;
    HELD.save(storage, &Held::default())?;
    Ok(RAISE.save(storage, &Raise { status: Status::Open, funded, deposits: 0, weights: 0 })?)
}

fn validate_start_time(env: &Env, start: u64) -> Result<(), InvalidInput> {
    let now = env.block.time.seconds();
    InvalidInput::unless_within("start", start, now, now.saturating_add(365 * 86_400))
}

/// Changes the raise's start time, keeping its duration. Only allowed before the first deposit.
pub fn reschedule(deps: DepsMut, env: &Env, sender: &Addr, start: u64) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let raise = RAISE.load(deps.storage)?;
    raise.assert_open("open, without deposits")?;
    if raise.deposits > 0 {
        return Err(InvalidInput::new("deposits made before rescheduling", raise.deposits, "none").into());
    }
    validate_start_time(env, start)?;
    let window = WINDOW.load(deps.storage)?;
    let end = start.saturating_add(window.end.saturating_sub(window.start));
    WINDOW.save(deps.storage, &Window { start, end, ..window })?;
    Ok(Response::new()
        .add_attribute("action", "reschedule")
        .add_event(events::LimitsSet { sender: sender.clone(), what: format!("from {start} to {end}") }))
}

/// Cancels the raise, so that all deposits are refundable.
pub fn cancel(deps: DepsMut, env: &Env, sender: &Addr) -> Result<Response, ContractError> {
    pause_role(deps.storage, env, sender)?;
    cancel_without_role(deps, sender)
}

/// Like [`cancel`], for a caller that has found another reason to allow it.
pub fn cancel_without_role(deps: DepsMut, sender: &Addr) -> Result<Response, ContractError> {
    let raise = RAISE.load(deps.storage)?;
    raise.assert_open("open")?;
    RAISE.save(deps.storage, &Raise { status: Status::Cancelled, ..raise })?;
    Ok(Response::new()
        .add_attribute("action", "cancel")
        .add_event(events::RaiseCancelled { sender: sender.clone(), deposits: raise.deposits.into() }))
}

impl Raise {
    pub fn assert_open(&self, expected: &'static str) -> Result<(), ContractError> {
        match self.status {
            Status::Open => Ok(()),
            status => Err(ContractError::WrongStatus { status, expected }),
        }
    }
}
