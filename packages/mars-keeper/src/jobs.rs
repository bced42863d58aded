//! The jobs. Each queries the chain and returns the calls that are due.

mod allocate;
mod burn;
mod fees;
pub mod guard;
mod launch;
pub(crate) mod liquidate;
mod overdue;
pub mod peg;
mod poke;
mod reclaim;
mod refund;
mod settle;
mod unwind;
pub(crate) mod vote;

use cosmwasm_std::{Decimal, Uint128};
use mars_client::Result;
use mars_client::protocol::delegator::{self, Delegator};
use serde::Serialize;
use strum::{Display, EnumString, IntoStaticStr, VariantArray};

use crate::rounds::Run;
use crate::shared::Shared;
use crate::tick::{Call, Tick};

/// Jobs in order of priority.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Display,
    EnumString,
    IntoStaticStr,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Job {
    /// Reports prices.
    Feed,
    /// Pauses the treasury if a price is wrong or old, or a coin can no longer be sent back to its chain.
    /// Pauses the XMS pools of a failed coin, and a Hyperlane route whose escrow has a deficit.
    Guard,
    /// Withdraws the treasury's liquidity in recovery.
    Unwind,
    /// Pays the redemption queue.
    Settle,
    /// Liquidates late or undercollateralized loans, and auctions or forecloses overdue ones.
    Liquidate,
    /// Closes epochs.
    Poke,
    /// Collects fees, and turns them into XMS for stakers.
    Fees,
    /// Adds treasury liquidity.
    Allocate,
    /// Launches genesis, finishes or cancels the sale, and pays out what they and airdrops owe the owner and stakers.
    Launch,
    /// Trades between the USDM pool and the treasury when the price is off the peg.
    Peg,
    /// Casts the votes of the bond and other delegators, and again if the chain has erased them.
    Vote,
    /// Returns delegators' rewards and unbonded funds.
    Reclaim,
    /// Pays refunds from the gateway's outboxes to their owners.
    Refund,
    /// Burns the tokens behind lost coins.
    Burn,
}

impl Job {
    /// How many times in a row the job runs while its calls succeed.
    pub(crate) fn max_rounds(self) -> usize {
        match self {
            // A foreclosure can leave a loss, and each round covers that of one maturity.
            Self::Liquidate => 20,
            // Funds are claimed first, and then returned.
            Self::Reclaim => 2,
            _ => 1,
        }
    }

    /// How many of the job's calls share a transaction.
    pub(crate) fn calls_per_transaction(self) -> usize {
        match self {
            // Thousands of overdue loans can each need a call within the hour.
            Self::Liquidate => 15,
            _ => 1,
        }
    }

    /// The job stops once the day's fees have reached this.
    pub(crate) fn spending_limit(self, max_daily_spend: Uint128) -> Uint128 {
        match self {
            // The protocol is not safe without these.
            Self::Feed | Self::Vote => max_daily_spend.saturating_add(max_daily_spend),
            // Not even those may use up the fee of a pause.
            Self::Guard => max_daily_spend.saturating_mul(Uint128::new(3)),
            // Anyone can trigger these jobs, so they must not exhaust the fee budget.
            Self::Reclaim | Self::Refund | Self::Burn => max_daily_spend / Uint128::new(2),
            // Races that rivals win cost fees too, and must leave some for the peg and redemptions.
            Self::Liquidate => max_daily_spend.saturating_sub(max_daily_spend / Uint128::new(4)),
            _ => max_daily_spend,
        }
    }
}

impl Job {
    /// Makes the calls that [`Job::due`] cannot list, because each depends on the result of the one before. That can
    /// take minutes, so it returns the block to go on with.
    pub(crate) async fn make_dependent_calls<'a>(
        self,
        run: &mut Run<'a>,
        tick: Tick<'a>,
    ) -> Result<Tick<'a>> {
        if self != Self::Liquidate {
            return Ok(tick);
        }
        if let Err(error) = liquidate::clear(run, tick).await {
            run.report(Err(error));
        }
        let shared = run.shared;
        shared.tick().await
    }

    /// The calls that the sender can make now. [`Job::Feed`] has none, because each feeder makes its own. Some jobs
    /// are done only if the keeper file has a section for them.
    pub(crate) async fn due(self, shared: &Shared, tick: Tick<'_>) -> Result<Vec<Call>> {
        match self {
            Self::Feed => Ok(vec![]),
            Self::Guard => match &shared.config.guard {
                Some(_) => guard::due(shared, tick).await,
                None => Ok(vec![]),
            },
            Self::Unwind => unwind::due(tick).await,
            Self::Settle => settle::due(tick).await,
            Self::Liquidate => overdue::due(tick).await,
            Self::Poke => poke::due(tick).await,
            Self::Fees => fees::due(tick).await,
            Self::Allocate => allocate::due(tick).await,
            Self::Vote => vote::due(tick).await,
            Self::Reclaim => reclaim::due(tick).await,
            Self::Refund => refund::due(tick).await,
            Self::Burn => burn::due(tick).await,
            Self::Launch => launch::due(tick).await,
            Self::Peg => match &shared.peg {
                Some(limits) => peg::due(tick, tick.sender, limits).await,
                None => Ok(vec![]),
            },
        }
    }
}

/// Joins the calls of the independent parts of a job. A part that cannot be queried does not hold up the others:
/// its error is returned once they have nothing to do.
fn combine(parts: impl IntoIterator<Item = Result<Vec<Call>>>) -> Result<Vec<Call>> {
    let (mut calls, mut failed) = (vec![], None);
    for part in parts {
        match part {
            Ok(found) => calls.extend(found),
            Err(error) => failed = failed.or(Some(error)),
        }
    }
    failed.filter(|_| calls.is_empty()).map_or(Ok(calls), Err)
}

/// Joins the calls for all delegators. If the search for new ones fails, those of the network file are still served.
async fn for_each_delegator(
    tick: Tick<'_>,
    due: impl AsyncFn(&Delegator) -> Result<Vec<Call>>,
) -> Result<Vec<Call>> {
    let (delegators, mut parts) = match delegator::all(tick.mars).await {
        Ok(all) => (all, vec![]),
        Err(error) => (delegator::listed(tick.network()), vec![Err(error)]),
    };
    for delegator in &delegators {
        parts.push(due(delegator).await);
    }
    combine(parts)
}

/// Whether a reward is worth twice its fee, which is in whole coins of this price.
pub fn is_worth(reward: Uint128, fee: Decimal, fee_coin_usd: Decimal) -> bool {
    let reward = Decimal::from_atomics(reward, 6).unwrap_or(Decimal::MAX);
    let cost = fee.saturating_mul(fee_coin_usd).saturating_mul(Decimal::percent(200));
    reward >= cost
}

#[cfg(test)]
mod tests {
    use mars_client::Error;

    use super::*;

    #[test]
    fn a_part_that_fails_does_not_hold_up_the_others() {
        let failed = || Err(Error::NotFound("no client".into()));
        let call = Call::new(vec![], "why");
        assert_eq!(combine([failed(), Ok(vec![call.clone()])]).unwrap(), [call]);
        assert!(matches!(combine([failed(), Ok(vec![])]), Err(Error::NotFound(_))));
        assert_eq!(combine([Ok(vec![])]).unwrap(), []);
    }

    #[test]
    fn a_reward_is_worth_twice_its_fee() {
        let worth = |reward: u128, usd: &str| {
            is_worth(Uint128::new(reward), "0.02".parse().unwrap(), usd.parse().unwrap())
        };
        assert!(worth(4_000, "0.1"));
        assert!(!worth(3_999, "0.1"));
        assert!(worth(0, "0"));
    }
}
