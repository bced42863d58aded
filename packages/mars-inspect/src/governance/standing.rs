//! Says why a proposal has its status, and what happens next.

use futures_util::join;
use mars_client::network::names::DAO;
use mars_client::protocol::older;
use mars_client::{Error, Mars};
use mars_format::figures::utc;
use mars_types::governance::{ProposalResponse, Status, Tally, TimelockResponse};

/// A proposal, with what decides its outcome.
pub struct Standing {
    pub proposal: ProposalResponse,
    /// The votes of circulating XMS, if they need a majority of their own.
    pub circulating: Option<Tally>,
    /// Until it is queued.
    pub timelock: Option<TimelockResponse>,
}

impl Standing {
    pub async fn query(mars: &Mars, id: u64) -> Result<Self, Error> {
        let dao = mars.contract(DAO)?;
        let (proposal, circulating) =
            join!(mars.governance().proposal(id), older::circulating_votes(mars.chain(), dao, id));
        let (proposal, circulating) = (proposal?, circulating?);
        let unqueued = matches!(proposal.status, Status::Pending | Status::Active | Status::Succeeded);
        let timelock = match unqueued && !proposal.messages.is_empty() {
            true => older::timelock(mars.chain(), dao, &proposal.messages).await?,
            false => None,
        };
        Ok(Self { proposal, circulating, timelock })
    }

    /// The earliest time at which an open proposal can be executed.
    pub fn executable(&self, now: u64) -> u64 {
        let timelock = self.timelock.as_ref().map_or(0, |timelock| timelock.seconds);
        self.proposal.eta.unwrap_or(self.proposal.ends).max(now).saturating_add(timelock)
    }

    pub fn explain(&self, mars: &Mars) -> Result<String, Error> {
        let ProposalResponse { proposal: id, status, quorum, tally, starts, ends, expires, .. } =
            self.proposal;
        let votes = |Tally { votes_for, against, .. }| -> Result<String, Error> {
            Ok(format!(
                "{} for and {} against",
                mars.show_token("xms", votes_for)?,
                mars.show_token("xms", against)?
            ))
        };
        let ended = format!("voting ended at {} with {}", utc(ends), votes(tally)?);
        let next = |step: &str| format!("next: {}", step_command(&format!("{step} {id}")));
        Ok(match status {
            Status::Pending => format!("voting begins at {}; see marsd tx gov vote --help", utc(starts)),
            Status::Active => format!("voting ends at {}; see marsd tx gov vote --help", utc(ends)),
            Status::Defeated if tally.votes_for < quorum => {
                format!("{ended}, so it missed the quorum of {} in favor", mars.show_token("xms", quorum)?)
            }
            Status::Defeated => match self.circulating.filter(|_| tally.votes_for >= tally.against) {
                Some(circulating) => format!(
                    "{ended}, but it also needed a majority of the circulating votes, which were {}",
                    votes(circulating)?
                ),
                None => format!("{ended}, so it had no majority"),
            },
            Status::Succeeded if self.proposal.messages.is_empty() => {
                format!("{ended}; it passed, and has no messages to queue or execute")
            }
            Status::Succeeded => format!("{ended}; it passed; {}", next("queue")),
            Status::Queued | Status::Ready => {
                format!("{ended}; it is already queued; {}", next("execute"))
            }
            Status::Expired => {
                let step = if self.proposal.eta.is_some() { "executed" } else { "queued" };
                format!(
                    "{ended}; it passed, but nobody {step} it by {}, so it must be proposed again",
                    utc(expires)
                )
            }
            Status::Executed | Status::Vetoed | Status::Cancelled => {
                let when = self.proposal.closed_at.map(|time| format!(" at {}", utc(time)));
                format!("it was {status}{}, with {}", when.unwrap_or_default(), votes(tally)?)
            }
        })
    }
}

/// The command that takes a step, such as `queue 7`, as soon as it is possible.
pub fn step_command(step: &str) -> String {
    format!("marsd tx gov {step} --wait --from KEY")
}
