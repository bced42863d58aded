//! The XMS of one account. It is settled up to this block before anything is added or paid.

use cosmwasm_std::{Addr, Env, StdResult, Storage};
use mars_control::ControlError;
use mars_math::{minus, plus, MathError};
use mars_types::circulating::{Line, Run};
use serde::{Deserialize, Serialize};

use crate::state::{Books, ACCOUNTS, VOTERS};

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Account {
    /// uxms released but not paid.
    pub released: u128,
    /// Block time up to which `released` is calculated.
    pub settled: u64,
    /// Unfinished grants by schedule, at most as many as there are running plans.
    pub grants: Vec<Line>,
    /// Unfinished harvests by bucket.
    pub harvests: Vec<Run>,
}

impl Account {
    /// The account as of this block.
    pub fn now(
        storage: &dyn Storage,
        env: &Env,
        books: &Books,
        account: &Addr,
    ) -> Result<Self, ControlError> {
        let mut account = ACCOUNTS.may_load(storage, account)?.unwrap_or_default();
        account.settle(env.block.time.seconds(), books.launched)?;
        Ok(account)
    }

    fn settle(&mut self, now: u64, launched: Option<u64>) -> Result<(), MathError> {
        for grant in &mut self.grants {
            if let Some(launched) = launched.filter(|_| grant.start == u64::MAX) {
                grant.start = launched;
            }
            let since = minus(grant.released(now)?, grant.released(self.settled)?)?;
            self.released = plus(self.released, since)?;
        }
        for run in &self.harvests {
            let since = minus(run.released(now)?, run.released(self.settled)?)?;
            self.released = plus(self.released, since)?;
        }
        self.grants.retain(|grant| !grant.ended(now));
        self.harvests.retain(|run| !run.ended(now));
        self.settled = now;
        Ok(())
    }

    /// Adds a grant, of which `counted` is already included in `released`. Grants with the same schedule are
    /// merged and rounded together.
    pub fn add_grant(&mut self, line: Line, counted: u128) -> Result<(), MathError> {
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
        self.released = minus(plus(self.released, after)?, plus(before, counted)?)?;
        Ok(())
    }

    pub fn add_harvest(&mut self, run: Run) -> Result<(), MathError> {
        add_run(&mut self.harvests, run)
    }

    /// uxms not released yet.
    pub fn locked(&self) -> Result<u128, MathError> {
        let grants = self.grants.iter().map(|grant| grant.locked(self.settled));
        let harvests = self.harvests.iter().map(|run| run.locked(self.settled));
        grants.chain(harvests).try_fold(0, |sum, locked| plus(sum, locked?))
    }

    /// uxms released or not.
    pub fn total(&self) -> Result<u128, MathError> {
        plus(self.released, self.locked()?)
    }

    /// Removes empty accounts.
    pub fn save(&self, storage: &mut dyn Storage, account: &Addr) -> StdResult<()> {
        if self.released == 0 && self.grants.is_empty() && self.harvests.is_empty() {
            ACCOUNTS.remove(storage, account);
            return Ok(());
        }
        ACCOUNTS.save(storage, account, self)
    }
}

/// Merges harvests of the same bucket.
pub fn add_run(runs: &mut Vec<Run>, run: Run) -> Result<(), MathError> {
    match runs.iter_mut().find(|other| other.made == run.made) {
        Some(other) => other.each = plus(other.each, run.each)?,
        None if run.each > 0 => runs.push(run),
        None => {}
    }
    Ok(())
}

impl Books {
    /// Adds XMS and its votes to an account.
    pub fn credit(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        account: &Addr,
        amount: u128,
    ) -> Result<(), ControlError> {
        self.remember(storage, env)?;
        self.owed = plus(self.owed, amount)?;
        let mut votes = VOTERS.load(storage, account)?;
        VOTERS.add(storage, env.block.height, account, &mut votes, amount)?;
        Ok(VOTERS.voters.save(storage, account, &votes)?)
    }

    /// Subtracts XMS and its votes from an account.
    pub fn debit(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        account: &Addr,
        amount: u128,
    ) -> Result<(), ControlError> {
        self.remember(storage, env)?;
        self.owed = minus(self.owed, amount)?;
        let mut votes = VOTERS.load(storage, account)?;
        VOTERS.remove(storage, env.block.height, account, &mut votes, amount)?;
        Ok(VOTERS.voters.save(storage, account, &votes)?)
    }

    fn remember(&mut self, storage: &mut dyn Storage, env: &Env) -> StdResult<()> {
        VOTERS.remember_total(storage, env.block.height, &mut self.owed_since, self.owed)
    }
}
