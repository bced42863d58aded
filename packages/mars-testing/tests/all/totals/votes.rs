//! Totals of staked and vesting XMS, and of the votes that it carries.

use cosmwasm_std::Addr;
use mars_types::circulating::{Line, Run};
use mars_types::governance::Choice;

use super::recount::{Recount, accrued, packed, share};
use crate::THOUSAND;

/// A boost applies to at most 100,000 staked XMS.
const MAX_BOOSTED: u128 = 100 * THOUSAND;

struct Voter<'a> {
    account: &'a Addr,
    own: u128,
    /// Votes that others have delegated to this account.
    received: u128,
    delegate: Option<&'a Addr>,
}

fn electorate<'a>(recount: &Recount, total: u128, voters: impl Iterator<Item = Voter<'a>>) {
    let voters: Vec<Voter> = voters.collect();
    recount.equals("votes", total, voters.iter().map(|voter| voter.own));
    recount.each_equals(
        "delegated votes",
        voters.iter().map(|voter| (voter.account, voter.received)),
        voters.iter().filter_map(|voter| Some((voter.delegate?, voter.own))),
    );
}

pub fn staking(recount: &Recount) {
    use staking::state::{LEAVING, POOL, STAKERS, Staker};

    let pool = POOL.load(recount.storage()).unwrap();
    let stakers = packed!(recount, STAKERS.voters, |account| account);
    let voters = stakers.iter().map(|(account, staker)| Voter {
        account,
        own: staker.stake,
        received: staker.delegated,
        delegate: staker.delegate.as_ref(),
    });
    electorate(recount, pool.staked, voters);
    let leaving = packed!(recount, LEAVING, |account| account);
    let leaving = leaving.iter().flat_map(|(_, parts)| parts);
    recount.equals("unbonding XMS", pool.unbonding, leaving.map(|part| part.amount));

    let stakers = || stakers.iter().map(|(_, staker)| staker);
    let boost = |staker: &Staker| share(staker.stake.min(MAX_BOOSTED), staker.boost.into(), 10_000);
    recount.equals("boosts", pool.bonus, stakers().map(boost));
    // Each reward is rounded down.
    let reward =
        |staker: &Staker| staker.owed + accrued(staker.stake + boost(staker), pool.index - staker.index);
    recount.covers("unclaimed rewards", pool.unclaimed, stakers().map(reward));
}

pub fn vesting(recount: &Recount) {
    use vesting::state::{ACCOUNTS, PLANS, TOTALS, VOTERS};

    let books = TOTALS.load(recount.storage()).unwrap();
    let votes = packed!(recount, VOTERS.voters, |account| account);
    let voters = votes.iter().map(|(account, votes)| Voter {
        account,
        own: votes.own,
        received: votes.lent,
        delegate: votes.delegate.as_ref(),
    });
    electorate(recount, books.owed, voters);
    let accounts = packed!(recount, ACCOUNTS, |account| account);
    recount.each_equals(
        "votes",
        votes.iter().map(|(address, votes)| (address, votes.own)),
        accounts.iter().map(|(address, account)| (address, account.total().unwrap())),
    );

    let (held, plans, now) = (recount.held(), recount.entries(&PLANS), recount.mars.now());
    let unassigned = plans.iter().map(|(_, plan)| (plan.funded - plan.assigned).u128());
    recount.equals("unassigned XMS", held.fixed, unassigned);

    // A record learns of the launch, and drops what has fully vested, only when it is next written.
    let by_schedule = |line: &Line| {
        let start = books.launched.filter(|_| line.start == u64::MAX).unwrap_or(line.start);
        (!Line { start, ..*line }.ended(now)).then_some(((start, line.period, line.count), line.total))
    };
    let grants = accounts.iter().flat_map(|(_, account)| &account.grants);
    recount.each_equals("grants", held.lines.iter().filter_map(by_schedule), grants.filter_map(by_schedule));
    let by_period = |run: &Run| (!run.ended(now)).then_some((run.made, run.each));
    let runs = accounts.iter().flat_map(|(_, account)| &account.harvests);
    recount.each_equals("harvests", held.harvests.iter().filter_map(by_period), runs.filter_map(by_period));
}

pub fn governance(recount: &Recount) {
    use governance::state::{CASTS, LAST, Tallies, Votes, load};

    let casts = packed!(recount, CASTS, |(proposal, voter)| (*proposal, voter));
    for proposal in 1..=LAST.load(recount.storage()).unwrap() {
        let (_, Tallies { all, circulating }) = load(recount.storage(), proposal).unwrap();
        for choice in [Choice::For, Choice::Against, Choice::Abstain] {
            let tally = |votes: Votes| match choice {
                Choice::For => votes.votes_for,
                Choice::Against => votes.against,
                Choice::Abstain => votes.abstain,
            };
            let name = format!("votes for the choice {choice:?} on proposal {proposal}");
            let ballots = casts.iter().filter(|((id, _), cast)| (*id, cast.choice) == (proposal, choice));
            recount.equals(&name, tally(all), ballots.map(|(_, cast)| cast.power));
            // A ballot does not record how much of its power was staked.
            recount.covers(&name, tally(all), circulating.map(tally));
        }
    }
}
