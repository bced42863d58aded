//! Classifies proposals as light (standard quorum) or heavy (higher quorum). A message is light
//! only if it is allowlisted, goes to a registered contract and has no coins attached. Ambiguous
//! messages are heavy.

use std::borrow::Cow;
use std::collections::BTreeMap;

use cosmwasm_std::{from_json, Addr, CosmosMsg, Env, StdResult, Storage, WasmMsg};
use mars_types::governance::{ExecuteMsg, Member, Role, TREASURY_KEEPS_ASSETS};
use mars_types::{Bps, Contract};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::Deserialize;

use crate::patch;
use crate::state::CONTRACTS;

/// The registered contracts, used to classify messages.
pub struct Registry {
    pub dao: Addr,
    pub contracts: Vec<Member>,
}

impl Registry {
    pub fn load(storage: &dyn Storage, env: &Env) -> StdResult<Self> {
        Ok(Self { dao: env.contract.address.clone(), contracts: CONTRACTS.load(storage)? })
    }

    pub fn is_heavy(&self, message: &CosmosMsg) -> bool {
        let call = self.parse_registered_call(&self.normalize(message));
        call.is_none_or(|(role, name)| !Contract::is_light(role, &name))
    }

    /// Whether the messages only replace guardians, which no guardian can veto (R66).
    pub fn is_beyond_veto(&self, messages: &[CosmosMsg]) -> bool {
        let mut calls = messages.iter().map(|message| self.parse_registered_call(message));
        !messages.is_empty() && calls.all(|call| call.is_some_and(|(_, name)| name == "set_guardian"))
    }

    /// Whether the message can move external assets out of the treasury or out of its control. Migrations are
    /// not included (docs/protocol/security.md#decision-13).
    pub fn moves_assets(&self, message: &CosmosMsg) -> bool {
        let message = &*self.normalize(message);
        let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, .. }) = message else {
            return false;
        };
        self.role(contract_addr) == Some(Role::Treasury)
            && !parse_call(message).is_some_and(|(_, name)| TREASURY_KEEPS_ASSETS.contains(&name.as_str()))
    }

    /// The support ratio that the message would set (R29).
    pub fn new_support_ratio(&self, message: &CosmosMsg) -> Option<Bps> {
        #[derive(Deserialize)]
        struct Params {
            support_ratio: Bps,
        }
        let is_treasury = |address: &str| self.role(address) == Some(Role::Treasury);
        updated_params(&self.normalize(message), is_treasury).map(|params: Params| params.support_ratio)
    }

    /// The heavy quorum that the message would set.
    pub fn new_quorum(&self, message: &CosmosMsg) -> Option<Bps> {
        #[derive(Deserialize)]
        struct Params {
            heavy_quorum: Bps,
        }
        let is_dao = |address: &str| is_same_address(&self.dao, address);
        updated_params(&self.normalize(message), is_dao).map(|params: Params| params.heavy_quorum)
    }

    pub fn address_of(&self, role: Role) -> Option<&Addr> {
        self.contracts.iter().find(|member| member.role == role).map(|member| &member.address)
    }

    /// Normalizes a message for classification: `patch_params` becomes an `update_params` with the
    /// same values.
    fn normalize<'a>(&self, message: &'a CosmosMsg) -> Cow<'a, CosmosMsg> {
        let update = match message {
            CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds })
                if funds.is_empty() && is_same_address(&self.dao, contract_addr) =>
            {
                match from_json(msg) {
                    Ok(ExecuteMsg::PatchParams { contract, params }) => {
                        patch::update_params(contract, params).ok()
                    }
                    _ => None,
                }
            }
            _ => None,
        };
        update.map_or(Cow::Borrowed(message), Cow::Owned)
    }

    /// The target's role and the message name, if this calls a registered contract without funds.
    fn parse_registered_call(&self, message: &CosmosMsg) -> Option<(Role, String)> {
        let (target, name) = parse_call(message)?;
        Some((self.role(target)?, name))
    }

    /// Returns a registered contract's role. The DAO itself maps to `Other`, so calls to it always
    /// need the higher quorum.
    fn role(&self, address: &str) -> Option<Role> {
        if is_same_address(&self.dao, address) {
            return Some(Role::Other);
        }
        self.contracts
            .iter()
            .find(|member| is_same_address(&member.address, address))
            .map(|member| member.role)
    }
}

/// The target and name of a contract call that carries no coins and has exactly one top-level key.
pub fn parse_call(message: &CosmosMsg) -> Option<(&str, String)> {
    let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) = message else {
        return None;
    };
    let mut keys = from_json::<BTreeMap<String, IgnoredAny>>(msg).ok()?.into_keys();
    let name = keys.next().filter(|_| keys.next().is_none() && funds.is_empty())?;
    Some((contract_addr, name))
}

/// The parameters set by an `update_params` message, if `is_target` accepts its recipient.
fn updated_params<T: DeserializeOwned>(message: &CosmosMsg, is_target: impl Fn(&str) -> bool) -> Option<T> {
    #[derive(Deserialize)]
    struct Call<T> {
        update_params: Update<T>,
    }
    #[derive(Deserialize)]
    struct Update<T> {
        params: T,
    }
    match message {
        CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) if is_target(contract_addr) => {
            from_json::<Call<T>>(msg).ok().map(|call| call.update_params.params)
        }
        _ => None,
    }
}

/// Compares addresses case-insensitively, because the chain also accepts uppercase bech32.
fn is_same_address(known: &Addr, address: &str) -> bool {
    known.as_str().eq_ignore_ascii_case(address)
}
