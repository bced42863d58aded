//! Reward accounting for one account in one pool. Each handler loads and saves the ledger once.

use cosmwasm_std::{Addr, Env, StdResult, Storage};
use mars_math::{minus, plus};
use mars_types::circulating::Line;
use mars_types::ListError;

use crate::error::ContractError;
use crate::state::{FormerPool, FormerStake, Pool, Stake, BOOSTS, HELD, LISTED, POOLS, STAKES};

impl Pool {
    /// Loads the pool as stored, without accruing rewards.
    pub fn stored(storage: &dyn Storage, id: u32) -> StdResult<Option<Self>> {
        POOLS.may_load_since::<FormerPool>(storage, id)
    }

    /// Loads the pool with rewards accrued up to the current block.
    pub fn now(storage: &dyn Storage, env: &Env, id: u32) -> Result<Self, ContractError> {
        let pool = Self::stored(storage, id)?.ok_or_else(|| ListError::not_found("pool", id))?;
        pool.until(env.block.time.seconds())
    }

    /// Accrues rewards up to `now`. The stream pauses while the total stake is below `min_staked`.
    pub fn until(self, now: u64) -> Result<Self, ContractError> {
        let seconds = now.saturating_sub(self.updated);
        let mut pool = Self { updated: self.updated.max(now), ..self };
        if !pool.is_emitting() {
            return Ok(pool);
        }
        let (stream, emitted) = pool.stream.run(seconds)?;
        pool.stream = stream;
        if emitted > 0 {
            let weight = plus(pool.staked, pool.bonus)?;
            pool.index = plus(pool.index, mars_math::index_growth_floor(emitted, weight)?)?;
            pool.unclaimed = plus(pool.unclaimed, emitted)?;
        }
        Ok(pool)
    }

    fn is_emitting(&self) -> bool {
        self.staked > 0 && self.staked >= self.min_staked
    }

    /// The stream's release curve, used to compute non-circulating XMS. Valid until the stream
    /// pauses or resumes.
    pub fn line(&self) -> Result<Line, ContractError> {
        let Self { stream, updated, .. } = self;
        if self.is_emitting() {
            let start = updated.saturating_sub(stream.elapsed);
            return Ok(Line { total: stream.total, start, period: 1, count: stream.duration });
        }
        Ok(Line { total: stream.left()?, start: u64::MAX, period: 1, count: 1 })
    }
}

/// Working copy of a pool and one account's stake in it.
pub struct Ledger {
    pub id: u32,
    pub account: Addr,
    pub pool: Pool,
    pub stake: Stake,
    was_emitting: bool,
}

impl Ledger {
    pub fn load(storage: &dyn Storage, env: &Env, id: u32, account: Addr) -> Result<Self, ContractError> {
        let pool = Pool::now(storage, env, id)?;
        let mut stake = STAKES.may_load_since::<FormerStake>(storage, (id, &account))?.unwrap_or_default();
        let (weight, growth) = (plus(stake.lp, stake.extra)?, minus(pool.index, stake.index)?);
        stake.owed = plus(stake.owed, mars_math::accrued_floor(weight, growth)?)?;
        stake.index = pool.index;
        Ok(Self { id, account, pool, stake, was_emitting: pool.is_emitting() })
    }

    /// Sets the stake to `lp` and reapplies the account's boost.
    pub fn set_lp(&mut self, storage: &dyn Storage, lp: u128) -> Result<(), ContractError> {
        self.pool.staked = plus(minus(self.pool.staked, self.stake.lp)?, lp)?;
        self.stake.lp = lp;
        self.set_boost(BOOSTS.may_load(storage, &self.account)?.unwrap_or_default())
    }

    /// Applies the boost to at most `min_staked` LP units, which limits how much large stakers
    /// dilute others.
    pub fn set_boost(&mut self, bps: u16) -> Result<(), ContractError> {
        let extra = mars_math::bps_of_floor(self.stake.lp.min(self.pool.min_staked), bps.into())?;
        self.pool.bonus = plus(minus(self.pool.bonus, self.stake.extra)?, extra)?;
        self.stake.extra = extra;
        Ok(())
    }

    pub fn save(&self, storage: &mut dyn Storage) -> Result<(), ContractError> {
        POOLS.save(storage, self.id, &self.pool)?;
        STAKES.save(storage, (self.id, &self.account), &self.stake)?;
        if self.was_emitting == self.pool.is_emitting() {
            return Ok(());
        }
        let mut held = HELD.load(storage)?;
        let list_index = LISTED.load(storage)?.iter().position(|listed| *listed == self.id);
        if let Some(line) = list_index.and_then(|list_index| held.lines.get_mut(list_index)) {
            *line = self.pool.line()?;
        }
        Ok(HELD.save(storage, &held)?)
    }
}
