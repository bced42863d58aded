//! `mars-votes` as released in 0.15.0.

use std::fmt::Debug;

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, StdResult, Storage};
use mars_control::ControlError;
use mars_storage::PackedMap;
use mars_types::voting::VotingPowerResponse;
use mars_votes::{Electorate, Voter, Votes};
use serde::Serialize;
use serde::de::DeserializeOwned;

reads! {
    Votes { own: u128, lent: u128, delegate: Option<Addr>, since: u64 }
    Electorate<String> { voters: PackedMap<&'static Addr, String> }
}

implements! {
    [Clone + Debug + Default + PartialEq + Serialize + DeserializeOwned] Votes;
}

calls! {
    Votes::power(&Votes) -> u128;
    [V: Voter] Electorate::new(&'static str, &'static str) -> Electorate<V>;
    [V: Voter] Electorate::load(&Electorate<V>, &dyn Storage, &Addr) -> StdResult<V>;
    [V: Voter] Electorate::add(&Electorate<V>, &mut dyn Storage, u64, &Addr, &mut V, u128)
        -> Result<(), ControlError>;
    [V: Voter] Electorate::remove(&Electorate<V>, &mut dyn Storage, u64, &Addr, &mut V, u128)
        -> Result<(), ControlError>;
    [V: Voter] Electorate::remember_total(&Electorate<V>, &mut dyn Storage, u64, &mut u64, u128)
        -> StdResult<()>;
    [V: Voter] Electorate::power_at(&Electorate<V>, Deps, &str, u64)
        -> Result<VotingPowerResponse, ControlError>;
    [V: Voter] Electorate::total_at(&Electorate<V>, &dyn Storage, u64, u64, u128)
        -> StdResult<VotingPowerResponse>;
    [V: Voter] Electorate::delegate(&Electorate<V>, DepsMut, &Env, Addr, Option<String>)
        -> Result<Response, ControlError>;
}
