use cosmwasm_std::{HexBinary, Uint128};
use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Airdrop errors, each with the offending value and its limit.
///
/// `Display` uses the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// The claim window does not allow this operation now. Times are in Unix seconds.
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
    /// The Merkle proof does not match the campaign's root.
    Proof {
        found: HexBinary,
        root: HexBinary,
    },
    /// The claim exceeds the campaign's remaining balance.
    BudgetShort {
        amount: Uint128,
        left: Uint128,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Window { what, now, limit } => Refusal::new(Code::Window, *what, now, limit),
            Self::Claimed { index } => {
                Refusal::new(Code::Claimed, "this allocation is already claimed", index, "once")
            }
            Self::ProofLength { hashes, expected } => {
                Refusal::new(Code::Proof, "the Merkle proof has the wrong length", hashes, expected)
            }
            Self::Proof { found, root } => Refusal::new(
                Code::Proof,
                "the Merkle proof is invalid for this account and amount",
                found,
                root,
            ),
            Self::BudgetShort { amount, left } => {
                Refusal::new(Code::BudgetShort, "the claim (uxms) exceeds the campaign balance", amount, left)
            }
            Self::Access(error) => error.into(),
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
    AccessError: From<E>,
{
    fn from(error: E) -> Self {
        Self::Access(error.into())
    }
}
