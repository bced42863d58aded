use cosmwasm_std::Uint128;
use mars_access::AccessError;
use mars_types::governance::Status;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Errors returned by the MarsDAO, each with its value and limit.
///
/// Errors are displayed in the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// The proposer's voting power is below the proposal threshold.
    PowerShort {
        power: Uint128,
        min: Uint128,
    },
    NoPower {
        voter: String,
        height: u64,
    },
    Voted {
        voter: String,
        proposal: u64,
    },
    /// The proposal is not in one of the `allowed` statuses.
    WrongStatus {
        status: Status,
        allowed: &'static str,
    },
    /// The proposer already has an undecided proposal.
    Undecided {
        proposal: u64,
    },
    /// The sender cannot cancel the proposal. The proposer can cancel before voting starts, and
    /// anyone can once the proposer's voting power falls below `min`.
    CannotCancel {
        sender: String,
        power: Uint128,
        min: Uint128,
    },
    NotGuardian {
        sender: String,
    },
    /// The proposal only replaces the guardian, so it cannot be vetoed.
    BeyondVeto {
        proposal: u64,
    },
    /// One of the proposal's messages failed with `error`.
    MessageFailed {
        proposal: u64,
        message: u64,
        error: String,
    },
    UnknownReply {
        id: u64,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::PowerShort { power, min } => {
                Refusal::new(Code::PowerShort, "the voting power (uxms) is too low to propose", power, min)
            }
            Self::NoPower { voter, height } => Refusal::new(
                Code::NoPower,
                "the account had no voting power at the snapshot height",
                voter,
                height,
            ),
            Self::Voted { voter, proposal } => Refusal::new(
                Code::Voted,
                format!("the account has already voted on proposal {proposal}"),
                voter,
                "once",
            ),
            Self::WrongStatus { status, allowed } => {
                Refusal::new(Code::WrongStatus, "the proposal's status does not allow this", status, allowed)
            }
            Self::Undecided { proposal } => Refusal::new(
                Code::TooMany,
                "the proposer already has an undecided proposal",
                proposal,
                "one at a time",
            ),
            Self::CannotCancel { sender, power, min } => Refusal::new(
                Code::Unauthorized,
                format!("the proposer still has enough voting power ({power} of {min} uxms)"),
                sender,
                "the proposer, before voting starts",
            ),
            Self::NotGuardian { sender } => {
                Refusal::new(Code::Unauthorized, "only the guardian can do this", sender, "guardian")
            }
            Self::BeyondVeto { proposal } => Refusal::new(
                Code::BeyondVeto,
                "the guardian cannot veto its own replacement",
                proposal,
                "other proposals",
            ),
            Self::MessageFailed { proposal, message, error } => Refusal::new(
                Code::MessageFailed,
                format!("proposal {proposal} failed with {}", escape_error(error)),
                format!("message {message}"),
                "every message must succeed",
            ),
            Self::UnknownReply { id } => Refusal::new(Code::Chain, format!("unknown reply {id}"), "", ""),
            Self::Access(error) => error.into(),
        }
    }
}

/// Escapes another contract's error so that clients cannot mistake it for this contract's.
fn escape_error(error: &str) -> String {
    error.replace(": ", " / ").replace('(', "[").replace(')', "]")
}

mars_access::contract_error!(ContractError);
