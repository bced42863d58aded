//! Reward accounting. Handlers load the pool and one staker, accrue rewards, and save both.

use cosmwasm_std::{Addr, Env, StdResult, Storage};
use mars_math::{minus, plus};
use mars_types::staking::MAX_BOOSTED;

use crate::error::ContractError;
use crate::state::{Pool, Staker, POOL, STAKERS};

impl Pool {
    /// Loads the pool with rewards accrued up to the current block. Streams pause while nothing is
    /// staked (R60).
    pub fn now(storage: &dyn Storage, env: &Env) -> Result<Self, ContractError> {
        let pool = POOL.load(storage)?;
        let now = env.block.time.seconds();
        let seconds = now.saturating_sub(pool.updated);
        let mut pool = Self { updated: pool.updated.max(now), ..pool };
        if pool.staked == 0 || seconds == 0 {
            return Ok(pool);
        }
        let (emission, emitted) = pool.emission.run(seconds)?;
        let (buy_back, bought) = pool.buy_back.run(seconds)?;
        let rewards = plus(emitted, bought)?;
        if rewards > 0 {
            let weight = plus(pool.staked, pool.bonus)?;
            pool.index = plus(pool.index, mars_math::index_growth_floor(rewards, weight)?)?;
            pool.unclaimed = plus(pool.unclaimed, rewards)?;
        }
        Ok(Self { emission, buy_back, ..pool })
    }
}

impl Staker {
    /// Extra reward weight from the boost, in uxms. The boosted stake is capped to limit dilution
    /// of other stakers.
    pub fn extra(&self) -> Result<u128, ContractError> {
        Ok(mars_math::bps_of_floor(self.stake.min(MAX_BOOSTED.u128()), self.boost.into())?)
    }

    /// Loads the staker with rewards accrued up to the pool's current index.
    pub fn now(storage: &dyn Storage, pool: &Pool, account: &Addr) -> Result<Self, ContractError> {
        let mut staker = STAKERS.load(storage, account)?;
        let growth = minus(pool.index, staker.index)?;
        let weight = plus(staker.stake, staker.extra()?)?;
        staker.owed = plus(staker.owed, mars_math::accrued_floor(weight, growth)?)?;
        staker.index = pool.index;
        Ok(staker)
    }
}

/// Working copy of the pool and one staker.
pub struct Ledger {
    pub account: Addr,
    pub staker: Staker,
    pub pool: Pool,
}

impl Ledger {
    pub fn load(storage: &dyn Storage, env: &Env, account: Addr) -> Result<Self, ContractError> {
        let pool = Pool::now(storage, env)?;
        Ok(Self { staker: Staker::now(storage, &pool, &account)?, account, pool })
    }

    pub fn save(&self, storage: &mut dyn Storage) -> StdResult<()> {
        POOL.save(storage, &self.pool)?;
        STAKERS.voters.save(storage, &self.account, &self.staker)
    }

    /// Increases the stake and the voting power of the staker or their delegate.
    pub fn add_stake(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        amount: u128,
    ) -> Result<(), ContractError> {
        self.checkpoint_total(storage, env)?;
        self.pool.staked = plus(self.pool.staked, amount)?;
        let before = self.staker.extra()?;
        STAKERS.add(storage, env.block.height, &self.account, &mut self.staker, amount)?;
        self.update_total_bonus(before)
    }

    /// Decreases the stake and the voting power of the staker or their delegate.
    pub fn remove_stake(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        amount: u128,
    ) -> Result<(), ContractError> {
        self.checkpoint_total(storage, env)?;
        self.pool.staked = minus(self.pool.staked, amount)?;
        let before = self.staker.extra()?;
        STAKERS.remove(storage, env.block.height, &self.account, &mut self.staker, amount)?;
        self.update_total_bonus(before)
    }

    /// Sets the boost that applies to future rewards.
    pub fn set_boost(&mut self, bps: u16) -> Result<(), ContractError> {
        let before = self.staker.extra()?;
        self.staker.boost = bps;
        self.update_total_bonus(before)
    }

    /// Updates the pool's total boost weight, given the staker's previous boost weight.
    fn update_total_bonus(&mut self, before: u128) -> Result<(), ContractError> {
        self.pool.bonus = plus(minus(self.pool.bonus, before)?, self.staker.extra()?)?;
        Ok(())
    }

    fn checkpoint_total(&mut self, storage: &mut dyn Storage, env: &Env) -> StdResult<()> {
        let Pool { staked, staked_since, .. } = &mut self.pool;
        STAKERS.remember_total(storage, env.block.height, staked_since, *staked)
    }
}
