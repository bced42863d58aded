use cosmwasm_std::Uint128;
use mars_control::ControlError;
use mars_types::{Asset, Refusal, RefusalCode};
use thiserror::Error;

/// Refusals of fixed income, with the value and the limit it exceeds.
///
/// Displayed like its [`Refusal`].
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// Block time since which a recovery is running.
    Recovery {
        since: u64,
    },
    /// The date has no provider.
    EmptyPool {
        date: u64,
    },
    /// In 10^-6 notes.
    BadDebt {
        lost: Uint128,
        issued: Uint128,
    },
    /// `last` is the last block time at which this was possible.
    DateClosed {
        now: u64,
        last: u64,
    },
    /// Possible from this block time on.
    TooEarly {
        now: u64,
        from: u64,
    },
    /// The pool has fewer notes, or no room for more.
    LiquidityShort {
        what: &'static str,
        notes: Uint128,
        available: Uint128,
    },
    MaxIn {
        cost: Uint128,
        max: Uint128,
    },
    /// `what` names the unit.
    BelowMinimum {
        what: &'static str,
        amount: Uint128,
        min: Uint128,
    },
    NotListed {
        asset: Asset,
    },
    AlreadyListed {
        asset: Asset,
    },
    DebtCap {
        debt: Uint128,
        cap: Uint128,
    },
    /// `limit` is the maximum debt for the collateral. Both in uusdm.
    CollateralShort {
        debt: Uint128,
        limit: Uint128,
    },
    /// `limit` is the debt above which the loan can be liquidated. Both in uusdm.
    Healthy {
        debt: Uint128,
        limit: Uint128,
    },
    NoPrice {
        asset: Asset,
        reason: String,
    },
    /// This asset secures notes of the date, and has no price.
    Unpriced {
        asset: Asset,
    },
    /// An auction is only for collateral that has had no price for `min` seconds.
    HasPrice {
        silence: u64,
        min: u64,
    },
    PausedInTreasury {
        asset: Asset,
    },
    /// Only in a recovery.
    NoRecovery,
    /// Possible from this block time on, if the loan is still unpaid.
    NotOverdue {
        now: u64,
        from: u64,
    },
    /// Lenders can only buy notes that somebody has sold to the pool.
    NothingBorrowed,
    /// The account's notes have received all that was paid in so far.
    NothingToClaim,
    /// A pool takes part in the price of the collateral.
    PoolPrice {
        asset: Asset,
        pool: u32,
    },
    /// Only the owner can raise a cap.
    CapRaise {
        cap: Uint128,
        current: Uint128,
    },
    Control(ControlError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Recovery { since } => {
                Refusal::new(Code::Recovery, "the protocol is in recovery", since, "no recovery")
            }
            Self::EmptyPool { date } => {
                Refusal::new(Code::EmptyPool, "nobody has provided to this date", date, "a provider")
            }
            Self::BadDebt { lost, issued } => Refusal::new(
                Code::BadDebt,
                "too many notes of this date are lost",
                lost,
                format!("a thousandth of {issued}"),
            ),
            Self::DateClosed { now, last } => {
                Refusal::new(Code::DateClosed, "this date is too close or over", now, last)
            }
            Self::TooEarly { now, from } => Refusal::new(Code::TooEarly, "the date has not come", now, from),
            Self::LiquidityShort { what, notes, available } => {
                Refusal::new(Code::LiquidityShort, *what, notes, available)
            }
            Self::MaxIn { cost, max } => {
                Refusal::new(Code::MaxIn, "this costs more USDM (uusdm) than was sent", cost, max)
            }
            Self::BelowMinimum { what, amount, min } => {
                Refusal::new(Code::TooSmall, format!("{what} is too small"), amount, min)
            }
            Self::NotListed { asset } => Refusal::new(
                Code::NotListed,
                "this asset is not accepted as collateral for new debt",
                asset,
                "an open one",
            ),
            Self::AlreadyListed { asset } => Refusal::new(
                Code::AlreadyListed,
                "this asset is already accepted as collateral",
                asset,
                "once",
            ),
            Self::DebtCap { debt, cap } => {
                Refusal::new(Code::DebtCap, "the debt against this asset would exceed its cap", debt, cap)
            }
            Self::CollateralShort { debt, limit } => Refusal::new(
                Code::CollateralShort,
                "the debt (uusdm) would be too high for the collateral",
                debt,
                limit,
            ),
            Self::Healthy { debt, limit } => Refusal::new(
                Code::Healthy,
                "the loan is not late, and its debt (uusdm) is within the limit",
                debt,
                limit,
            ),
            Self::NoPrice { asset, reason } => {
                Refusal::new(Code::NoPrice, format!("{asset} has no usable price"), reason, "a fresh price")
            }
            Self::Unpriced { asset } => Refusal::new(
                Code::NoPrice,
                "notes are not traded while collateral behind them has no price",
                asset,
                "a fresh price",
            ),
            Self::HasPrice { silence, min } => Refusal::new(
                Code::WrongStatus,
                "the last price of the collateral is too recent (seconds) for an auction",
                silence,
                min,
            ),
            Self::PausedInTreasury { asset } => Refusal::new(
                Code::Paused,
                "an asset that is paused in the treasury secures no new debt",
                asset,
                "its pause ends",
            ),
            Self::NoRecovery => Refusal::new(
                Code::NoRecovery,
                "loans are foreclosed only in a recovery",
                "none",
                "a recovery",
            ),
            Self::NotOverdue { now, from } => {
                Refusal::new(Code::TooEarly, "the loan has not been overdue for long enough", now, from)
            }
            Self::NothingBorrowed => Refusal::new(
                Code::LiquidityShort,
                "no loans of this date are waiting for a lender; provide to its pool instead",
                0,
                "notes in the pool",
            ),
            Self::NothingToClaim => Refusal::new(
                Code::TooSmall,
                "the account has no notes of this date, or borrowers have paid nothing more for them yet",
                0,
                "more",
            ),
            Self::PoolPrice { asset, pool } => Refusal::new(
                Code::SourceForbidden,
                format!("the price of {asset} depends on a pool"),
                pool,
                "no pool",
            ),
            Self::CapRaise { cap, current } => {
                Refusal::new(Code::LimitRaise, "this can only lower the cap", cap, current)
            }
            Self::Control(error) => error.into(),
        }
    }
}

mars_control::contract_error!(ContractError);
