use cosmwasm_std::Addr;
use cw_storage_plus::Item;
use mars_storage::{PackedItem, PackedMap};
use mars_types::staking::{Emission, Params};
use mars_types::stream::Stream;
use mars_votes::{Electorate, Voter, Votes};
use serde::{Deserialize, Serialize};

/// Global staking state, packed into one record to minimize storage writes.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub struct Pool {
    /// Total stake, in uxms.
    pub staked: u128,
    /// Block height at which `staked` last changed. Earlier values are checkpointed.
    pub staked_since: u64,
    /// Total unbonding, in uxms.
    pub unbonding: u128,
    /// Cumulative reward per staked uxms, scaled by 10^18.
    pub index: u128,
    /// Block time of the last reward accrual.
    pub updated: u64,
    pub emission: Stream,
    pub buy_back: Stream,
    /// Accrued but unclaimed rewards, in uxms.
    pub unclaimed: u128,
    /// Total reward weight added by boosts, in uxms. It counts for rewards only.
    pub bonus: u128,
}

/// Legacy pool layout, used until v0.3.0, without boosts.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct FormerPool {
    pub staked: u128,
    pub staked_since: u64,
    pub unbonding: u128,
    pub index: u128,
    pub updated: u64,
    pub emission: Stream,
    pub buy_back: Stream,
    pub unclaimed: u128,
}

impl From<FormerPool> for Pool {
    fn from(former: FormerPool) -> Self {
        let FormerPool { staked, staked_since, unbonding, index, updated, emission, buy_back, unclaimed } =
            former;
        Self { staked, staked_since, unbonding, index, updated, emission, buy_back, unclaimed, bonus: 0 }
    }
}

/// A staker's record. Kept after a full unstake, because the voting power history depends on it.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Staker {
    /// The account's stake, in uxms.
    pub stake: u128,
    /// Voting power delegated to this account, in uxms.
    pub delegated: u128,
    /// The pool's reward index when `owed` was last updated.
    pub index: u128,
    /// Rewards not yet claimed, in uxms.
    pub owed: u128,
    /// Block height of the last voting power change, or 0 if there was none. Earlier values are
    /// checkpointed.
    pub power_since: u64,
    /// The account's delegate. If `None`, the account votes for itself.
    pub delegate: Option<Addr>,
    /// Reward boost from equipped membership tokens, in bp.
    pub boost: u16,
}

/// Legacy staker layout, used until v0.3.0, without boosts.
#[derive(Serialize, Deserialize)]
pub struct FormerStaker {
    pub stake: u128,
    pub delegated: u128,
    pub index: u128,
    pub owed: u128,
    pub power_since: u64,
    pub delegate: Option<Addr>,
}

impl From<FormerStaker> for Staker {
    fn from(former: FormerStaker) -> Self {
        let FormerStaker { stake, delegated, index, owed, power_since, delegate } = former;
        Self { stake, delegated, index, owed, power_since, delegate, boost: 0 }
    }
}

impl Voter for Staker {
    type Former = FormerStaker;

    fn votes(&self) -> Votes {
        let Self { stake: own, delegated: lent, power_since: since, .. } = *self;
        Votes { own, lent, delegate: self.delegate.clone(), since }
    }

    fn set_votes(&mut self, votes: Votes) {
        let Votes { own, lent, delegate, since } = votes;
        (self.stake, self.delegated, self.delegate, self.power_since) = (own, lent, delegate, since);
    }
}

/// An unbonding entry.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Leaving {
    /// Amount unbonding, in uxms.
    pub amount: u128,
    /// End of the unbonding period, in Unix seconds.
    pub release: u64,
}

pub const XMS: Item<Addr> = Item::new("xms");
/// The fee collector. Only it and the owner can stream buy-backs.
pub const COLLECTOR: Item<Option<Addr>> = Item::new("collector");
pub const PARAMS: Item<Params> = Item::new("params");
/// The next emission, awaiting funding.
pub const PLANNED: Item<Option<Emission>> = Item::new("planned");
pub const POOL: PackedItem<Pool> = PackedItem::new("pool");
/// Stakers and their voting power, by account.
pub const STAKERS: Electorate<Staker> = Electorate::new("staker", "power");
/// Unbonding entries by account, oldest first, at most `MAX_UNBONDINGS`. Empty lists are deleted.
pub const LEAVING: PackedMap<&Addr, Vec<Leaving>> = PackedMap::new("leaving");
