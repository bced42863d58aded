use cosmwasm_std::{Addr, Decimal, Uint128};
use mars_access::AccessError;
use mars_types::launch::not_genesis;
use mars_types::treasury::MIN_CLAIM;
use mars_types::{Asset, Refusal, RefusalCode};
use thiserror::Error;

/// Treasury errors. Each reports the offending value and the limit.
///
/// Errors are formatted through [`Refusal`].
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    NotListed {
        asset: String,
    },
    AlreadyListed {
        asset: String,
    },
    Access(AccessError),
    NoPrice {
        asset: String,
        reason: String,
    },
    BelowStableGate {
        median: Decimal,
        gate: Decimal,
    },
    BootstrapLevelOne {
        external: Uint128,
        floor: Uint128,
    },
    ClassLimit {
        value: Uint128,
        room: Uint128,
    },
    AssetCap {
        held: Uint128,
        cap: Uint128,
    },
    MintLimit {
        usdm: Uint128,
        left: Uint128,
    },
    SupplyCap {
        user_owned: Uint128,
        cap: Uint128,
    },
    /// The daily spending limit is exceeded. Amounts are in µUSD.
    SpendLimit {
        worth: Uint128,
        left: Uint128,
    },
    CoverageShort {
        user_owned: Uint128,
        external: Uint128,
    },
    EpochBudget {
        usdm: Uint128,
        left: Uint128,
    },
    DayBudget {
        usdm: Uint128,
        left: Uint128,
    },
    NoFeesPayable,
    /// The exit needs more than the assets outside pools.
    ExitTooLarge {
        usdm: Uint128,
        left: Uint128,
    },
    ReserveShort {
        xms: Uint128,
        reserve: Uint128,
    },
    ReserveLocked {
        worth: Uint128,
        min: Uint128,
    },
    QueueNotEmpty {
        waiting: Uint128,
    },
    QueueAhead {
        waiting: Uint128,
    },
    ClaimMinimum {
        rest: Uint128,
    },
    Recovery {
        since: u64,
    },
    NoRecovery,
    /// The pool price is too far from the oracle price. Prices are in USD, and `price` is none if the pool
    /// has no price.
    PoolPrice {
        pool: u32,
        price: Option<Decimal>,
        oracle: Decimal,
    },
    SliceLimit {
        slice: Uint128,
        max: Uint128,
    },
    PositionCap {
        worth: Uint128,
        cap: Uint128,
    },
    ExitOnly {
        pool: u32,
    },
    OwnerOnlyDeposits {
        pool: u32,
    },
    HeldShort {
        asset: String,
        amount: Uint128,
        held: Uint128,
    },
    NotGenesis {
        sender: Addr,
    },
    /// The launch has already taken place.
    Launched {
        at: u64,
    },
    LaunchTerms {
        what: &'static str,
        value: String,
        limit: String,
    },
    /// The genesis contract's payment differs from the accepted amount.
    LaunchPayment {
        amount: Uint128,
        accepted: Uint128,
    },
    Stress,
    LimitRaise {
        what: &'static str,
        asked: String,
        limit: String,
    },
    RatioStep {
        asked: String,
        limit: String,
    },
    /// The XMS price is too far from its TWAP to pay queued claims. Prices are in USD.
    ClaimPrice {
        price: Decimal,
        max: Decimal,
    },
}

impl ContractError {
    pub fn no_price(asset: &Asset, reason: &Refusal) -> Self {
        let Refusal { message, value, limit, .. } = reason;
        // An error from a failed oracle query has no limit to report.
        let figures = if limit.is_empty() { String::new() } else { format!(": {value} of {limit}") };
        Self::NoPrice { asset: asset.to_string(), reason: format!("{message}{figures}") }
    }

    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::NotListed { asset } => {
                Refusal::new(Code::NotListed, "the asset is not accepted", asset, "listed assets")
            }
            Self::NotGenesis { sender } => not_genesis(sender),
            Self::Launched { at } => Refusal::new(
                Code::WrongStatus,
                "the protocol has already been launched",
                format!("launched at {at}"),
                "before the launch",
            ),
            Self::LaunchTerms { what, value, limit } => Refusal::new(Code::LaunchTerms, *what, value, limit),
            Self::LaunchPayment { amount, accepted } => Refusal::new(
                Code::WrongFunds,
                "the payment is not the required launch amount",
                amount,
                accepted,
            ),
            Self::AlreadyListed { asset } => {
                Refusal::new(Code::AlreadyListed, "the asset is already registered", asset, "once")
            }
            Self::Access(error) => error.into(),
            Self::NoPrice { asset, reason } => {
                Refusal::new(Code::NoPrice, format!("{asset} has no usable price"), reason, "a fresh price")
            }
            Self::BelowStableGate { median, gate } => {
                Refusal::new(Code::BelowStableGate, "the stablecoin is off its peg", median, gate)
            }
            Self::BootstrapLevelOne { external, floor } => Refusal::new(
                Code::BootstrapLevelOne,
                "only stablecoins are accepted while external assets (µUSD) are below the minimum",
                external,
                floor,
            ),
            Self::ClassLimit { value, room } => Refusal::new(
                Code::ClassLimit,
                "the deposit (µUSD) exceeds the headroom of its asset class",
                value,
                room,
            ),
            Self::AssetCap { held, cap } => {
                Refusal::new(Code::AssetCap, "the deposit would exceed the asset cap", held, cap)
            }
            Self::MintLimit { usdm, left } => Refusal::new(
                Code::MintLimit,
                "the mint (uusdm) exceeds the remaining daily limit",
                usdm,
                left,
            ),
            Self::SupplyCap { user_owned, cap } => Refusal::new(
                Code::SupplyCap,
                "user-owned USDM after the mint (uusdm) exceeds the supply cap",
                user_owned,
                cap,
            ),
            Self::SpendLimit { worth, left } => Refusal::new(
                Code::SpendLimit,
                "the value (µUSD) exceeds the remaining daily spending limit",
                worth,
                left,
            ),
            Self::CoverageShort { user_owned, external } => Refusal::new(
                Code::CoverageShort,
                "user-owned USDM (uusdm) would exceed the external assets (µUSD)",
                user_owned,
                external,
            ),
            Self::EpochBudget { usdm, left } => Refusal::new(
                Code::EpochBudget,
                "the redemption (uusdm) exceeds the remaining epoch budget",
                usdm,
                left,
            ),
            Self::DayBudget { usdm, left } => Refusal::new(
                Code::DayBudget,
                "the redemption (uusdm) exceeds the remaining daily budget",
                usdm,
                left,
            ),
            Self::NoFeesPayable => Refusal::new(
                Code::TooSmall,
                "no fees are unpaid, or there is no surplus to pay them",
                0,
                "more",
            ),
            Self::ExitTooLarge { usdm, left } => Refusal::new(
                Code::ExitBudget,
                "the exit (uusdm) exceeds the USDM that is backed outside pools",
                usdm,
                left,
            ),
            Self::ReserveShort { xms, reserve } => {
                Refusal::new(Code::ReserveShort, "the payment (uxms) exceeds the reserve", xms, reserve)
            }
            Self::ReserveLocked { worth, min } => Refusal::new(
                Code::ReserveLocked,
                "the remaining reserve (µUSD) is worth less than half of user-owned USDM",
                worth,
                min,
            ),
            Self::QueueNotEmpty { waiting } => Refusal::new(
                Code::ReserveLocked,
                "redemptions (uusdm) are waiting in the queue",
                waiting,
                "an empty queue",
            ),
            Self::QueueAhead { waiting } => Refusal::new(
                Code::QueueAhead,
                "other redemptions (uusdm) are waiting in the queue",
                waiting,
                "an empty queue",
            ),
            Self::ClaimMinimum { rest } => Refusal::new(
                Code::ClaimMinimum,
                "the amount to be queued (uusdm) is below the minimum claim",
                rest,
                MIN_CLAIM,
            ),
            Self::Recovery { since } => Refusal::new(
                Code::Recovery,
                "not allowed while the protocol is in recovery",
                format!("since {since}"),
                "no recovery",
            ),
            Self::NoRecovery => {
                Refusal::new(Code::NoRecovery, "the protocol is not in recovery", "none", "a recovery")
            }
            Self::PoolPrice { pool, price, oracle } => Refusal::new(
                Code::PoolPrice,
                format!("the price (USD) of pool {pool} is more than 0.3% from the oracle price"),
                price.map_or_else(|| "none".into(), |price| price.to_string()),
                oracle,
            ),
            Self::SliceLimit { slice, max } => Refusal::new(
                Code::SliceLimit,
                "this epoch's allocations (µUSD) exceed 0.25% of user-owned USDM",
                slice,
                max,
            ),
            Self::PositionCap { worth, cap } => {
                Refusal::new(Code::PositionCap, "the position (µUSD) would exceed its limit", worth, cap)
            }
            Self::ExitOnly { pool } => Refusal::new(
                Code::ExitOnly,
                "liquidity can only be withdrawn from this position",
                pool,
                "exit only",
            ),
            Self::OwnerOnlyDeposits { pool } => Refusal::new(
                Code::Unauthorized,
                "only the owner can move assets into a yield position",
                pool,
                "owner only",
            ),
            Self::HeldShort { asset, amount, held } => Refusal::new(
                Code::Balance,
                format!("the treasury does not hold enough {asset}"),
                amount,
                held,
            ),
            Self::Stress => Refusal::new(
                Code::Stress,
                "the XMS price is too far from its 30-minute average",
                "more than 5 %",
                "5 %",
            ),
            Self::ClaimPrice { price, max } => Refusal::new(
                Code::Stress,
                "cannot settle claims while the XMS price (USD) and its TWAP differ by over 10%",
                price,
                max,
            ),
            Self::LimitRaise { what, asked, limit } => {
                Refusal::new(Code::LimitRaise, format!("{what} can only be lowered"), asked, limit)
            }
            Self::RatioStep { asked, limit } => Refusal::new(
                Code::RatioStep,
                "the support ratio increase exceeds its rate limit",
                asked,
                limit,
            ),
        }
    }
}

mars_access::contract_error!(ContractError);
