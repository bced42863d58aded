//! Equips and unequips tokens, and notifies listeners of boost changes.

use cosmwasm_std::{Addr, Binary, CosmosMsg, DepsMut, Reply, Response, StdResult, Storage, SubMsg};
use mars_access::tokens;
use mars_types::membership::{Class, ListenerMsg, MAX_BOOST};
use mars_types::{checked_address, events, ListError};

use crate::drops;
use crate::error::ContractError;
use crate::state::{Slot, Worn, BOOSTS, LISTENERS, TOKENS, WORN};
use crate::token::{assert_not_worn, load_own};

/// Gas limit per listener in `TakeOff`, so that a listener cannot lock a token by consuming all the gas.
const LISTENER_GAS: u64 = 500_000;

impl Worn {
    pub fn boost(&self) -> u16 {
        let sum = self.slots.iter().flatten().fold(0u16, |sum, slot| sum.saturating_add(slot.bps));
        sum.min(MAX_BOOST)
    }
}

/// Returns the index of a token class in [`Worn::slots`].
pub fn place(class: Class) -> usize {
    match class {
        Class::BoardingPass => 0,
        Class::Captain => 1,
        Class::Item => 2,
    }
}

fn load_equipped(storage: &dyn Storage, account: &Addr) -> StdResult<Worn> {
    Ok(WORN.may_load(storage, account)?.unwrap_or_default())
}

/// Equips a token. Reverts if any listener fails.
pub fn wear(deps: DepsMut, sender: Addr, token_id: &str) -> Result<Response, ContractError> {
    let (id, mut token) = load_own(deps.storage, token_id, &sender)?;
    assert_not_worn(id, &token)?;
    let class = drops::load(deps.storage, token.drop)?.class;
    let mut worn = load_equipped(deps.storage, &sender)?;
    let slot = worn.slots.get_mut(place(class)).filter(|slot| slot.is_none());
    let slot = slot.ok_or_else(|| ListError::duplicate("an equipped token of this class", class))?;
    *slot = Some(Slot { token: id, bps: BOOSTS.load(deps.storage)?.of(class, token.level) });
    if let Some(account) = token.last_wearer {
        if load_equipped(deps.storage, &account)?.behind {
            return Err(ContractError::Behind { account });
        }
    }
    token.worn = true;
    token.last_wearer = Some(sender.clone());
    TOKENS.save(deps.storage, id, &token)?;
    save_and_notify(deps, sender, worn, "wear")
}

/// Unequips a token. If a listener fails, this still succeeds and marks the account as out of sync
/// (`behind`).
pub fn take_off(deps: DepsMut, sender: Addr, token_id: &str) -> Result<Response, ContractError> {
    let (id, mut token) = load_own(deps.storage, token_id, &sender)?;
    if !token.worn {
        return Err(ListError::not_found("equipped token", id).into());
    }
    token.worn = false;
    TOKENS.save(deps.storage, id, &token)?;
    let mut worn = load_equipped(deps.storage, &sender)?;
    for slot in &mut worn.slots {
        if slot.is_some_and(|slot| slot.token == id) {
            *slot = None;
        }
    }
    worn.behind = false;
    WORN.save(deps.storage, &sender, &worn)?;
    let notifications = boost_messages(deps.storage, &sender, &worn)?.into_iter().map(|message| {
        let payload = Binary::from(sender.as_bytes());
        SubMsg::reply_on_error(message, 0).with_gas_limit(LISTENER_GAS).with_payload(payload)
    });
    let notifications: Vec<SubMsg> = notifications.collect();
    Ok(Response::new()
        .add_attribute("action", "take_off")
        .add_event(boost_event(sender, &worn))
        .add_submessages(notifications))
}

/// Handles a listener failure during `TakeOff` by marking the account in the payload as out of sync.
pub fn reply(deps: DepsMut, reply: &Reply) -> Result<Response, ContractError> {
    let account = String::from_utf8_lossy(&reply.payload);
    let account = checked_address(deps.api, "account", &account)?;
    let worn = Worn { behind: true, ..load_equipped(deps.storage, &account)? };
    WORN.save(deps.storage, &account, &worn)?;
    Ok(Response::new().add_event(boost_event(account, &worn)))
}

/// Recalculates an account's boost and notifies the listeners. Reverts if any listener fails.
pub fn tell(deps: DepsMut, account: &str) -> Result<Response, ContractError> {
    let account = checked_address(deps.api, "account", account)?;
    let (mut worn, boosts) = (load_equipped(deps.storage, &account)?, BOOSTS.load(deps.storage)?);
    for slot in worn.slots.iter_mut().flatten() {
        let token = TOKENS.may_load(deps.storage, slot.token)?;
        let token = token.ok_or_else(|| ListError::not_found("token", slot.token))?;
        slot.bps = boosts.of(drops::load(deps.storage, token.drop)?.class, token.level);
    }
    save_and_notify(deps, account, worn, "tell")
}

fn save_and_notify(
    deps: DepsMut,
    account: Addr,
    worn: Worn,
    action: &str,
) -> Result<Response, ContractError> {
    let worn = Worn { behind: false, ..worn };
    WORN.save(deps.storage, &account, &worn)?;
    let messages = boost_messages(deps.storage, &account, &worn)?;
    Ok(Response::new()
        .add_attribute("action", action)
        .add_event(boost_event(account, &worn))
        .add_messages(messages))
}

fn boost_messages(storage: &dyn Storage, account: &Addr, worn: &Worn) -> StdResult<Vec<CosmosMsg>> {
    let msg = ListenerMsg::Boost { account: account.to_string(), bps: worn.boost() };
    LISTENERS.load(storage)?.iter().map(|listener| tokens::execute(listener, &msg, vec![])).collect()
}

fn boost_event(account: Addr, worn: &Worn) -> events::Worn {
    events::Worn { account, boost: worn.boost(), behind: worn.behind }
}
