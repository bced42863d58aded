use cosmwasm_std::Uint128;
use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Staking errors, each with the rejected value and the limit.
///
/// Errors are displayed in the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// No unbonding entry has matured. `release` is the earliest release time, if any.
    Unreleased {
        now: u64,
        release: Option<u64>,
    },
    /// Only the fee collector or the owner can fund a buyback.
    NotPayer {
        sender: String,
    },
    /// No emission is awaiting funding.
    NothingPlanned {
        amount: Uint128,
    },
    WrongFunding {
        amount: Uint128,
        total: Uint128,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Unreleased { now, release } => Refusal::new(
                Code::Unreleased,
                "nothing has finished unbonding",
                now,
                release.map_or_else(|| "nothing unbonds".into(), |release| release.to_string()),
            ),
            Self::NotPayer { sender } => Refusal::new(
                Code::Unauthorized,
                "only the collector or the owner can do this",
                sender,
                "collector",
            ),
            Self::NothingPlanned { amount } => {
                Refusal::new(Code::NotFound, "no emission is awaiting funding", amount, "a planned emission")
            }
            Self::WrongFunding { amount, total } => Refusal::new(
                Code::InvalidInput,
                "the amount (uxms) must equal the total scheduled emission",
                amount,
                total,
            ),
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
