use cosmwasm_std::Uint128;
use mars_control::ControlError;
use mars_types::{Bps, Refusal, RefusalCode};
use thiserror::Error;

/// Refusals of a delegator. An error displays as the [`Refusal`] that it converts to.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    Undecided {
        proposal: u64,
    },
    /// `what` is possible only at the venue that it `needs`.
    WrongVenue {
        what: &'static str,
        needs: &'static str,
    },
    /// In bp; none if an asset has no price.
    CoverageShort {
        coverage: Option<Uint128>,
    },
    Recovery,
    /// Others than the owner must unstake everything.
    PartialUnstake {
        amount: Uint128,
        staked: Uint128,
    },
    Control(ControlError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Undecided { proposal } => Refusal::new(
                Code::Undecided,
                "the owner has not decided how to vote",
                proposal,
                "a decided proposal",
            ),
            Self::WrongVenue { what, needs } => {
                Refusal::new(Code::WrongVenue, "this needs another venue", what, needs)
            }
            Self::CoverageShort { coverage } => Refusal::new(
                Code::CoverageShort,
                "only surplus can be staked, and the coverage (bp) is low or unknown",
                coverage.map_or_else(|| "unknown".into(), |coverage| coverage.to_string()),
                Bps::ONE.0,
            ),
            Self::Recovery => Refusal::new(
                Code::Recovery,
                "the treasury's assets cannot be staked now",
                "recovery",
                "no recovery",
            ),
            Self::PartialUnstake { amount, staked } => {
                Refusal::new(Code::WrongAmount, "only the owner can unstake a part", amount, staked)
            }
            Self::Control(error) => error.into(),
        }
    }
}

mars_control::contract_error!(ContractError);
