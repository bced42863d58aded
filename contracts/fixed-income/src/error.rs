use cosmwasm_std::Uint128;
use mars_access::AccessError;
use mars_types::{Asset, Refusal, RefusalCode};
use thiserror::Error;

/// Fixed-income errors, each with the offending value and its limit.
///
/// `Display` uses the [`Refusal`] format.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// The protocol is in recovery mode. `since` is the start time, in Unix seconds.
    Recovery {
        since: u64,
    },
    /// The maturity's pool has no liquidity.
    EmptyPool {
        date: u64,
    },
    /// Bad debt is too high for trading. Amounts are in micro-notes.
    BadDebt {
        lost: Uint128,
        issued: Uint128,
    },
    /// The cutoff for trading or transferring notes has passed. `last` is the cutoff, in Unix seconds.
    DateClosed {
        now: u64,
        last: u64,
    },
    /// The notes do not mature until `from`, in Unix seconds.
    TooEarly {
        now: u64,
        from: u64,
    },
    /// The trade exceeds the pool's note balance or its borrowing capacity.
    LiquidityShort {
        what: &'static str,
        notes: Uint128,
        available: Uint128,
    },
    /// The cost exceeds the USDM sent.
    MaxIn {
        cost: Uint128,
        max: Uint128,
    },
    /// A deposit needs more of the sender's own notes than they allowed. Amounts are in micro-notes.
    MaxNotes {
        notes: Uint128,
        max: Uint128,
    },
    /// An amount is below its minimum. `what` names the amount and its unit.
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
    /// The loan would exceed the maximum LTV. `limit` is the borrowing limit; both amounts are in uusdm.
    CollateralShort {
        debt: Uint128,
        limit: Uint128,
    },
    /// The loan cannot be liquidated until its debt exceeds `limit`. Both amounts are in uusdm.
    Healthy {
        debt: Uint128,
        limit: Uint128,
    },
    NoPrice {
        asset: Asset,
        reason: String,
    },
    /// An asset that secures this maturity's debt has no price.
    Unpriced {
        asset: Asset,
    },
    /// The last oracle price is too recent for an auction: it must be at least `min` seconds old.
    PriceTooRecent {
        price_age: u64,
        min: u64,
    },
    /// The oracle's speed limit keeps the collateral price from following the reports.
    PriceLimited {
        asset: Asset,
    },
    /// `until` is the end of the pause in Unix seconds, if it has one.
    PausedInTreasury {
        asset: Asset,
        until: Option<u64>,
    },
    /// The loan cannot be auctioned or foreclosed until `from`, in Unix seconds.
    NotOverdue {
        now: u64,
        from: u64,
    },
    /// The pool has no notes for lenders to buy.
    NothingBorrowed,
    /// The account has no unclaimed payout.
    NothingToClaim,
    /// The collateral price depends on a swap pool.
    PoolPrice {
        asset: Asset,
        pool: u32,
    },
    /// Only the owner can raise a cap.
    CapRaise {
        cap: Uint128,
        current: Uint128,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Recovery { since } => {
                Refusal::new(Code::Recovery, "the protocol is in recovery", since, "no recovery")
            }
            Self::EmptyPool { date } => {
                Refusal::new(Code::EmptyPool, "this maturity has no liquidity", date, "a funded pool")
            }
            Self::BadDebt { lost, issued } => Refusal::new(
                Code::BadDebt,
                "this maturity has too much bad debt",
                lost,
                format!("0.1% of {issued}"),
            ),
            Self::DateClosed { now, last } => {
                Refusal::new(Code::DateClosed, "the maturity is too close or has passed", now, last)
            }
            Self::TooEarly { now, from } => {
                Refusal::new(Code::TooEarly, "the notes have not matured", now, from)
            }
            Self::LiquidityShort { what, notes, available } => {
                Refusal::new(Code::LiquidityShort, *what, notes, available)
            }
            Self::MaxIn { cost, max } => {
                Refusal::new(Code::MaxIn, "the cost (uusdm) exceeds the amount sent", cost, max)
            }
            Self::MaxNotes { notes, max } => Refusal::new(
                Code::MaxIn,
                "the deposit takes too many of the sender's notes (10^-6)",
                notes,
                max,
            ),
            Self::BelowMinimum { what, amount, min } => {
                Refusal::new(Code::TooSmall, format!("{what} is too small"), amount, min)
            }
            Self::NotListed { asset } => Refusal::new(
                Code::NotListed,
                "this asset is not accepted as collateral for new debt",
                asset,
                "an enabled asset",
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
                "the debt (uusdm) would exceed the maximum LTV",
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
                "trading is suspended while a collateral asset has no price",
                asset,
                "a fresh price",
            ),
            Self::PriceTooRecent { price_age, min } => Refusal::new(
                Code::WrongStatus,
                "the collateral price is too recent for an auction (age in seconds)",
                price_age,
                min,
            ),
            Self::PriceLimited { asset } => Refusal::new(
                Code::NoPrice,
                "a collateral price is still catching up with a sudden move",
                asset,
                "a price within the speed limit",
            ),
            Self::PausedInTreasury { asset, until } => Refusal::new(
                Code::Paused,
                "a collateral asset is paused in the treasury",
                asset,
                until.map_or_else(|| "owner".into(), |until| until.to_string()),
            ),
            Self::NotOverdue { now, from } => {
                Refusal::new(Code::TooEarly, "the loan has not been overdue for long enough", now, from)
            }
            Self::NothingBorrowed => Refusal::new(
                Code::LiquidityShort,
                "the pool has no notes for sale; provide liquidity instead",
                0,
                "notes in the pool",
            ),
            Self::NothingToClaim => {
                Refusal::new(Code::TooSmall, "the account has nothing to claim for this maturity", 0, "more")
            }
            Self::PoolPrice { asset, pool } => Refusal::new(
                Code::SourceForbidden,
                format!("the price of {asset} depends on a pool"),
                pool,
                "a feeder price",
            ),
            Self::CapRaise { cap, current } => {
                Refusal::new(Code::LimitRaise, "this message can only lower the cap", cap, current)
            }
            Self::Access(error) => error.into(),
        }
    }
}

mars_access::contract_error!(ContractError);
