use cosmwasm_std::Uint128;
use mars_access::AccessError;
use mars_types::{Bps, Refusal, RefusalCode};
use thiserror::Error;

/// Delegator errors, displayed in the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    Undecided {
        proposal: u64,
    },
    /// The operation (`what`) requires a different type of staking venue (`needs`).
    WrongVenue {
        what: &'static str,
        needs: &'static str,
    },
    /// The treasury is not known to be fully backed. `coverage` is in basis points, or `None` if an
    /// asset has no price.
    CoverageShort {
        coverage: Option<Uint128>,
    },
    Recovery,
    /// Only the owner can unstake less than the full amount.
    PartialUnstake {
        amount: Uint128,
        staked: Uint128,
    },
    Access(AccessError),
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
                Refusal::new(Code::WrongVenue, "not supported by this staking venue", what, needs)
            }
            Self::CoverageShort { coverage } => Refusal::new(
                Code::CoverageShort,
                "treasury coverage (bp) is unknown or too low for staking",
                coverage.map_or_else(|| "unknown".into(), |coverage| coverage.to_string()),
                Bps::ONE.0,
            ),
            Self::Recovery => Refusal::new(
                Code::Recovery,
                "treasury assets cannot be staked in recovery mode",
                "recovery",
                "no recovery",
            ),
            Self::PartialUnstake { amount, staked } => {
                Refusal::new(Code::WrongAmount, "only the owner can unstake partially", amount, staked)
            }
            Self::Access(error) => error.into(),
        }
    }
}

mars_access::contract_error!(ContractError);
