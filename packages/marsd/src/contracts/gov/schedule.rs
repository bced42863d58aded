//! Steps of a proposal that are only possible at certain times. If it is too early, the command says when to
//! come back, or waits.

use std::fmt::Display;
use std::time::Duration;

use mars_format::figures::{grouped, span, utc};
use mars_inspect::governance::standing::step_command;
use mars_types::governance::{ProposalResponse, Status, TIMELOCK_BLOCKS};
use mars_types::{Refusal, RefusalCode};
use tokio::time::Instant;

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::flags::TxArgs;

/// Steps of a proposal, in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Step {
    Vote,
    Queue,
    Execute,
}

/// Why a step is not possible yet.
#[derive(Debug, PartialEq, Eq)]
pub enum TooEarly {
    /// What has to happen first, and its block time.
    Until(&'static str, u64),
    /// The proposal passed, but its timelock has not started.
    NotQueued,
}

impl Step {
    /// Returns when the step is possible, or never will be, in which case the contract gives the reason.
    /// Unless `wait` is set, fails immediately if it is too early.
    pub async fn when_possible(
        self,
        context: &Context,
        proposal: u64,
        wait: bool,
        tx: &TxArgs,
    ) -> Result<(), Failure> {
        if !wait && !tx.flags.simulates() {
            return Ok(());
        }
        let (mut since, mut height) = (Instant::now(), 0);
        let mut timeout: Option<Duration> = None;
        loop {
            // Read first, so that the proposal's status is not older than this time.
            let now = context.now().await?;
            let found = context.governance().proposal(proposal).await?;
            let Some(too_early) = self.too_early(&found) else {
                return Ok(());
            };
            let reject = |advice: String| {
                let refusal = Refusal::new(
                    RefusalCode::WrongStatus,
                    "the proposal's status does not allow this",
                    found.status,
                    self.required_status(),
                );
                Err(Failure::WouldRefuse { refusal: Box::new(refusal), advice: Some(advice) })
            };
            let (what, time) = match too_early {
                TooEarly::NotQueued => {
                    return reject(format!("start its timelock first: marsd tx gov queue {proposal}"));
                }
                TooEarly::Until(what, time) => (what, time),
            };
            let left = time.saturating_sub(now);
            let lacks_blocks = left == 0 && found.status == Status::Queued;
            let when = if lacks_blocks {
                let blocks = grouped(&TIMELOCK_BLOCKS.to_string());
                format!("its timelock ends once the chain has made {blocks} blocks since it was queued")
            } else {
                format!("{what} at {}, in {}", utc(time), span(left))
            };
            if !wait {
                return reject(format!("{when}; use --wait to wait for it"));
            }
            // Nobody knows how long the blocks take, so each new one restarts the timeout.
            if lacks_blocks {
                let latest = context.chain().status().await?.height;
                if latest > height {
                    (since, height) = (Instant::now(), latest);
                    timeout = timeout.map(|_| tx.flags.timeout);
                }
            }
            let timeout = *timeout.get_or_insert_with(|| {
                context.say(format!("waiting: {when}"));
                Duration::from_secs(left).saturating_add(tx.flags.timeout)
            });
            if since.elapsed() > timeout {
                return reject(format!(
                    "{when}, but the chain's time does not advance; is it producing blocks?"
                ));
            }
            context.chain().sleep(Duration::from_secs(left.clamp(1, 5))).await;
        }
    }

    pub fn too_early(self, proposal: &ProposalResponse) -> Option<TooEarly> {
        match (self, proposal.status) {
            (Self::Vote, Status::Pending) => Some(TooEarly::Until("voting begins", proposal.starts)),
            (Self::Queue | Self::Execute, Status::Pending | Status::Active) => {
                Some(TooEarly::Until("voting ends", proposal.ends))
            }
            (Self::Execute, Status::Succeeded) if !proposal.messages.is_empty() => Some(TooEarly::NotQueued),
            (Self::Execute, Status::Queued) => {
                proposal.eta.map(|eta| TooEarly::Until("its timelock ends", eta))
            }
            _ => None,
        }
    }

    pub fn command(self, proposal: impl Display) -> String {
        let (name, choice) = match self {
            Self::Vote => ("vote", " yes"),
            Self::Queue => ("queue", ""),
            Self::Execute => ("execute", ""),
        };
        step_command(&format!("{name} {proposal}{choice}"))
    }

    /// The status that the contract requires for the step.
    fn required_status(self) -> Status {
        match self {
            Self::Vote => Status::Active,
            Self::Queue => Status::Succeeded,
            Self::Execute => Status::Ready,
        }
    }
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::{Addr, BankMsg, Uint128};
    use mars_types::governance::Tally;

    use super::*;

    #[test]
    fn each_status_determines_what_to_wait_for() {
        let none = Uint128::zero();
        let mut proposal = ProposalResponse {
            proposal: 1,
            status: Status::Pending,
            proposer: Addr::unchecked("mars1"),
            title: String::new(),
            description: String::new(),
            messages: vec![BankMsg::Burn { amount: vec![] }.into()],
            dry_run: None,
            heavy: false,
            snapshot_height: 1,
            supply: none,
            quorum: none,
            tally: Tally { votes_for: none, against: none, abstain: none },
            starts: 10,
            ends: 20,
            eta: None,
            expires: 40,
            closed_at: None,
        };
        let mut too_early = |status, eta| {
            (proposal.status, proposal.eta) = (status, eta);
            [Step::Vote, Step::Queue, Step::Execute].map(|step| step.too_early(&proposal))
        };
        let ends = || Some(TooEarly::Until("voting ends", 20));
        assert_eq!(
            too_early(Status::Pending, None),
            [Some(TooEarly::Until("voting begins", 10)), ends(), ends()]
        );
        assert_eq!(too_early(Status::Active, None), [None, ends(), ends()]);
        assert_eq!(too_early(Status::Succeeded, None), [None, None, Some(TooEarly::NotQueued)]);
        let eta = Some(TooEarly::Until("its timelock ends", 30));
        assert_eq!(too_early(Status::Queued, Some(30)), [None, None, eta]);
        assert_eq!(too_early(Status::Ready, Some(30)), [None, None, None]);
        assert_eq!(too_early(Status::Defeated, None), [None, None, None]);
    }
}
