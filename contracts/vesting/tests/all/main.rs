//! Vesting tests with the whole protocol deployed. Each attack scenario has its own file.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

use mars_testing::Actor::Owner;
use mars_testing::{Mars, Who};
use mars_types::vesting::{Schedule, Start};

/// One XMS.
pub const ONE: u128 = 1_000_000;
pub const MILLION: u128 = 1_000_000 * ONE;
pub const DAY: u64 = 86_400;

/// A plan of the owner's, all of it for one account.
pub fn grant(mars: &mut Mars, who: impl Who, uxms: u128, schedule: Schedule) {
    let name = format!("plan {}", mars.plans().len());
    mars.open_plan(Owner, &name, uxms, schedule).unwrap();
    mars.assign(Owner, &name, &[(who.address(), uxms)]).unwrap();
}

/// A linear schedule starting now.
pub fn linear(mars: &Mars, days: u64) -> Schedule {
    Schedule::linear(mars.now(), days * DAY)
}

pub fn monthly(months: u64) -> Schedule {
    Schedule::monthly(Start::AtLaunch, months)
}

mod access;
mod beneficiary;
mod borrowed_for_a_block;
mod budgets_without_votes;
mod claimed_and_staked;
mod dust_in_accounts;
mod harvest;
mod lifecycle;
mod plans;
mod power;
mod properties;
mod released;
mod removed_grantor;
mod storage_cost;
