//! Checkpointed voting power with delegation, shared by staking and vesting.
//!
//! Voting power changes take effect at the end of the block. A proposal snapshots the previous
//! block, so transactions in its own block cannot affect the vote.

#![deny(clippy::arithmetic_side_effects)]

mod delegation;

use cosmwasm_std::{Addr, Deps, StdResult, Storage, Uint128};
use mars_access::AccessError;
use mars_math::{MathError, minus, plus};
use mars_storage::{History, PackedMap};
use mars_types::checked_address;
use mars_types::voting::VotingPowerResponse;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// Checkpoint key for the total voting power.
const TOTAL_KEY: &str = "";

/// An account's votes, in uxms.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Votes {
    /// Votes from the account's own balance, whether or not they are delegated.
    pub own: u128,
    /// Votes delegated to this account, which it cannot redelegate.
    pub lent: u128,
    /// The account's delegate. If `None`, the account votes for itself.
    pub delegate: Option<Addr>,
    /// Block height of the last voting power change, or 0 if there was none. Earlier values are
    /// checkpointed.
    pub since: u64,
}

impl Votes {
    /// Current voting power.
    pub fn power(&self) -> u128 {
        let own = if self.delegate.is_none() { self.own } else { 0 };
        own.saturating_add(self.lent)
    }
}

/// An account record that includes votes.
pub trait Voter: Default + Serialize + DeserializeOwned {
    /// The previous storage format, for records not rewritten since an upgrade. Use `Self` if the
    /// format never changed.
    type Former: DeserializeOwned + Into<Self>;

    fn votes(&self) -> Votes;
    fn set_votes(&mut self, votes: Votes);
}

impl Voter for Votes {
    type Former = Self;

    fn votes(&self) -> Votes {
        self.clone()
    }

    fn set_votes(&mut self, votes: Votes) {
        *self = votes;
    }
}

/// Voter records and their voting power checkpoints.
pub struct Electorate<V> {
    pub voters: PackedMap<&'static Addr, V>,
    /// Checkpoints by account. The total uses the empty key.
    history: History,
}

impl<V: Voter> Electorate<V> {
    /// Creates the store with the given namespaces for voter records and checkpoints.
    pub const fn new(voters: &'static str, history: &'static str) -> Self {
        Self { voters: PackedMap::new(voters), history: History::new(history) }
    }

    pub fn load(&self, storage: &dyn Storage, account: &Addr) -> StdResult<V> {
        Ok(self.voters.may_load_since::<V::Former>(storage, account)?.unwrap_or_default())
    }

    /// Increases an account's own votes. The caller must save `voter`.
    pub fn add(
        &self,
        storage: &mut dyn Storage,
        height: u64,
        account: &Addr,
        voter: &mut V,
        amount: u128,
    ) -> Result<(), AccessError> {
        self.update_own_votes(storage, height, account, voter, |votes| plus(votes, amount))
    }

    /// Decreases an account's own votes. The caller must save `voter`.
    pub fn remove(
        &self,
        storage: &mut dyn Storage,
        height: u64,
        account: &Addr,
        voter: &mut V,
        amount: u128,
    ) -> Result<(), AccessError> {
        self.update_own_votes(storage, height, account, voter, |votes| minus(votes, amount))
    }

    fn update_own_votes(
        &self,
        storage: &mut dyn Storage,
        height: u64,
        account: &Addr,
        voter: &mut V,
        change: impl Fn(u128) -> Result<u128, MathError>,
    ) -> Result<(), AccessError> {
        let mut votes = voter.votes();
        match &votes.delegate {
            None => self.checkpoint(storage, height, account, &mut votes)?,
            Some(delegate) => self.update_delegated_votes(storage, height, delegate, &change)?,
        }
        votes.own = change(votes.own)?;
        voter.set_votes(votes);
        Ok(())
    }

    /// Changes the votes delegated to an account, and saves it.
    fn update_delegated_votes(
        &self,
        storage: &mut dyn Storage,
        height: u64,
        delegate: &Addr,
        change: impl Fn(u128) -> Result<u128, MathError>,
    ) -> Result<(), AccessError> {
        let mut voter = self.load(storage, delegate)?;
        let mut votes = voter.votes();
        self.checkpoint(storage, height, delegate, &mut votes)?;
        votes.lent = change(votes.lent)?;
        voter.set_votes(votes);
        Ok(self.voters.save(storage, delegate, &voter)?)
    }

    /// Records the account's previous power before the first change in a block.
    fn checkpoint(
        &self,
        storage: &mut dyn Storage,
        height: u64,
        account: &Addr,
        votes: &mut Votes,
    ) -> StdResult<()> {
        if votes.since != 0 && votes.since < height {
            self.history.record(storage, account.as_str(), votes.since, votes.power())?;
        }
        votes.since = height;
        Ok(())
    }

    /// Checkpoints `total`, in effect since height `since`, before the first change in a block.
    pub fn remember_total(
        &self,
        storage: &mut dyn Storage,
        height: u64,
        since: &mut u64,
        total: u128,
    ) -> StdResult<()> {
        if *since != 0 && *since < height {
            self.history.record(storage, TOTAL_KEY, *since, total)?;
        }
        *since = height;
        Ok(())
    }

    /// Voting power of an account after block `height`.
    pub fn power_at(
        &self,
        deps: Deps,
        address: &str,
        height: u64,
    ) -> Result<VotingPowerResponse, AccessError> {
        let account = checked_address(deps.api, "address", address)?;
        // An account without a record has never had voting power.
        let votes = self.load(deps.storage, &account)?.votes();
        let power = match votes.since {
            since if since <= height => votes.power(),
            _ => self.history.at(deps.storage, account.as_str(), height)?,
        };
        Ok(VotingPowerResponse { power: Uint128::new(power) })
    }

    /// Total voting power after block `height`, given the current `total` and the height `since` of
    /// its last change.
    pub fn total_at(
        &self,
        storage: &dyn Storage,
        height: u64,
        since: u64,
        total: u128,
    ) -> StdResult<VotingPowerResponse> {
        let power = if since <= height { total } else { self.history.at(storage, TOTAL_KEY, height)? };
        Ok(VotingPowerResponse { power: Uint128::new(power) })
    }
}
