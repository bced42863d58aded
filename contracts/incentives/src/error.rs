use mars_access::AccessError;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Incentives contract errors, each with the offending value and its limit.
///
/// `Display` uses the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// Only the swap contract can report minted LP tokens.
    NotSwap {
        sender: String,
    },
    /// The pool is not listed for liquidity rewards.
    NotMined {
        pool: String,
    },
    /// Trading rewards cannot be claimed until the day ends. `over` is its end, in Unix seconds.
    DayRuns {
        day: u32,
        over: u64,
    },
    Claimed {
        day: u32,
    },
    /// The trading reward budget cannot cover the day's rewards. Amounts are in uxms.
    BudgetShort {
        grant: u128,
        left: u128,
    },
    /// The oracle has no price for XMS.
    NoPrice {
        reason: String,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::NotSwap { sender } => {
                Refusal::new(Code::Unauthorized, "only the swap contract can do this", sender, "swap")
            }
            Self::NotMined { pool } => Refusal::new(
                Code::WrongToken,
                "this pool is not listed for rewards",
                pool,
                "the LP token of a listed pool",
            ),
            Self::DayRuns { day, over } => {
                Refusal::new(Code::TooEarly, "the trading day has not ended", day, over)
            }
            Self::Claimed { day } => {
                Refusal::new(Code::Claimed, "this day's rewards were already claimed", day, "once")
            }
            Self::BudgetShort { grant, left } => {
                Refusal::new(Code::BudgetShort, "the day's rewards (uxms) exceed the budget", grant, left)
            }
            Self::NoPrice { reason } => {
                Refusal::new(Code::NoPrice, "XMS has no usable price", reason, "a fresh price")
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
