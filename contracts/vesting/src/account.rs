//! An account's vesting balance, settled up to the current block before every change.

use cosmwasm_std::{Addr, Env, StdResult, Storage};
use mars_access::AccessError;
use mars_math::{minus, plus, MathError};
use mars_types::circulating::{Line, Run};
use serde::{Deserialize, Serialize};

use crate::state::{Totals, ACCOUNTS, VOTERS};

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Account {
    /// Vested but unclaimed balance, in uxms.
    pub released: u128,
    /// Block time up to which `released` is calculated.
    pub settled: u64,
    /// Grants that are still vesting, one per schedule. Bounded by the number of active plans.
    pub grants: Vec<Line>,
    /// Harvested rewards that are still vesting, one entry per 3-day period.
    pub harvests: Vec<Run>,
}

impl Account {
    /// Loads the account, settled up to the current block.
    pub fn now(
        storage: &dyn Storage,
        env: &Env,
        totals: &Totals,
        account: &Addr,
    ) -> Result<Self, AccessError> {
        let mut account = ACCOUNTS.may_load(storage, account)?.unwrap_or_default();
        account.settle(env.block.time.seconds(), totals.launched)?;
        Ok(account)
    }

    fn settle(&mut self, now: u64, launched: Option<u64>) -> Result<(), MathError> {
        for grant in &mut self.grants {
            if let Some(launched) = launched.filter(|_| grant.start == u64::MAX) {
                grant.start = launched;
            }
            let newly_vested = minus(grant.released(now)?, grant.released(self.settled)?)?;
            self.released = plus(self.released, newly_vested)?;
        }
        for run in &self.harvests {
            let newly_vested = minus(run.released(now)?, run.released(self.settled)?)?;
            self.released = plus(self.released, newly_vested)?;
        }
        self.grants.retain(|grant| !grant.ended(now));
        self.harvests.retain(|run| !run.ended(now));
        self.settled = now;
        Ok(())
    }

    /// Adds a grant, merging it with any on the same schedule so that they round together.
    /// `already_released` is the portion already credited to a beneficiary.
    pub fn add_grant(&mut self, line: Line, already_released: u128) -> Result<(), MathError> {
        let now = self.settled;
        let (before, after) = match self.grants.iter_mut().find(|grant| grant.runs_with(&line)) {
            Some(grant) => {
                let before = grant.released(now)?;
                grant.total = plus(grant.total, line.total)?;
                (before, grant.released(now)?)
            }
            None => {
                if !line.ended(now) {
                    self.grants.push(line);
                }
                (0, line.released(now)?)
            }
        };
        self.released = minus(plus(self.released, after)?, plus(before, already_released)?)?;
        Ok(())
    }

    pub fn add_harvest(&mut self, run: Run) -> Result<(), MathError> {
        add_run(&mut self.harvests, run)
    }

    /// Unvested balance, in uxms.
    pub fn locked(&self) -> Result<u128, MathError> {
        let grants = self.grants.iter().map(|grant| grant.locked(self.settled));
        let harvests = self.harvests.iter().map(|run| run.locked(self.settled));
        grants.chain(harvests).try_fold(0, |sum, locked| plus(sum, locked?))
    }

    /// Total balance, vested and unvested, in uxms.
    pub fn total(&self) -> Result<u128, MathError> {
        plus(self.released, self.locked()?)
    }

    /// Saves the account, or deletes it if it is empty.
    pub fn save(&self, storage: &mut dyn Storage, account: &Addr) -> StdResult<()> {
        if self.released == 0 && self.grants.is_empty() && self.harvests.is_empty() {
            ACCOUNTS.remove(storage, account);
            return Ok(());
        }
        ACCOUNTS.save(storage, account, self)
    }
}

/// Adds a harvest, merging it with any other from the same 3-day period.
pub fn add_run(runs: &mut Vec<Run>, run: Run) -> Result<(), MathError> {
    match runs.iter_mut().find(|other| other.made == run.made) {
        Some(other) => other.each = plus(other.each, run.each)?,
        None if run.each > 0 => runs.push(run),
        None => {}
    }
    Ok(())
}

impl Totals {
    /// Increases the total owed and the account's voting power.
    pub fn credit(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        account: &Addr,
        amount: u128,
    ) -> Result<(), AccessError> {
        self.checkpoint(storage, env)?;
        self.owed = plus(self.owed, amount)?;
        let mut votes = VOTERS.load(storage, account)?;
        VOTERS.add(storage, env.block.height, account, &mut votes, amount)?;
        Ok(VOTERS.voters.save(storage, account, &votes)?)
    }

    /// Decreases the total owed and the account's voting power.
    pub fn debit(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        account: &Addr,
        amount: u128,
    ) -> Result<(), AccessError> {
        self.checkpoint(storage, env)?;
        self.owed = minus(self.owed, amount)?;
        let mut votes = VOTERS.load(storage, account)?;
        VOTERS.remove(storage, env.block.height, account, &mut votes, amount)?;
        Ok(VOTERS.voters.save(storage, account, &votes)?)
    }

    fn checkpoint(&mut self, storage: &mut dyn Storage, env: &Env) -> StdResult<()> {
        VOTERS.remember_total(storage, env.block.height, &mut self.owed_since, self.owed)
    }
}
