use mars_control::ControlError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Refusals of the incentives contract, with the value and the limit it exceeds.
///
/// Displayed like its [`Refusal`].
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// Only the swap contract can report minted LP tokens.
    NotSwap {
        sender: String,
    },
    /// The pool is not listed.
    NotMined {
        pool: String,
    },
    /// The day has not ended.
    DayRuns {
        day: u32,
        over: u64,
    },
    Claimed {
        day: u32,
    },
    /// The budget for trades does not cover the rewards of a day, uxms.
    BudgetShort {
        grant: u128,
        left: u128,
    },
    /// The oracle has no price for XMS.
    NoPrice {
        reason: String,
    },
    Control(ControlError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::NotSwap { sender } => {
                Refusal::new(Code::Unauthorized, "this needs the swap contract", sender, "swap")
            }
            Self::NotMined { pool } => Refusal::new(
                Code::WrongToken,
                "liquidity of this pool earns nothing here",
                pool,
                "the LP token of a listed pool",
            ),
            Self::DayRuns { day, over } => Refusal::new(Code::TooEarly, "the day is not over", day, over),
            Self::Claimed { day } => {
                Refusal::new(Code::Claimed, "the rewards of this day were claimed", day, "once")
            }
            Self::BudgetShort { grant, left } => {
                Refusal::new(Code::BudgetShort, "the budget does not cover the day (uxms)", grant, left)
            }
            Self::NoPrice { reason } => {
                Refusal::new(Code::NoPrice, "XMS has no usable price", reason, "a fresh price")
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
