use cosmwasm_std::{HexBinary, Uint128};
use mars_control::ControlError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Refusals of the airdrop contract, with the value and the limit it exceeds.
///
/// Displayed like its [`Refusal`].
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// Block times, seconds.
    Window {
        what: &'static str,
        now: u64,
        limit: String,
    },
    Claimed {
        index: u32,
    },
    ProofLength {
        hashes: usize,
        expected: u32,
    },
    /// The leaf and the proof do not result in the root of the campaign.
    Proof {
        found: HexBinary,
        root: HexBinary,
    },
    BudgetShort {
        amount: Uint128,
        left: Uint128,
    },
    Control(ControlError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Window { what, now, limit } => Refusal::new(Code::Window, *what, now, limit),
            Self::Claimed { index } => {
                Refusal::new(Code::Claimed, "this place of the list was claimed", index, "once")
            }
            Self::ProofLength { hashes, expected } => {
                Refusal::new(Code::Proof, "the Merkle proof has the wrong length", hashes, expected)
            }
            Self::Proof { found, root } => Refusal::new(
                Code::Proof,
                "this account and amount are not at this place of the list",
                found,
                root,
            ),
            Self::BudgetShort { amount, left } => {
                Refusal::new(Code::BudgetShort, "the campaign has less left (uxms)", amount, left)
            }
            Self::Control(error) => error.into(),
        }
    }
}

impl From<ContractError> for Refusal {
    fn from(error: ContractError) -> Self {
        error.refusal()
    }
}

impl<E> From<E> for ContractError
where
    ControlError: From<E>,
{
    fn from(error: E) -> Self {
        Self::Control(error.into())
    }
}
