use cosmwasm_std::{Addr, Decimal, Uint128};
use mars_access::AccessError;
use mars_types::raise::Status;
use mars_types::{Refusal, RefusalCode};
use thiserror::Error;

/// Genesis and sale errors. Each reports the offending value and the limit.
///
/// `Display` uses the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    WrongStatus {
        status: Status,
        expected: &'static str,
    },
    /// The call is outside its time window. Times are in Unix seconds.
    Window {
        what: &'static str,
        now: u64,
        limit: String,
    },
    /// The raise has not been funded with XMS yet.
    Unfunded {
        missing: Uint128,
    },
    /// The XMS funding amount is incorrect, or the raise is already funded.
    WrongFunding {
        amount: Uint128,
        expected: String,
    },
    AccountCap {
        amount: Uint128,
        cap: Uint128,
    },
    /// The account has no deposit.
    NoDeposit {
        account: Addr,
    },
    Claimed {
        what: String,
    },
    /// The raise is below its minimum. Amounts are in uusdm.
    RaiseShort {
        usdm: Uint128,
        minimum: Uint128,
    },
    /// The stablecoin price is too low to launch within two hours after deposits close.
    Credit {
        credited: Decimal,
        best: Decimal,
    },
    /// A launch in the first two hours would not accept all deposits up to the cap.
    NotAll {
        accepted: Uint128,
        wanted: Uint128,
    },
    /// The staking contract has no scheduled emission that matches the stakers' share.
    Emission {
        planned: String,
        total: Uint128,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::WrongStatus { status, expected } => {
                Refusal::new(Code::WrongStatus, "the raise has the wrong status", status, expected)
            }
            Self::Window { what, now, limit } => Refusal::new(Code::Window, *what, now, limit),
            Self::Unfunded { missing } => {
                Refusal::new(Code::BudgetShort, "the raise is not yet funded with XMS (uxms)", 0, missing)
            }
            Self::WrongFunding { amount, expected } => {
                Refusal::new(Code::WrongFunds, "the XMS funding amount is incorrect", amount, expected)
            }
            Self::AccountCap { amount, cap } => {
                Refusal::new(Code::AccountCap, "the total exceeds the per-address cap", amount, cap)
            }
            Self::NoDeposit { account } => {
                Refusal::new(Code::NotFound, "this account has no deposit", account, "a depositor")
            }
            Self::Claimed { what } => Refusal::new(Code::Claimed, "already claimed", what, "once"),
            Self::RaiseShort { usdm, minimum } => Refusal::new(
                Code::RaiseShort,
                "the launch would mint less USDM (uusdm) than the minimum",
                usdm,
                minimum,
            ),
            Self::Credit { credited, best } => Refusal::new(
                Code::LaunchTerms,
                "the stablecoin price is too low to launch in the first two hours",
                credited,
                best,
            ),
            Self::NotAll { accepted, wanted } => Refusal::new(
                Code::LaunchTerms,
                "a launch in the first two hours must accept all deposits up to the cap",
                accepted,
                wanted,
            ),
            Self::Emission { planned, total } => Refusal::new(
                Code::BudgetShort,
                "no matching staking emission (uxms) is scheduled",
                planned,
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
