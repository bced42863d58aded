use cosmwasm_std::{from_json, Addr, Binary, BlockInfo, CosmosMsg, StdResult, Storage};
use cw_storage_plus::{Item, Map};
use mars_math::MathError;
use mars_storage::{PackedItem, PackedMap};
use mars_types::governance::{Choice, Member, Pace, Params, Status, LIGHT_EXECUTION_KEY};
use mars_types::ListError;
use serde::{Deserialize, Serialize};

use crate::error::ContractError;

/// The proposal fields needed for voting. Its text and messages are in [`CONTENTS`].
#[derive(Clone, Serialize, Deserialize)]
pub struct Proposal {
    pub proposer: Addr,
    /// Block height at which voting power is measured.
    pub snapshot: u64,
    /// XMS supply at submission, in uxms.
    pub supply: u128,
    pub heavy: bool,
    /// Votes in favor required to pass, in uxms, rounded up.
    pub quorum: u128,
    /// Start of the voting period, `starts..ends`, in Unix seconds.
    pub starts: u64,
    pub ends: u64,
    /// Deadline for queueing the proposal.
    pub queue_until: u64,
    pub has_messages: bool,
    pub stage: Stage,
}

/// A proposal's stored lifecycle stage. Its full status also depends on the time and the tally.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub enum Stage {
    Proposed,
    /// Legacy queued state from v0.1.0, which had no minimum block delay.
    Queued {
        eta: u64,
        expires: u64,
    },
    Executed {
        at: u64,
    },
    Vetoed {
        at: u64,
    },
    Cancelled {
        at: u64,
    },
    Timelocked(Timelock),
}

/// A queued proposal's execution window.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct Timelock {
    /// Earliest execution time. `expires` is the latest.
    pub eta: u64,
    pub expires: u64,
    /// Earliest execution height.
    pub height: u64,
}

impl Timelock {
    fn status(self, block: &BlockInfo) -> Status {
        let now = block.time.seconds();
        if now > self.expires {
            Status::Expired
        } else if now < self.eta || block.height < self.height {
            Status::Queued
        } else {
            Status::Ready
        }
    }
}

/// Vote totals for each option, in uxms.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub struct Votes {
    pub votes_for: u128,
    pub against: u128,
    pub abstain: u128,
}

impl Votes {
    pub fn add(&mut self, choice: Choice, power: u128) -> Result<(), MathError> {
        let side = match choice {
            Choice::For => &mut self.votes_for,
            Choice::Against => &mut self.against,
            Choice::Abstain => &mut self.abstain,
        };
        *side = mars_math::plus(*side, power)?;
        Ok(())
    }
}

/// The votes on a proposal.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub struct Tallies {
    pub all: Votes,
    /// Votes cast with staked XMS. Tracked only if the proposal also needs a staker majority.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub circulating: Option<Votes>,
}

/// A proposal that needs no staker majority has no circulating tally.
impl From<Votes> for Tallies {
    fn from(all: Votes) -> Self {
        Self { all, circulating: None }
    }
}

impl Proposal {
    pub fn status(&self, votes: &Tallies, block: &BlockInfo) -> Status {
        let now = block.time.seconds();
        match self.stage {
            Stage::Queued { eta, expires } => Timelock { eta, expires, height: 0 }.status(block),
            Stage::Timelocked(timelock) => timelock.status(block),
            Stage::Executed { .. } => Status::Executed,
            Stage::Vetoed { .. } => Status::Vetoed,
            Stage::Cancelled { .. } => Status::Cancelled,
            Stage::Proposed if now < self.starts => Status::Pending,
            Stage::Proposed if now < self.ends => Status::Active,
            Stage::Proposed if !self.passed(votes) => Status::Defeated,
            Stage::Proposed if self.has_messages && now > self.queue_until => Status::Expired,
            Stage::Proposed => Status::Succeeded,
        }
    }

    /// Whether the votes in favor reach the quorum and at least equal the votes against. A
    /// circulating tally, if present, needs a strict majority.
    fn passed(&self, Tallies { all, circulating }: &Tallies) -> bool {
        all.votes_for >= self.quorum
            && all.votes_for >= all.against
            && circulating.is_none_or(|votes| votes.votes_for > votes.against)
    }
}

/// A proposal's text and messages.
#[derive(Clone, Serialize, Deserialize)]
pub struct Content {
    pub title: String,
    pub description: String,
    pub messages: Vec<CosmosMsg>,
    pub dry_run: Option<String>,
}

/// The vote of one account.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Cast {
    pub choice: Choice,
    /// Voting power cast, in uxms.
    pub power: u128,
}

pub const XMS: Item<Addr> = Item::new("xms");
pub const PACE: Item<Pace> = Item::new("pace");
pub const PARAMS: Item<Params> = Item::new("params");
/// Voting power sources; at most `MAX_SOURCES`.
pub const SOURCES: Item<Vec<Addr>> = Item::new("sources");
/// The protocol's contracts; at most `MAX_CONTRACTS`.
pub const CONTRACTS: Item<Vec<Member>> = Item::new("contracts");
/// ID of the last proposal.
pub const LAST: PackedItem<u64> = PackedItem::new("last");
pub const PROPOSALS: PackedMap<u64, Proposal> = PackedMap::new("proposal");
pub const CONTENTS: Map<u64, Content> = Map::new("content");
/// A copy of each title, so that listing proposals does not read their contents.
pub const TITLES: PackedMap<u64, String> = PackedMap::new("title");
/// Tallies by proposal. Absent until the first vote, unless the proposal counts circulating votes.
pub const TALLIES: PackedMap<u64, Tallies> = PackedMap::new("tally");
pub const CASTS: PackedMap<(u64, &Addr), Cast> = PackedMap::new("cast");
/// Each proposer's most recent proposal ID.
pub const LATEST: PackedMap<&Addr, u64> = PackedMap::new("latest");
/// Response data of executed messages, by proposal ID and 1-based message index.
pub const RECEIPTS: Map<(u64, u64), Option<Binary>> = Map::new("receipt");
/// Message count of the light proposal being executed. Absent at all other times.
pub const LIGHT_EXECUTION: Item<u64> = Item::new(LIGHT_EXECUTION_KEY);

/// Loads a proposal and its tallies.
pub fn load(storage: &dyn Storage, id: u64) -> Result<(Proposal, Tallies), ContractError> {
    let proposal = PROPOSALS.may_load(storage, id)?.ok_or_else(|| ListError::not_found("proposal", id))?;
    Ok((proposal, TALLIES.may_load_since::<Votes>(storage, id)?.unwrap_or_default()))
}

/// Indexes the titles of proposals from before 0.17.0, newest first. It stops after about 2 MB, so that long
/// proposals cannot make the migration run out of gas. Writing a title costs as much as reading 3 kB.
pub fn index_titles(storage: &mut dyn Storage) -> StdResult<()> {
    let mut bytes_left = 2_000_000_usize;
    for id in (1..=LAST.load(storage)?).rev() {
        if bytes_left == 0 || TITLES.has(storage, id) {
            break;
        }
        let stored = storage.get(&CONTENTS.key(id)).unwrap_or_default();
        TITLES.save(storage, id, &from_json::<Content>(&stored)?.title)?;
        bytes_left = bytes_left.saturating_sub(stored.len()).saturating_sub(3_000);
    }
    Ok(())
}
