use cosmwasm_std::{Addr, Decimal, Uint128};
use mars_access::AccessError;
use mars_types::oracle::{ActionKind, MAX_CHAIN};
use mars_types::{Asset, Bps, Refusal, RefusalCode};
use thiserror::Error;

/// An oracle error, displayed as its [`Refusal`].
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    /// Errors common to all contracts.
    Access(AccessError),
    NotFeeder {
        sender: Addr,
        asset: Asset,
    },
    NotListed {
        asset: Asset,
    },
    /// There are fewer fresh reports than required.
    NoPrice {
        asset: Asset,
        fresh: usize,
        min_fresh: u8,
    },
    /// The price sources deviate from each other by more than `bound`.
    Disagree {
        asset: Asset,
        low: Decimal,
        high: Decimal,
        bound: Bps,
    },
    /// A query to the swap contract failed.
    SwapFailed {
        reason: String,
    },
    /// The pool's liquidity depth is below the minimum. Both amounts are in µUSD.
    PoolShallow {
        asset: Asset,
        depth: u128,
        min: Uint128,
    },
    PoolYoung {
        pool: u32,
        age: u64,
        min: u64,
    },
    /// The price is quoted in USDM, which is off its peg.
    OffPeg {
        twap: Option<Decimal>,
        min: Decimal,
    },
    /// The 3-minute TWAP is too far below the 30-minute TWAP, or spot has collapsed.
    Stress {
        asset: Asset,
    },
    /// Spot is too far from the 30-minute TWAP.
    Jumped {
        asset: Asset,
    },
    /// The price path has too many sources.
    ChainTooLong {
        asset: Asset,
    },
    /// USDM cannot have a fixed price.
    SourceForbidden {
        asset: Asset,
    },
    /// The XMS source has no pool from which to measure depth.
    DepthUnknown {
        asset: Asset,
    },
    /// Feeders have just resumed after an outage, and the pool price predates it.
    PoolStale {
        pool: u32,
    },
    /// The report's timestamp is in the future, or is not newer than the feeder's previous report.
    ReportTime {
        time: u64,
        earliest: u64,
        latest: u64,
    },
    /// The price is below the minimum supported value.
    InvalidPrice {
        price: Decimal,
    },
}

impl ContractError {
    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Access(error) => error.into(),
            Self::NotFeeder { sender, asset } => {
                let role = format!("feeder of {asset}");
                Refusal::new(Code::Unauthorized, format!("only a {role} can do this"), sender, role)
            }
            Self::NotListed { asset } => {
                Refusal::new(Code::NotListed, "the asset has no source", asset, "an asset with a source")
            }
            Self::NoPrice { asset, fresh, min_fresh } => {
                Refusal::new(Code::NoPrice, format!("too few fresh reports for {asset}"), fresh, min_fresh)
            }
            Self::Disagree { asset, low, high, bound } => Refusal::new(
                Code::Disagree,
                format!("price sources for {asset} differ by more than {bound}"),
                format!("{low} to {high}"),
                bound,
            ),
            Self::SwapFailed { reason } => {
                Refusal::new(Code::NoPrice, "the query to the swap contract failed", reason, "a response")
            }
            Self::PoolShallow { asset, depth, min } => Refusal::new(
                Code::PoolShallow,
                format!("no pool has enough liquidity (µUSD) to price {asset}"),
                depth,
                min,
            ),
            Self::PoolYoung { pool, age, min } => {
                Refusal::new(Code::PoolYoung, format!("pool {pool} is too new (age in seconds)"), age, min)
            }
            Self::OffPeg { twap, min } => Refusal::new(
                Code::OffPeg,
                "the price is quoted in USDM, which is off its peg",
                twap.map_or_else(|| "none".into(), |twap| twap.to_string()),
                min,
            ),
            Self::Stress { asset } | Self::Jumped { asset } => Refusal::new(
                Code::Stress,
                format!("{asset} is too far from its 30-minute average"),
                "more than 5 %",
                "5 %",
            ),
            Self::ChainTooLong { asset } => Refusal::new(
                Code::NoPrice,
                format!("the price of {asset} depends on too many chained sources"),
                MAX_CHAIN.saturating_add(1),
                MAX_CHAIN,
            ),
            Self::SourceForbidden { asset } => {
                Refusal::new(Code::SourceForbidden, "USDM cannot have a fixed price", asset, "feeders")
            }
            Self::DepthUnknown { asset } => Refusal::new(
                Code::SourceForbidden,
                "the supply cap requires XMS liquidity depth",
                asset,
                "a source with a pool that quotes XMS in an asset other than USDM",
            ),
            Self::PoolStale { pool } => Refusal::new(
                Code::NoPrice,
                format!("pool {pool} has no price until the second block after a halt or an outage"),
                1,
                2,
            ),
            Self::ReportTime { time, earliest, latest } => {
                let limit = format!("{earliest} to {latest}");
                Refusal::new(Code::ReportTime, "the report is too old or in the future", time, limit)
            }
            Self::InvalidPrice { price } => {
                Refusal::new(Code::InvalidPrice, "the price is too small", price, "at least 0.000000000001")
            }
        }
    }

    /// Whether this failure makes the price unusable for `action`.
    pub fn rules_out(&self, action: ActionKind) -> bool {
        !matches!(
            (self, action),
            (_, ActionKind::Display)
                | (Self::Stress { .. }, ActionKind::Mint | ActionKind::Liquidate)
                | (Self::Jumped { .. }, ActionKind::Mint | ActionKind::Redeem)
                | (Self::Disagree { .. }, ActionKind::Liquidate)
        )
    }
}

mars_access::contract_error!(ContractError);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_display_as_refusals_that_can_be_extracted_from_chain_errors() {
        let asset = || Asset::Native("ibc/channel:7".into());
        let errors = [
            ContractError::Access(AccessError::wrong_funds(&[], "no coins")),
            ContractError::NotFeeder { sender: Addr::unchecked("mars1feeder"), asset: asset() },
            ContractError::NotListed { asset: asset() },
            ContractError::NoPrice { asset: asset(), fresh: 2, min_fresh: 3 },
            ContractError::Disagree {
                asset: asset(),
                low: Decimal::one(),
                high: Decimal::percent(103),
                bound: Bps(200),
            },
            ContractError::SwapFailed { reason: "no such contract: mars1swap".into() },
            ContractError::PoolShallow { asset: asset(), depth: 1, min: Uint128::new(2) },
            ContractError::PoolYoung { pool: 1, age: 1, min: 2 },
            ContractError::OffPeg { twap: None, min: Decimal::percent(95) },
            ContractError::Stress { asset: asset() },
            ContractError::ChainTooLong { asset: asset() },
            ContractError::SourceForbidden { asset: asset() },
            ContractError::DepthUnknown { asset: asset() },
            ContractError::PoolStale { pool: 1 },
            ContractError::ReportTime { time: 3, earliest: 1, latest: 2 },
            ContractError::InvalidPrice { price: Decimal::zero() },
        ];
        for error in errors {
            let refusal = error.refusal();
            assert_eq!(error.to_string(), refusal.to_string());
            assert!(error.to_string().starts_with(refusal.code.as_str()), "{error}");
            let wrapped =
                format!("rpc error: failed to execute message; message index: 0: {error}: execute wasm");
            assert_eq!(Refusal::find(&wrapped), Some(refusal));
        }
    }
}
